package dev.evenkeel.cluster.message;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A hash of a group's log up to some slot. It does not depend on how the log is divided into
/// batches.
///
/// @param origin the slot after which the hashed entries begin
/// @param hash the first eight bytes of SHA-256 (previous hash ‖ last entry)
public record HashChain(long origin, long hash) {
  public static HashChain startingAfter(long slot) {
    return new HashChain(slot, 0);
  }

  /// Returns the chain after the given encoded entries.
  public HashChain plus(List<byte[]> entries) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      long next = hash;
      for (byte[] entry : entries) {
        digest.update(ByteBuffer.allocate(Long.BYTES).putLong(next).array());
        next = ByteBuffer.wrap(digest.digest(entry)).getLong();
      }
      return new HashChain(origin, next);
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("every Java platform has SHA-256", e);
    }
  }

  /// Whether two chains at the same slot prove that their logs differ. A log of cluster version 2
  /// has no chain, and chains with different origins cannot be compared.
  public static boolean differ(@Nullable HashChain one, @Nullable HashChain other) {
    return one != null && other != null && one.origin == other.origin && one.hash != other.hash;
  }
}
