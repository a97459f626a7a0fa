package dev.evenkeel.catalogue;

import dev.evenkeel.environment.Environment;
import dev.evenkeel.model.ApiException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;

/// Brings the view of the catalogue up to date for those who would fail by what it shows, such as a
/// request for a table that it does not have. However many there are, one at a time looks, for all
/// who wait, and rests in between: so a flood of them costs the system partition no more than a few
/// do. Blocks.
public final class CatchUps {
  private static final Duration REST = Duration.ofMillis(10);

  private final Environment environment;
  private final Catalogue catalogue;
  private final ReentrantLock looking = new ReentrantLock();
  private final AtomicLong calls = new AtomicLong();

  /// The calls up to that number have what they asked for. Changed with `looking` held, as is the
  /// next.
  private long answered;

  /// When the last look began.
  private long looked;

  public CatchUps(Environment environment, Catalogue catalogue) {
    this.environment = environment;
    this.catalogue = catalogue;
    this.looked = environment.clock().monotonicNanos() - REST.toNanos();
  }

  /// Has the view show all that was acknowledged anywhere before this call.
  ///
  /// @throws ApiException an InternalServerError, when the system table cannot be read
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
        throw ApiException.internal("the node is about to stop");
      }
    }
  }

  /// Up to where the catalogue has changed by now; −1 where it cannot be read.
  public long newest() {
    try {
      catchUp();
      return catalogue.position();
    } catch (ApiException _) {
      return -1;
    }
  }

  /// Whether that is the group of a table that is there by now.
  public boolean isGroup(long group) {
    if (catalogue.hasGroup(group)) {
      return true;
    }
    try {
      catchUp();
    } catch (ApiException _) {
      // Nobody may conclude from this that it is gone.
      return true;
    }
    return catalogue.hasGroup(group);
  }
}
