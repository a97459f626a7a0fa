package dev.evenkeel.catalogue;

import dev.evenkeel.environment.Environment;
import dev.evenkeel.model.ApiException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;

/// Refreshes the catalogue's view on behalf of callers that would otherwise fail, such as requests
/// for an unknown table. Concurrent callers share one refresh, and refreshes are rate-limited, so a
/// flood of such requests does not overload the system partition. Methods block.
public final class CatchUps {
  private static final Duration REST = Duration.ofMillis(10);

  private final Environment environment;
  private final Catalogue catalogue;
  private final ReentrantLock looking = new ReentrantLock();
  private final AtomicLong calls = new AtomicLong();

  /// All calls up to this number are covered by a completed refresh. This field and the next are
  /// guarded by `lock`.
  private long answered;

  /// When the last refresh started.
  private long looked;

  public CatchUps(Environment environment, Catalogue catalogue) {
    this.environment = environment;
    this.catalogue = catalogue;
    this.looked = environment.clock().monotonicNanos() - REST.toNanos();
  }

  /// Refreshes the view so that it includes every change acknowledged on any node before this call.
  ///
  /// @throws ApiException InternalServerError if the system table cannot be read
  public void catchUp() {
    long call = calls.incrementAndGet();
    looking.lock();
    try {
      if (answered < call) {
        rest();
        long begun = calls.get();
        catalogue.refresh();
        answered = begun;
      }
    } finally {
      looking.unlock();
    }
  }

  private void rest() {
    long now = environment.clock().monotonicNanos();
    long left = looked + REST.toNanos() - now;
    looked = now + Math.max(0, left);
    if (left > 0) {
      try {
        environment.tasks().pause(Duration.ofNanos(left));
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        throw ApiException.internal("the node is shutting down");
      }
    }
  }

  /// Returns the catalogue's latest position, or −1 if it cannot be read.
  public long newest() {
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
