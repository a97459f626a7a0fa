package dev.evenkeel.cluster.message;

import java.nio.ByteBuffer;

/// A unique transaction ID, ordered by start time.
///
/// @param startedMillis the coordinator's wall clock time at the start, in epoch milliseconds
/// @param random distinguishes transactions that started in the same millisecond
public record TransactionId(long startedMillis, long random) implements Comparable<TransactionId> {
  /// Sorts before all other IDs.
  public static final TransactionId NONE = new TransactionId(0, 0);

  public static final int BYTES = 2 * Long.BYTES;
  private static final int HEX = 16;

  @Override
  public int compareTo(TransactionId other) {
    int byTime = Long.compare(startedMillis, other.startedMillis);
    return byTime != 0 ? byTime : Long.compareUnsigned(random, other.random);
  }

  public byte[] bytes() {
    return ByteBuffer.allocate(BYTES).putLong(startedMillis).putLong(random).array();
  }

  /// Reads an ID at the buffer's current position.
  public static TransactionId read(ByteBuffer from) {
    return new TransactionId(from.getLong(), from.getLong());
  }

  /// Returns 32 hexadecimal digits that sort in the same order as the IDs.
  public String text() {
    return digits(startedMillis) + digits(random);
  }

  /// @throws NumberFormatException if the text is not a transaction ID
  public static TransactionId parse(String text) {
    if (text.length() != 2 * HEX) {
      throw new NumberFormatException("invalid transaction ID: " + text);
    }
    return new TransactionId(
        Long.parseUnsignedLong(text.substring(0, HEX), HEX),
        Long.parseUnsignedLong(text.substring(HEX), HEX));
  }

  private static String digits(long value) {
    String digits = Long.toHexString(value);
    return "0".repeat(HEX - digits.length()) + digits;
  }
}
