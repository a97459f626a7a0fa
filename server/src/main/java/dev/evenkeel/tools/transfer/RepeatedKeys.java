package dev.evenkeel.tools.transfer;

/// Detects duplicate keys in fixed memory by remembering hashes of the first million keys.
final class RepeatedKeys {
  private static final int SLOTS = 1 << 21;
  private static final int KEYS_MAX = SLOTS / 2;
  private static final long FNV_BASIS = 0xCBF29CE484222325L;
  private static final long FNV_PRIME = 0x100000001B3L;

  private final long[] hashes = new long[SLOTS];
  private int size;

  /// Whether this key has been seen before. The false positive rate is about 1 in 10^13.
  boolean isRepeated(String key) {
    long hash = FNV_BASIS;
    for (int at = 0; at < key.length(); at++) {
      hash = (hash ^ key.charAt(at)) * FNV_PRIME;
    }
    hash = hash == 0 ? 1 : hash;
    int slot = (int) (hash >>> 32) & (SLOTS - 1);
    while (hashes[slot] != 0) {
      if (hashes[slot] == hash) {
        return true;
      }
      slot = (slot + 1) & (SLOTS - 1);
    }
    if (size < KEYS_MAX) {
      hashes[slot] = hash;
      size++;
    }
    return false;
  }
}
