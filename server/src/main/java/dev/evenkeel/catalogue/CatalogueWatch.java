package dev.evenkeel.catalogue;

import dev.evenkeel.environment.Routine;
import dev.evenkeel.environment.Tasks;
import dev.evenkeel.model.ApiException;
import java.time.Duration;
import java.util.function.LongSupplier;

/// Refreshes the catalogue's view when another node has changed the catalogue.
public final class CatalogueWatch implements AutoCloseable {
  private static final Duration LOOK = Duration.ofMillis(50);

  /// A node without a replica of the system partition refreshes once per this many polls.
  private static final int LOOKS_WITHOUT_REPLICA = 20;

  private final LongSupplier applied;
  private final Catalogue catalogue;
  private final Routine routine;

  /// The slot that the view reflects. This field and the next are accessed only by the background
  /// task.
  private long seen = -1;

  private int looks;

  /// Creates the watcher.
  ///
  /// @param applied the applied slot of the local system partition replica, or −1 if there is none
  public CatalogueWatch(Tasks tasks, LongSupplier applied, Catalogue catalogue) {
    this.applied = applied;
    this.catalogue = catalogue;
    this.routine = new Routine(tasks, "catalogue-watch", LOOK, this::look);
  }

  public void start() {
    routine.start();
  }

  @Override
  public void close() {
    routine.close();
  }

  private void look() {
    long now = applied.getAsLong();
    boolean due = now >= 0 ? now != seen : looks % LOOKS_WITHOUT_REPLICA == 0;
    looks++;
    if (due && refresh()) {
      seen = now;
    }
  }

  private boolean refresh() {
    try {
      catalogue.refresh();
      return true;
    } catch (ApiException _) {
      // The system partition has no leader. Retry on the next poll.
      return false;
    }
  }
}
