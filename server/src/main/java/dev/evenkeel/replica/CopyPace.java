package dev.evenkeel.replica;

import dev.evenkeel.environment.Environment;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.ReentrantLock;

/// Limits the combined rate at which a node's replicas fetch snapshots. This leaves resources for
/// requests and bounds memory use, regardless of the number of replicas. Thread-safe.
public final class CopyPace {
  /// The maximum number of chunks being transferred or stored at once.
  private static final int AT_ONCE = 8;

  private static final long NANOS_PER_SECOND = 1_000_000_000;

  private final Environment environment;
  private final long bytesPerSecond;
  private final Semaphore places = new Semaphore(AT_ONCE);
  private final ReentrantLock lock = new ReentrantLock();

  /// The time until which earlier chunks have used up the rate. Guarded by `lock`.
  private long busyUntil;

  public CopyPace(Environment environment, long bytesPerSecond) {
    this.environment = environment;
    this.bytesPerSecond = bytesPerSecond;
    this.busyUntil = environment.clock().monotonicNanos();
  }

  /// Copies one chunk.
  @FunctionalInterface
  interface Copying {
    /// @return the chunk's size, or a negative value if no chunk was copied
    int run();
  }

  /// Copies a chunk once a permit is available, then blocks until the rate allows the next one.
  ///
  /// @return the result of the copy
  int copy(Copying piece) throws InterruptedException {
    places.acquire();
    long begun = environment.clock().monotonicNanos();
    int bytes;
    try {
      bytes = piece.run();
    } finally {
      places.release();
    }
    long ahead = bytes > 0 ? take(bytes, begun) : 0;
    if (ahead > 0) {
      environment.tasks().pause(Duration.ofNanos(ahead));
    }
    return bytes;
  }

  /// Charges a chunk against the rate.
  ///
  /// @param begun when the transfer started
  /// @return the time to wait, in nanoseconds
  private long take(int bytes, long begun) {
    lock.lock();
    try {
      long from = busyUntil - begun > 0 ? busyUntil : begun;
      busyUntil = from + bytes * NANOS_PER_SECOND / bytesPerSecond;
      return busyUntil - environment.clock().monotonicNanos();
    } finally {
      lock.unlock();
    }
  }
}
