package dev.evenkeel.service.archive;

import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.task.ByteRate;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/// Limits the combined rate at which a process reads items for backups and archive snapshots, while
/// it serves clients. Otherwise, all leaders of a table would use a whole CPU at the same time.
/// Thread-safe.
public final class BackupPace implements Progress {
  /// The limit applies for this long after a client request.
  private static final long BUSY_NANOS = 1_000_000_000;

  private final Environment environment;
  private final ByteRate rate;
  private final LongSupplier requests;
  private final AtomicLong uncharged = new AtomicLong();
  private final AtomicLong lastRequests = new AtomicLong();
  private volatile long busyUntil;

  /// @param requests a number that changes with every client request
  public BackupPace(Environment environment, long bytesPerSecond, LongSupplier requests) {
    this.environment = environment;
    this.rate = new ByteRate(environment, bytesPerSecond);
    this.requests = requests;
    this.busyUntil = environment.clock().monotonicNanos();
  }

  @Override
  public void onRead(long bytes) throws IOException {
    if (uncharged.addAndGet(bytes) < ByteRate.SLICE_BYTES) {
      return;
    }
    long slice = uncharged.getAndSet(0);
    try {
      if (isBusy()) {
        rate.charge(slice);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("the node is shutting down", e);
    }
  }

  private boolean isBusy() {
    long now = environment.clock().monotonicNanos();
    long total = requests.getAsLong();
    if (lastRequests.getAndSet(total) != total) {
      busyUntil = now + BUSY_NANOS;
    }
    return busyUntil - now > 0;
  }
}
