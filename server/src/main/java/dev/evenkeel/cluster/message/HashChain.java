package dev.evenkeel.cluster.message;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// A hash of a group's log up to some slot. It does not depend on how the log is divided into
/// batches.
///
/// Since cluster version 6, a new chain mixes the previous hash with a [#checksum] of each entry. A
/// follower can then remember eight bytes per entry, instead of reading its log again. Older chains
/// continue with the first eight bytes of SHA-256 (previous hash ‖ entry). Both kinds detect
/// accidents, and neither authenticates the log.
///
/// @param origin the slot after which the hashed entries begin; its complement for a chain of
///   checksums, so that chains of different kinds are never compared
public record HashChain(long origin, long hash) {

  public static HashChain ofChecksumsAfter(long slot) {
    return new HashChain(~slot, 0);
  }

  public boolean usesChecksums() {
    return origin < 0;
  }

  /// Returns an encoded entry's CRC-32C and CRC-32. Their polynomials have no common factor, so
  /// together they are a CRC of 64 bits, which processors compute in hardware.
  public static long checksum(byte[] entry) {
    CRC32C high = new CRC32C();
    CRC32 low = new CRC32();
    high.update(entry);
    low.update(entry);
    return high.getValue() << Integer.SIZE | low.getValue();
  }

  /// Returns the chain after the given encoded entries.
  public HashChain plus(List<byte[]> entries) {
    return usesChecksums()
        ? plusChecksums(entries.stream().mapToLong(HashChain::checksum).toArray())
        : plusDigests(entries);
  }

  /// Like [#plus], for a chain that [#usesChecksums]. Each step is the finalizer of SplitMix64,
  /// which is a permutation, so one different checksum changes every later hash.
  public HashChain plusChecksums(long[] checksums) {
    long next = hash;
    for (long checksum : checksums) {
      next = (next ^ checksum) + 0x9E3779B97F4A7C15L;
      next = (next ^ next >>> 30) * 0xBF58476D1CE4E5B9L;
      next = (next ^ next >>> 27) * 0x94D049BB133111EBL;
      next ^= next >>> 31;
    }
    return new HashChain(origin, next);
  }

  private HashChain plusDigests(List<byte[]> entries) {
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
