package dev.evenkeel.control.testing;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.IamStore;
import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.engine.storage.Lookup;
import dev.evenkeel.frontend.api.item.IndexWait;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.LocalNodes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The parts of one database that the test controls use. A reset replaces all of them.
///
/// @param deliveries returns a check of whether the triggers have delivered all writes up to now
/// @param ttlDelay how long expired items stay
public record ControlledDatabase(
    Environment environment,
    Catalogue catalogue,
    LocalNodes nodes,
    RequestRouter router,
    IndexWait indexWait,
    IamStore identities,
    Supplier<BooleanSupplier> deliveries,
    Supplier<Duration> ttlDelay,
    BooleanSupplier enforcesCapacity) {
  /// Returns the tables whose items clients can use.
  List<Table> tables() {
    return catalogue.tables().stream()
        .filter(table -> table.servesItems() && !table.isInternal())
        .toList();
  }

  /// Returns whether the write was applied. Blocks.
  boolean write(ItemWrite write) {
    CompletableFuture<WriteOutcome> outcome = new CompletableFuture<>();
    router.write(write, outcome::complete);
    return outcome.join() instanceof WriteOutcome.Applied;
  }

  /// Looks up the item of a write, without blocking.
  Lookup lookup(ItemWrite write) {
    @Nullable StorageReplica leader = nodes.leader(write.group());
    return leader == null ? Lookup.ON_DISK : leader.store().lookup(write.storedKey());
  }
}
