package dev.evenkeel.control.autoadmin.scaling;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.message.Usage;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Capacity;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableCapacity.Warm;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.replication.storagenode.LocalNodes;
import dev.evenkeel.replication.storagenode.StorageNode;
import java.time.Duration;
import java.util.Map;

/// Records the capacity that on-demand tables have grown to as their warm throughput in the
/// catalogue. This keeps that capacity instantly available even if a node loses its in-memory
/// state.
public final class WarmThroughputRecorder {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);

  private final LocalNodes localNodes;
  private final Catalogue catalogue;
  private final BackgroundTask task;

  /// Creates the recorder.
  ///
  /// @param localNodes the storage nodes in this process, which act as global admission control
  ///   servers
  public WarmThroughputRecorder(LocalNodes localNodes, Catalogue catalogue) {
    this.localNodes = localNodes;
    this.catalogue = catalogue;
    this.task = BackgroundTask.every("warm-throughput", POLL_INTERVAL, this::runOnce);
  }

  public BackgroundTask task() {
    return task;
  }

  private void runOnce() {
    for (StorageNode node : localNodes) {
      Map<Long, Long> grown = node.admission().grown();
      catalogue
          .owners(grown.keySet().stream().map(Usage::number))
          .forEach(table -> record(table, grown));
    }
  }

  private void record(Table table, Map<Long, Long> grown) {
    Table next = warmed(table, grown);
    if (!next.equals(table) && !task.isStopped()) {
      try {
        catalogue.change(table.name(), now -> now.id() == table.id() ? warmed(now, grown) : now);
      } catch (ApiException e) {
        task.failed("cannot record the warm throughput of table " + table.name(), e);
      }
    }
  }

  static Table warmed(Table table, Map<Long, Long> grown) {
    Warm ofTable = warm(table.id(), grown);
    return table
        .withSettings(settings -> settings.warmed(ofTable))
        .withDerivedState(derivation -> derivation.mapIndexes(index -> warmed(index, grown)));
  }

  private static TableIndex warmed(TableIndex index, Map<Long, Long> grown) {
    return index.warmed(warm(index.id(), grown));
  }

  /// Returns the throughput that a table or index has grown to, or zero if it has not grown.
  private static Warm warm(long number, Map<Long, Long> grown) {
    return new Warm(
        grown.getOrDefault(Usage.meter(number, false), 0L) / Capacity.HALVES,
        grown.getOrDefault(Usage.meter(number, true), 0L) / Capacity.HALVES);
  }
}
