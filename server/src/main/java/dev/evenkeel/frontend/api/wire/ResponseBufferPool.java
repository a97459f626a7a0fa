package dev.evenkeel.frontend.api.wire;

import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/// A pool of arrays for large responses. Reuse avoids zeroing new memory and evicting other data
/// from the CPU caches. Thread-safe.
final class ResponseBufferPool {
  /// The size of a pooled array.
  static final int ARRAY_BYTES = 128 << 10;

  /// Smaller responses allocate their own arrays, because pooling would gain little.
  private static final int POOLED_BYTES_MIN = 16 << 10;

  private static final int POOL_SIZE = 16;

  private static final AtomicReferenceArray<byte @Nullable []> POOL =
      new AtomicReferenceArray<>(POOL_SIZE);

  private ResponseBufferPool() {}

  /// Returns an array of at least this size, with arbitrary contents.
  static byte[] take(int bytes) {
    if (bytes < POOLED_BYTES_MIN || bytes > ARRAY_BYTES) {
      return new byte[bytes];
    }
    for (int i = 0; i < POOL_SIZE; i++) {
      byte[] pooled = POOL.get(i);
      if (pooled != null && POOL.compareAndSet(i, pooled, null)) {
        return pooled;
      }
    }
    return new byte[ARRAY_BYTES];
  }

  /// Returns an unused array to the pool. Arrays of other sizes are ignored.
  static void release(byte[] array) {
    if (array.length != ARRAY_BYTES) {
      return;
    }
    for (int i = 0; i < POOL_SIZE; i++) {
      if (POOL.get(i) == null && POOL.compareAndSet(i, null, array)) {
        return;
      }
    }
  }
}
