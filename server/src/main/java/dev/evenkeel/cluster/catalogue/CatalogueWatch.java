package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.platform.task.BackgroundTask;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.ToLongFunction;

/// Refreshes the catalogue's view when another node has changed the catalogue.
public final class CatalogueWatch {
  /// A process without a replica of the system partition refreshes at this interval.
  public static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private final ToLongFunction<Runnable> applied;
  private final Catalogue catalogue;
  private final CatalogueRefresher refresher;
  private final BackgroundTask task = BackgroundTask.onDemand("catalogue-watch", this::runOnce);

  private final AtomicBoolean isChanged = new AtomicBoolean();

  /// Creates the watcher.
  ///
  /// @param applied returns the applied slot of the local system partition replica, or −1 if there
  ///   is none, and has the replica call the given listener after each later change
  public CatalogueWatch(
      ToLongFunction<Runnable> applied, Catalogue catalogue, CatalogueRefresher refresher) {
    this.catalogue = catalogue;
    this.applied = applied;
    this.refresher = refresher;
  }

  public BackgroundTask task() {
    return task;
  }

  private void runOnce() {
    task.wakeAfter(POLL_INTERVAL);
    long now = applied.applyAsLong(this::onChange);
    // A revocation must not wait for a local replica that lags.
    if (isChanged.getAndSet(false)
        || now < 0
        || now > catalogue.position()
        || !catalogue.iam().isEmpty()) {
      try {
        refresher.catchUp();
      } catch (ApiException e) {
        task.deferred("cannot read the catalogue", e);
        return;
      }
      if (now > catalogue.position()) {
        // The local replica applied a change before the leader did.
        task.wake();
      }
    }
  }

  private void onChange() {
    isChanged.set(true);
    task.wake();
  }
}
