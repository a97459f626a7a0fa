package dev.evenkeel.control.testing;

import dev.evenkeel.data.model.FaultKind;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableIndex;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Copies the tables and indexes that a fault shows to stale reads.
record TableCopies(ControlledDatabase database) {
  /// Returns null unless the fault needs a copy. Blocks.
  ///
  /// @param undone the writes that the copy must not show
  @Nullable TableCopy of(Fault.Request request, List<WriteHistory.Entry> undone) {
    if (request.kind() != FaultKind.STALE_READ && request.kind() != FaultKind.INDEX_LAG) {
      return null;
    }
    List<Table> tables =
        database.tables().stream()
            .filter(table -> request.table() == null || request.table().equals(table.name()))
            .toList();
    List<Partitioning> sources = new ArrayList<>();
    for (Table table : tables) {
      if (request.kind() == FaultKind.STALE_READ || !undone.isEmpty()) {
        sources.add(table.schema().partitioning());
      }
      sources.addAll(currentIndexes(table));
    }
    TableCopy copy = TableCopy.of(sources, database.nodes());
    for (Table table : tables) {
      undone.stream()
          .filter(entry -> entry.item().table().equals(table.name()))
          .forEach(entry -> copy.undo(table, entry.change()));
    }
    return copy;
  }

  /// Waits until the table's global indexes have its writes, as a read would.
  private List<Partitioning> currentIndexes(Table table) {
    List<Partitioning> indexes = new ArrayList<>();
    for (TableIndex index : table.derivedState().globalIndexes()) {
      if (index.serves()) {
        Stream.ofNullable(database.indexWait().whenCaughtUp(table.schema(), index.definition()))
            .forEach(CompletableFuture::join);
        indexes.add(index.definition().partitioning());
      }
    }
    return indexes;
  }
}
