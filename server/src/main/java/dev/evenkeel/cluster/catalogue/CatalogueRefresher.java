package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.platform.environment.Environment;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Refreshes the catalogue's view on behalf of callers that would otherwise fail, such as requests
/// for an unknown table. Concurrent callers share one refresh, and refreshes are rate-limited, so a
/// flood of such requests does not overload the system partition. Methods block.
public final class CatalogueRefresher {
  private static final Duration INTERVAL_MIN = Duration.ofMillis(10);

  private final Environment environment;
  private final Catalogue catalogue;
  private final ReentrantLock lock = new ReentrantLock(true);
  private final AtomicLong calls = new AtomicLong();

  /// All calls up to this number are covered by a completed refresh. This field and those below are
  /// guarded by `lock`.
  private long covered;

  /// All calls up to this number share the failure of a refresh, so that they do not each wait for
  /// a timeout in turn.
  private long failed;

  private @Nullable ApiException failure;

  /// When the last refresh started.
  private long refreshedAt;

  public CatalogueRefresher(Environment environment, Catalogue catalogue) {
    this.environment = environment;
    this.catalogue = catalogue;
    this.refreshedAt = environment.clock().monotonicNanos() - INTERVAL_MIN.toNanos();
  }

  /// Refreshes the view so that it includes every change acknowledged on any node before this call.
  ///
  /// @throws ApiException InternalServerError if the system table cannot be read
  public void catchUp() {
    long call = calls.incrementAndGet();
    lock.lock();
    try {
      if (covered >= call) {
        return;
      }
      if (failure != null && failed >= call) {
        throw failure;
      }
      throttle();
      long callsAtStart = calls.get();
      try {
        catalogue.refresh();
        covered = callsAtStart;
      } catch (ApiException e) {
        failed = callsAtStart;
        failure = e;
        throw e;
      }
    } finally {
      lock.unlock();
    }
  }

  private void throttle() {
    long now = environment.clock().monotonicNanos();
    long remaining = refreshedAt + INTERVAL_MIN.toNanos() - now;
    refreshedAt = now + Math.max(0, remaining);
    if (remaining > 0) {
      try {
        environment.tasks().pause(Duration.ofNanos(remaining));
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        throw ApiException.internal("the node is shutting down");
      }
    }
  }

  /// Returns the catalogue's latest position, or −1 if it cannot be read.
  public long latestPosition() {
    try {
      catchUp();
      return catalogue.position();
    } catch (ApiException _) {
      return -1;
    }
  }

  /// Whether the group belongs to an existing table. Refreshes the view before returning false.
  public boolean isGroup(long group) {
    if (catalogue.hasGroup(group)) {
      return true;
    }
    try {
      catchUp();
    } catch (ApiException _) {
      // A failed refresh is not evidence that the group is gone.
      return true;
    }
    return catalogue.hasGroup(group);
  }
}
