package dev.evenkeel.replication.replica;

import dev.evenkeel.platform.environment.Environment;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.ReentrantLock;

/// Limits the combined rate at which a node's replicas fetch snapshots. This leaves resources for
/// requests and bounds memory use, regardless of the number of replicas. Thread-safe.
public final class SnapshotRateLimiter {
  /// The maximum number of chunks being transferred or stored at once.
  private static final int CONCURRENT_CHUNKS_MAX = 8;

  private static final long NANOS_PER_SECOND = 1_000_000_000;

  private final Environment environment;
  private final long bytesPerSecond;
  private final Semaphore permits = new Semaphore(CONCURRENT_CHUNKS_MAX);
  private final ReentrantLock lock = new ReentrantLock();

  /// The time until which earlier chunks have used up the rate. Guarded by `lock`.
  private long busyUntil;

  public SnapshotRateLimiter(Environment environment, long bytesPerSecond) {
    this.environment = environment;
    this.bytesPerSecond = bytesPerSecond;
    this.busyUntil = environment.clock().monotonicNanos();
  }

  /// Copies one chunk.
  @FunctionalInterface
  interface ChunkCopy {
    /// @return the chunk's size, or a negative value if no chunk was copied
    int run();
  }

  /// Copies a chunk once a permit is available, then blocks until the rate allows the next one.
  ///
  /// @return the result of the copy
  int copy(ChunkCopy chunk) throws InterruptedException {
    permits.acquire();
    long startedAt = environment.clock().monotonicNanos();
    int bytes;
    try {
      bytes = chunk.run();
    } finally {
      permits.release();
    }
    long waitNanos = bytes > 0 ? charge(bytes, startedAt) : 0;
    if (waitNanos > 0) {
      environment.tasks().pause(Duration.ofNanos(waitNanos));
    }
    return bytes;
  }

  /// Charges a chunk against the rate.
  ///
  /// @param startedAt when the transfer started
  /// @return the time to wait, in nanoseconds
  private long charge(int bytes, long startedAt) {
    lock.lock();
    try {
      long from = busyUntil - startedAt > 0 ? busyUntil : startedAt;
      busyUntil = from + bytes * NANOS_PER_SECOND / bytesPerSecond;
      return busyUntil - environment.clock().monotonicNanos();
    } finally {
      lock.unlock();
    }
  }
}
