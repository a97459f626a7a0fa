package dev.evenkeel.service.scrub;

import dev.evenkeel.cluster.message.ScrubMessage;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import java.nio.ByteBuffer;
import java.security.DigestException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import org.jspecify.annotations.Nullable;

/// A hash of a set of key-value pairs: the 128-bit sum of their truncated SHA-256 hashes. It does
/// not depend on their order, and the hash of a union is the sum of its parts. Not thread-safe.
final class HashSum {
  private static final int HASH_BYTES = 32;

  private final MessageDigest sha = sha256();
  private final ByteBuffer scratch = ByteBuffer.allocate(HASH_BYTES);

  private long count;
  private long high;
  private long low;

  /// Returns a hash of a value that is never 0, or 0 for null.
  static long fingerprint(byte @Nullable [] value) {
    return value == null ? 0 : ByteBuffer.wrap(sha256().digest(value)).getLong() | 1;
  }

  void add(byte[] key, byte[] value) {
    sha.update(scratch.putInt(0, key.length).array(), 0, Integer.BYTES);
    sha.update(key);
    sha.update(value);
    try {
      sha.digest(scratch.array(), 0, HASH_BYTES);
    } catch (DigestException e) {
      throw new AssertionError("the buffer fits a SHA-256 hash", e);
    }
    count++;
    // The halves are summed separately, so they can also be subtracted separately.
    high += scratch.getLong(0);
    low += scratch.getLong(Long.BYTES);
  }

  /// Returns the sum so far, as a leaf that ends at the key.
  ScrubMessage.Leaf upTo(Bytes last) {
    return new ScrubMessage.Leaf(last, count, high, low);
  }

  boolean isSameAs(HashSum other) {
    return count == other.count && high == other.high && low == other.low;
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("every Java platform has SHA-256", e);
    }
  }
}
