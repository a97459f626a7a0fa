package dev.evenkeel.tools.transfer;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.text.SizeLimits;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.client.TableShape;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One record of a file: either a parsed item or the reason why it could not be parsed.
///
/// @param line the line on which the record starts, counted from 1
/// @param source the original cells or JSON text; empty if the record is too large to keep
/// @param item the item, or null if the record is invalid
/// @param problem why the record is invalid; empty for a valid item
/// @param extent precedes the reason for any rejection; names the last line if others may be lost
record Entry(
    long line,
    List<String> source,
    AttributeValue.@Nullable M item,
    String problem,
    String extent) {
  static Entry of(long line, List<String> source, AttributeValue.M item) {
    return new Entry(line, source, item, "", "");
  }

  static Entry rejected(long line, List<String> source, String problem) {
    return new Entry(line, source, null, problem, "");
  }

  Entry withExtent(String extent) {
    return new Entry(line, source, item, problem, extent);
  }

  /// @param key identifies the item's key
  /// @param bytes the approximate size of the item
  record Valid(AttributeValue.M item, String key, long bytes) {}

  /// @throws SyntaxException if the table cannot accept the record
  Valid validate(TableShape table) throws SyntaxException {
    if (item == null) {
      throw new SyntaxException(problem);
    }
    if (hasUnpairedSurrogate(item)) {
      // The server would store a question mark in its place.
      throw new SyntaxException("invalid Unicode: a string has half of a surrogate pair");
    }
    long bytes = SizeLimits.bytesMin(item);
    if (bytes > Limits.ITEM_BYTES_MAX) {
      throw new SyntaxException(SizeLimits.TOO_LARGE);
    }
    return new Valid(item, KeyText.of(item, table), bytes);
  }

  private static boolean hasUnpairedSurrogate(AttributeValue value) {
    return switch (value) {
      case AttributeValue.S(String text) -> hasUnpairedSurrogate(text);
      case AttributeValue.SS(var texts) -> texts.stream().anyMatch(Entry::hasUnpairedSurrogate);
      case AttributeValue.L(var values) -> values.stream().anyMatch(Entry::hasUnpairedSurrogate);
      case AttributeValue.M(var members) -> {
        for (var member : members.entrySet()) {
          if (hasUnpairedSurrogate(member.getKey()) || hasUnpairedSurrogate(member.getValue())) {
            yield true;
          }
        }
        yield false;
      }
      default -> false;
    };
  }

  private static boolean hasUnpairedSurrogate(String text) {
    int at = 0;
    while (at < text.length()) {
      int point = text.codePointAt(at);
      if (point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE) {
        return true;
      }
      at += Character.charCount(point);
    }
    return false;
  }
}
