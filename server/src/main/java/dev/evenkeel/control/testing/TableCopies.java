package dev.evenkeel.control.testing;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.data.model.FaultKind;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.frontend.api.item.IndexWait;
import dev.evenkeel.replication.storagenode.LocalNodes;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Copies the tables and indexes that a fault shows to stale reads.
public record TableCopies(Catalogue catalogue, LocalNodes nodes, IndexWait indexWait) {
  /// Returns null unless the fault needs a copy. Blocks.
  @Nullable TableCopy of(Fault.Request request) {
    if (request.kind() != FaultKind.STALE_READ && request.kind() != FaultKind.INDEX_LAG) {
      return null;
    }
    List<Partitioning> sources = new ArrayList<>();
    for (Table table : catalogue.tables()) {
      if (table.servesItems()
          && !table.isInternal()
          && (request.table() == null || request.table().equals(table.name()))) {
        if (request.kind() == FaultKind.STALE_READ) {
          sources.add(table.schema().partitioning());
        }
        sources.addAll(currentIndexes(table));
      }
    }
    return TableCopy.of(sources, nodes);
  }

  /// Waits until the table's global indexes have its writes, as a read would.
  private List<Partitioning> currentIndexes(Table table) {
    List<Partitioning> indexes = new ArrayList<>();
    for (TableIndex index : table.derivedState().globalIndexes()) {
      if (index.serves()) {
        Stream.ofNullable(indexWait.whenCaughtUp(table.schema(), index.definition()))
            .forEach(CompletableFuture::join);
        indexes.add(index.definition().partitioning());
      }
    }
    return indexes;
  }
}
