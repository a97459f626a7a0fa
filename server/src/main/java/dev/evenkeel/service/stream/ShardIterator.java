package dev.evenkeel.service.stream;

import static java.nio.charset.StandardCharsets.UTF_8;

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
public record ShardIterator(
    String streamArn, String shardId, ChangePosition after, long issuedMillis) {
  private static final byte VERSION = 0x01;
  private static final String SEPARATOR = "|";
  private static final int CHECKED_BYTES = 1 + 2 * Long.BYTES + Integer.BYTES;

  public String encode() {
    ByteBuffer bytes = ByteBuffer.allocate(CHECKED_BYTES + Integer.BYTES);
    bytes.put(VERSION).putLong(after.slot()).putInt(after.number()).putLong(issuedMillis);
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
    ShardIterator iterator = new ShardIterator(parts[0], parts[1], after, in.getLong());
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
