package dev.evenkeel.service.index;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.message.IndexPosition;
import dev.evenkeel.cluster.message.ReadOutcome;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableIndex;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Marks a fully backfilled index as readable in the catalogue. Not thread-safe.
final class IndexActivator {
  private final Catalogue catalogue;
  private final RequestRouter router;
  private final IndexDelays delays;

  /// The groups of the table partitions that are known to be backfilled.
  private final Set<Long> backfilled = new HashSet<>();

  IndexActivator(Catalogue catalogue, RequestRouter router, IndexDelays delays) {
    this.delays = delays;
    this.catalogue = catalogue;
    this.router = router;
  }

  /// Activates the index if all its partitions are backfilled. Blocks.
  ///
  /// @param follower the follower that is responsible for activating the index
  /// @return whether the index is active; false if the catalogue does not have it yet or cannot be
  ///   updated, or other partitions are still backfilling
  boolean activate(IndexFollower follower) {
    Table table = catalogue.owner(follower.base().partition().table());
    TableIndex index = table == null ? null : index(table, follower.index().id());
    if (table == null || index == null) {
      return false;
    }
    if (index.status() != TableIndex.Status.CREATING) {
      return true;
    }
    if (!index.backfilling() || delays.holds(table) || !isBackfilled(table, index.definition())) {
      return false;
    }
    try {
      catalogue.change(
          table.name(), now -> now.id() == table.id() ? withIndexBackfilled(now, index.id()) : now);
      return true;
    } catch (ApiException _) {
      // The catalogue is temporarily unwritable, or the table was deleted. The caller retries.
      return false;
    }
  }

  /// Whether every table partition is backfilled. Reads the checkpoints, because other nodes may
  /// lead some of the partitions.
  private boolean isBackfilled(Table table, GlobalIndex index) {
    for (Partition base : table.schema().partitioning().all()) {
      if (!backfilled.contains(base.group()) && !isBackfilled(base, index)) {
        return false;
      }
      backfilled.add(base.group());
    }
    return true;
  }

  private boolean isBackfilled(Partition base, GlobalIndex index) {
    byte[] key = Checkpoint.key(base.group(), index.id());
    CompletableFuture<ReadOutcome> found = new CompletableFuture<>();
    router.read(new Request.Read(base.group(), key, true), found::complete);
    return found.join() instanceof ReadOutcome.Item(var item)
        && IndexPosition.of(item).isBackfilled(base);
  }

  private static Table withIndexBackfilled(Table table, long index) {
    return table.withDerivedState(derivation ->
        derivation.mapIndexes(at -> at.id() == index && at.backfilling() ? at.backfilled() : at));
  }

  private static @Nullable TableIndex index(Table table, long id) {
    return table.derivedState().globalIndexes().stream()
        .filter(index -> index.id() == id)
        .findFirst()
        .orElse(null);
  }
}
