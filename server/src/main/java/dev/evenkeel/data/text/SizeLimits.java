package dev.evenkeel.data.text;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.Numbers;
import java.util.Map;

/// Detects records that cannot be a valid item before they can fill the heap or a request.
public final class SizeLimits {
  public static final String TOO_LARGE = "the item is too large; the limit is 400 KB";

  /// Leaves room for the largest item with escapes, type descriptors and indentation.
  public static final int RECORD_CHARS_MAX = 8 << 20;

  /// One byte of an item takes at most one comma and one of each opening bracket, as in the list
  /// element `{"SS":[""]},`. The extra 10 % is for the rest of the record.
  private static final int SEPARATORS_MAX = Limits.ITEM_BYTES_MAX * 11 / 10;

  private SizeLimits() {}

  /// Whether the text of a record or cell is too long, or holds too many values, to be parsed.
  public static boolean isTooLarge(CharSequence text) {
    return text.length() > RECORD_CHARS_MAX
        || (text.length() > SEPARATORS_MAX
            && ",[{".chars().anyMatch(separator -> count(separator, text) > SEPARATORS_MAX));
  }

  /// Counts `{{` once, because it opens one binary value in Ion.
  private static int count(int separator, CharSequence text) {
    int count = 0;
    boolean followsBrace = false;
    for (int i = 0; i < text.length(); i++) {
      boolean isCounted = text.charAt(i) == separator && !followsBrace;
      count += isCounted ? 1 : 0;
      followsBrace = isCounted && separator == '{';
    }
    return count;
  }

  /// Returns a lower bound on a value's size by DynamoDB's rules. The server performs the exact
  /// check.
  public static long bytesMin(AttributeValue value) {
    return switch (value) {
      case AttributeValue.S(var text) -> text.length();
      case AttributeValue.N(var number) -> Numbers.size(number);
      case AttributeValue.B(var bytes) -> bytes.length();
      case AttributeValue.Bool _, AttributeValue.Null _ -> 1;
      case AttributeValue.SS(var texts) -> texts.stream().mapToLong(String::length).sum();
      case AttributeValue.NS(var numbers) -> numbers.stream().mapToLong(Numbers::size).sum();
      case AttributeValue.BS(var all) -> all.stream().mapToLong(AttributeValue.Bytes::length).sum();
      case AttributeValue.L(var elements) ->
          elements.size() + elements.stream().mapToLong(SizeLimits::bytesMin).sum();
      case AttributeValue.M(var members) -> {
        long bytes = 0;
        for (Map.Entry<String, AttributeValue> member : members.entrySet()) {
          bytes += member.getKey().length() + bytesMin(member.getValue());
        }
        yield bytes;
      }
    };
  }
}
