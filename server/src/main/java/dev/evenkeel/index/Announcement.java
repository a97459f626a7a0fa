package dev.evenkeel.index;

import dev.evenkeel.catalogue.Catalogue;
import dev.evenkeel.codec.StoredKeys;
import dev.evenkeel.message.IndexPosition;
import dev.evenkeel.message.ReadOutcome;
import dev.evenkeel.message.Request;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.GlobalIndex;
import dev.evenkeel.model.Partition;
import dev.evenkeel.model.Table;
import dev.evenkeel.model.TableIndex;
import dev.evenkeel.router.RequestRouter;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Marks a fully backfilled index as readable in the catalogue.
record Announcement(Catalogue catalogue, RequestRouter router) {
  /// Activates the index if all its partitions are backfilled. Blocks.
  ///
  /// @param follower the follower that is responsible for activating the index
  /// @return whether the index is active; false if the catalogue does not have it yet or cannot be
  ///     updated, or other partitions are still backfilling
  boolean make(IndexFollower follower) {
    Table table = table(follower.base().partition().table());
    TableIndex index = table == null ? null : index(table, follower.index().id());
    if (table == null || index == null) {
      return false;
    }
    if (index.status() != TableIndex.Status.CREATING) {
      return true;
    }
    if (!index.backfilling() || !isFilled(table, index.definition())) {
      return false;
    }
    try {
      catalogue.change(table.name(), now -> now.id() == table.id() ? filled(now, index.id()) : now);
      return true;
    } catch (ApiException _) {
      // The catalogue is temporarily unwritable, or the table was deleted. The caller retries.
      return false;
    }
  }

  /// Whether every index partition has backfilled every table partition. Reads the stored
  /// positions, because other nodes may lead some of the partitions.
  private boolean isFilled(Table table, GlobalIndex index) {
    for (Partition base : table.schema().partitioning().all()) {
      for (long into : index.partitioning().groups()) {
        byte[] key = StoredKeys.indexPosition(into, base.group());
        CompletableFuture<ReadOutcome> found = new CompletableFuture<>();
        router.read(new Request.Read(into, key, true), found::complete);
        if (!(found.join() instanceof ReadOutcome.Item(var item))
            || !IndexPosition.of(item).isFilled(base)) {
          return false;
        }
      }
    }
    return true;
  }

  private static Table filled(Table table, long index) {
    return table.withDerivation(derivation ->
        derivation.each(at -> at.id() == index && at.backfilling() ? at.filled() : at));
  }

  private @Nullable Table table(long id) {
    return catalogue.tables().stream().filter(table -> table.id() == id).findFirst().orElse(null);
  }

  private static @Nullable TableIndex index(Table table, long id) {
    return table.derivation().globalIndexes().stream()
        .filter(index -> index.id() == id)
        .findFirst()
        .orElse(null);
  }
}
