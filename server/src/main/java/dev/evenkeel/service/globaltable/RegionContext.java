package dev.evenkeel.service.globaltable;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.CatalogueRefresher;
import dev.evenkeel.cluster.catalogue.Epoch;
import dev.evenkeel.cluster.catalogue.RegionHistory;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.GlobalTable;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableCapacity;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.telemetry.Bugs;
import dev.evenkeel.service.globaltable.peer.Pairing;
import dev.evenkeel.service.globaltable.peer.PeerClient;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// This region, as the management of global tables uses it.
///
/// @param time the region clock
/// @param random must be thread-safe
public record RegionContext(
    Environment environment,
    Bugs bugs,
    Clock time,
    Catalogue catalogue,
    CatalogueRefresher refresher,
    RequestRouter router,
    PeerClient client,
    NewTables newTables,
    LongSupplier random) {
  /// The region's rules for new tables and indexes.
  public interface NewTables {
    /// @throws ApiException if the region cannot have another table
    void checkQuota();

    int partitions(TableCapacity capacity);

    Table.Identity identity(TableSchema schema);
  }

  RegionHistory history() {
    return client.histories().own();
  }

  /// Stops this region, because a peer has shown that it is a copy. Blocks.
  ///
  /// @return the error for the request that has shown it
  ApiException stopAsCopy() {
    history().reportCopy(Epoch.Evidence.PEER);
    return ApiException.internal(
        self().region() + " runs on an earlier copy, and is stopped; run 'evenkeel fork' there");
  }

  Pairing.Self self() {
    return client.pairing().self();
  }

  /// Returns the latest state of a table, or null if it has been deleted.
  @Nullable Table current(Table table) {
    @Nullable Table found = catalogue.find(table.name());
    return found != null && found.id() == table.id() && found.status() != Table.Status.DELETING
        ? found
        : null;
  }

  /// Changes a replica's state, unless its table has been deleted or belongs to another global
  /// table. Blocks.
  Table change(Table seen, UnaryOperator<GlobalTable> change) {
    long id = Objects.requireNonNull(seen.derivedState().global()).definition().id();
    return catalogue.change(
        seen.name(),
        table -> {
          @Nullable GlobalTable global = table.derivedState().global();
          if (table.id() != seen.id() || global == null || global.definition().id() != id) {
            throw Catalogue.notFound(seen.name());
          }
          return table.withGlobal(change.apply(global));
        });
  }
}
