package dev.evenkeel.api.wire;

import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/// A pool of arrays for large responses. Reuse avoids zeroing new memory and evicting other data
/// from the CPU caches. Thread-safe.
final class AnswerMemory {
  /// The size of a pooled array.
  static final int ARRAY_BYTES = 128 << 10;

  /// Smaller responses allocate their own arrays, because pooling would gain little.
  private static final int ANSWER_BYTES_MIN = 16 << 10;

  private static final int KEPT_MAX = 16;

  private static final AtomicReferenceArray<byte @Nullable []> KEPT =
      new AtomicReferenceArray<>(KEPT_MAX);

  private AnswerMemory() {}

  /// Returns an array of at least this size, with arbitrary contents.
  static byte[] take(int bytes) {
    if (bytes < ANSWER_BYTES_MIN || bytes > ARRAY_BYTES) {
      return new byte[bytes];
    }
    for (int i = 0; i < KEPT_MAX; i++) {
      byte[] kept = KEPT.get(i);
      if (kept != null && KEPT.compareAndSet(i, kept, null)) {
        return kept;
      }
    }
    return new byte[ARRAY_BYTES];
  }

  /// Returns an unused array to the pool. Arrays of other sizes are ignored.
  static void giveBack(byte[] array) {
    if (array.length != ARRAY_BYTES) {
      return;
    }
    for (int i = 0; i < KEPT_MAX; i++) {
      if (KEPT.get(i) == null && KEPT.compareAndSet(i, null, array)) {
        return;
      }
    }
  }
}
