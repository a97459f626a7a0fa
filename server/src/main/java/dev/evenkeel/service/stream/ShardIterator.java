package dev.evenkeel.service.stream;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.cluster.catalogue.Epoch;
import dev.evenkeel.cluster.message.ChangePosition;
import dev.evenkeel.data.model.TableStreams;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/// The position from which a shard reader resumes. See the package documentation for the format.
///
/// @param after the next record is the first one after this position
/// @param issuedMillis wall-clock milliseconds since the epoch
/// @param epoch see [#tag]
public record ShardIterator(
    String streamArn, String shardId, ChangePosition after, long issuedMillis, int epoch) {
  /// The time and the epoch share eight bytes, of which the highest bit is unused.
  private static final int TIME_BITS = 46;

  private static final int TAGS = 1 << (Long.SIZE - 1 - TIME_BITS);

  private static final byte VERSION = 0x01;
  private static final String SEPARATOR = "|";
  private static final int CHECKED_BYTES = 1 + 2 * Long.BYTES + Integer.BYTES;

  /// Returns the number that stands for an epoch in an iterator. It is 0 only for the first epoch.
  static int tag(Epoch epoch) {
    return epoch.id().isEmpty() ? 0 : 1 + Math.floorMod(epoch.id().hashCode(), TAGS - 1);
  }

  public String encode() {
    ByteBuffer bytes = ByteBuffer.allocate(CHECKED_BYTES + Integer.BYTES);
    bytes.put(VERSION).putLong(after.slot()).putInt(after.number());
    bytes.putLong((long) epoch << TIME_BITS | issuedMillis);
    bytes.putInt(checksum(bytes.array()));
    return streamArn
        + SEPARATOR
        + shardId
        + SEPARATOR
        + Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.array());
  }

  /// Returns the stream that an encoded iterator would read if it is valid.
  public static String streamArn(String text) {
    int end = text.indexOf(SEPARATOR);
    return end < 0 ? text : text.substring(0, end);
  }

  /// Parses an iterator, or returns null if it is malformed.
  static @Nullable ShardIterator parse(String text) {
    String[] parts = text.split("\\|", -1);
    if (parts.length != 3) {
      return null;
    }
    byte[] bytes;
    try {
      bytes = Base64.getUrlDecoder().decode(parts[2]);
    } catch (IllegalArgumentException _) {
      return null;
    }
    if (bytes.length != CHECKED_BYTES + Integer.BYTES || bytes[0] != VERSION) {
      return null;
    }
    ByteBuffer in = ByteBuffer.wrap(bytes, 1, bytes.length - 1);
    ChangePosition after = new ChangePosition(in.getLong(), in.getInt());
    long issued = in.getLong();
    ShardIterator iterator =
        new ShardIterator(
            parts[0],
            parts[1],
            after,
            issued & ((1L << TIME_BITS) - 1),
            (int) (issued >>> TIME_BITS));
    return in.getInt() == iterator.checksum(bytes) ? iterator : null;
  }

  boolean isExpired(long nowMillis) {
    return nowMillis - issuedMillis > TableStreams.ITERATOR_LIFETIME.toMillis();
  }

  private int checksum(byte[] bytes) {
    CRC32 crc = new CRC32();
    crc.update(streamArn.getBytes(UTF_8));
    crc.update(shardId.getBytes(UTF_8));
    crc.update(bytes, 0, CHECKED_BYTES);
    return (int) crc.getValue();
  }
}
