package dev.evenkeel.control.autoadmin.scaling;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.message.Usage;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Capacity;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableCapacity.Warm;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.task.Routine;
import dev.evenkeel.replication.storagenode.StorageNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// Records the capacity that on-demand tables have grown to as their warm throughput in the
/// catalogue. This keeps that capacity instantly available even if a node loses its in-memory
/// state.
public final class WarmThroughputRecorder implements AutoCloseable {
  private static final System.Logger LOGGER =
      System.getLogger(WarmThroughputRecorder.class.getName());
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);

  private final List<StorageNode> localNodes;
  private final Catalogue catalogue;
  private final Routine routine;

  /// Creates the recorder.
  ///
  /// @param localNodes the storage nodes in this process, which act as global admission control
  ///   servers
  public WarmThroughputRecorder(List<StorageNode> localNodes, Catalogue catalogue, Tasks tasks) {
    this.localNodes = localNodes;
    this.catalogue = catalogue;
    this.routine = new Routine(tasks, "warming", POLL_INTERVAL, this::runOnce);
  }

  public void start() {
    routine.start();
  }

  @Override
  public void close() {
    routine.close();
  }

  private void runOnce() {
    for (StorageNode node : localNodes) {
      Map<Long, Long> grown = node.admission().grown();
      if (!grown.isEmpty()) {
        catalogue.tables().forEach(table -> runOnce(table, grown));
      }
    }
  }

  private void runOnce(Table table, Map<Long, Long> grown) {
    Table next = warmed(table, grown);
    if (!next.equals(table) && !routine.isClosed()) {
      try {
        catalogue.change(table.name(), now -> now.id() == table.id() ? warmed(now, grown) : now);
      } catch (ApiException e) {
        // Retried on the next poll.
        LOGGER.log(
            System.Logger.Level.INFO,
            "cannot record the warm throughput of table "
                + table.name()
                + " yet: "
                + e.getMessage());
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
