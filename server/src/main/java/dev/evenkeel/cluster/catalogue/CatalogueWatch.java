package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.platform.task.BackgroundTask;
import java.time.Duration;
import java.util.function.LongSupplier;

/// Refreshes the catalogue's view when another node has changed the catalogue.
public final class CatalogueWatch {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  /// A node without a replica of the system partition refreshes once per this many polls.
  private static final int POLLS_WITHOUT_REPLICA = 20;

  private final LongSupplier applied;
  private final Catalogue catalogue;
  private final BackgroundTask task;

  /// The slot that the view reflects. This field and the next are accessed only by the background
  /// task.
  private long seen = -1;

  private int polls;

  /// Creates the watcher.
  ///
  /// @param applied the applied slot of the local system partition replica, or −1 if there is none
  public CatalogueWatch(LongSupplier applied, Catalogue catalogue) {
    this.applied = applied;
    this.catalogue = catalogue;
    this.task = BackgroundTask.every("catalogue-watch", POLL_INTERVAL, this::runOnce);
  }

  public BackgroundTask task() {
    return task;
  }

  private void runOnce() {
    long now = applied.getAsLong();
    if (now >= 0 ? now != seen : polls % POLLS_WITHOUT_REPLICA == 0) {
      catalogue.refresh();
      seen = now;
    }
    polls++;
  }
}
