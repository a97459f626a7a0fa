package dev.evenkeel.tools.transfer;

import java.util.Arrays;

/// Detects duplicate keys in bounded memory by remembering hashes of the first million keys.
final class RepeatedKeys {
  private static final int KEYS_MAX = 1 << 20;
  private static final long FNV_BASIS = 0xCBF29CE484222325L;
  private static final long FNV_PRIME = 0x100000001B3L;

  private long[] hashes = new long[64];
  private int size;

  /// Whether this key has been seen before. The false positive rate is about 1 in 10^13.
  boolean isRepeated(String key) {
    long hash = FNV_BASIS;
    for (int at = 0; at < key.length(); at++) {
      hash = (hash ^ key.charAt(at)) * FNV_PRIME;
    }
    hash = hash == 0 ? 1 : hash;
    if (hashes[slot(hash)] == hash) {
      return true;
    }
    if (size < KEYS_MAX) {
      hashes[slot(hash)] = hash;
      if (++size > hashes.length / 2) {
        long[] known = hashes;
        hashes = new long[2 * known.length];
        Arrays.stream(known).filter(each -> each != 0).forEach(each -> hashes[slot(each)] = each);
      }
    }
    return false;
  }

  /// Returns the slot that has the hash, or the empty one where it belongs.
  private int slot(long hash) {
    int slot = Long.hashCode(hash) & (hashes.length - 1);
    while (hashes[slot] != 0 && hashes[slot] != hash) {
      slot = (slot + 1) & (hashes.length - 1);
    }
    return slot;
  }
}
