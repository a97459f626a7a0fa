package dev.evenkeel.autoadmin;

import dev.evenkeel.catalogue.Catalogue;
import dev.evenkeel.environment.Routine;
import dev.evenkeel.environment.Tasks;
import dev.evenkeel.message.Use;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.Capacity;
import dev.evenkeel.model.Table;
import dev.evenkeel.model.TableCapacity.Warm;
import dev.evenkeel.model.TableIndex;
import dev.evenkeel.storagenode.StorageNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// Records the capacity that on-demand tables have grown to as their warm throughput in the
/// catalogue. This keeps that capacity instantly available even if a node loses its in-memory
/// state.
final class Warming implements AutoCloseable {
  private static final System.Logger LOGGER = System.getLogger(Warming.class.getName());
  private static final Duration LOOK = Duration.ofSeconds(10);

  private final List<StorageNode> here;
  private final Catalogue catalogue;
  private final Routine routine;

  /// Creates the recorder.
  ///
  /// @param here the storage nodes in this process, which act as global admission control servers
  Warming(List<StorageNode> here, Catalogue catalogue, Tasks tasks) {
    this.here = here;
    this.catalogue = catalogue;
    this.routine = new Routine(tasks, "warming", LOOK, this::look);
  }

  void start() {
    routine.start();
  }

  @Override
  public void close() {
    routine.close();
  }

  private void look() {
    for (StorageNode node : here) {
      Map<Long, Long> grown = node.grown();
      if (!grown.isEmpty()) {
        catalogue.tables().forEach(table -> look(table, grown));
      }
    }
  }

  private void look(Table table, Map<Long, Long> grown) {
    Table next = warmed(table, grown);
    if (!next.equals(table) && !routine.isClosed()) {
      try {
        catalogue.change(table.name(), now -> now.id() == table.id() ? warmed(now, grown) : now);
      } catch (ApiException e) {
        // Retried on the next poll.
        LOGGER.log(
            System.Logger.Level.INFO,
            "cannot record the warm throughput of table " + table.name() + " yet: " + e.getMessage());
      }
    }
  }

  static Table warmed(Table table, Map<Long, Long> grown) {
    Warm ofTable = warm(table.id(), grown);
    return table
        .withSettings(settings -> settings.warmed(ofTable))
        .withDerivation(derivation -> derivation.each(index -> warmed(index, grown)));
  }

  private static TableIndex warmed(TableIndex index, Map<Long, Long> grown) {
    return index.warmed(warm(index.id(), grown));
  }

  /// Returns the throughput that a table or index has grown to, or zero if it has not grown.
  private static Warm warm(long number, Map<Long, Long> grown) {
    return new Warm(
        grown.getOrDefault(Use.meter(number, false), 0L) / Capacity.HALVES,
        grown.getOrDefault(Use.meter(number, true), 0L) / Capacity.HALVES);
  }
}
