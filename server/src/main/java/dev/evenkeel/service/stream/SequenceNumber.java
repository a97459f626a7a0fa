package dev.evenkeel.service.stream;

import dev.evenkeel.cluster.message.ChangePosition;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A place in a shard, as clients see it. See the package documentation for the formats.
///
/// @param isBefore whether the number lies just before the position, so that no record has it
/// @param partition makes the number unique in its stream; [#LOCAL] in the older format, which is
///   unique only in a partition and has no numbers between records

public record SequenceNumber(ChangePosition position, boolean isBefore, long partition) {
  static final long LOCAL = -1;

  private static final int SLOT_DIGITS = 19;
  private static final int LOCAL_NUMBER_DIGITS = 10;
  private static final int NUMBER_DIGITS = 7;
  private static final int PARTITION_DIGITS = 10;
  private static final Pattern LOCAL_FORMAT = Pattern.compile("1([0-9]{19})([0-9]{10})");
  private static final Pattern UNIQUE_FORMAT =
      Pattern.compile("2([0-9]{19})([0-9]{7})([01])([0-9]{10})");

  /// Returns the older format, which can also express a position that is not a record's.
  static SequenceNumber local(ChangePosition position) {
    return new SequenceNumber(position, false, LOCAL);
  }

  public String text() {
    StringBuilder text = new StringBuilder().append(partition == LOCAL ? '1' : '2');
    digits(position.slot(), SLOT_DIGITS, text);
    digits(position.number(), partition == LOCAL ? LOCAL_NUMBER_DIGITS : NUMBER_DIGITS, text);
    if (partition != LOCAL) {
      digits(partition, PARTITION_DIGITS, text.append(isBefore ? '0' : '1'));
    }
    return text.toString();
  }

  /// Parses a sequence number, or returns null if it is malformed.
  static @Nullable SequenceNumber parse(String text) {
    boolean isLocal = text.startsWith("1");
    Matcher parts = (isLocal ? LOCAL_FORMAT : UNIQUE_FORMAT).matcher(text);
    if (!parts.matches()) {
      return null;
    }
    try {
      ChangePosition position =
          new ChangePosition(Long.parseLong(parts.group(1)), Integer.parseInt(parts.group(2)));
      return isLocal
          ? local(position)
          : new SequenceNumber(
              position, parts.group(3).equals("0"), Long.parseLong(parts.group(4)));
    } catch (NumberFormatException _) {
      return null;
    }
  }

  static void digits(long value, int count, StringBuilder out) {
    String digits = Long.toString(value);
    out.repeat('0', count - digits.length()).append(digits);
  }
}
