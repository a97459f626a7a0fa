package dev.evenkeel.control.autoadmin.split;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.task.Routine;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.StorageNode;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Splits locally led partitions that exceed the size limit.
public final class SizeSplitter implements AutoCloseable {
  private static final System.Logger LOGGER = System.getLogger(SizeSplitter.class.getName());
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

  /// A failed split is retried once the partition has grown by its size divided by this number.
  private static final int GROWTH_DIVISOR = 8;

  private final List<StorageNode> localNodes;
  private final Catalogue catalogue;
  private final RequestRouter router;
  private final SplitCoordinator splits;
  private final long bytesMax;
  private final Routine routine;

  /// The size of each group at its last failed split. Accessed only by the background task.
  private final Map<Long, Long> failedAtBytes = new HashMap<>();

  /// Creates the splitter.
  ///
  /// @param localNodes the storage nodes in this process
  /// @param bytesMax the partition size limit; 0 for no limit
  public SizeSplitter(
      List<StorageNode> localNodes,
      Catalogue catalogue,
      RequestRouter router,
      SplitCoordinator splits,
      long bytesMax,
      Tasks tasks) {
    this.localNodes = localNodes;
    this.catalogue = catalogue;
    this.router = router;
    this.splits = splits;
    this.bytesMax = bytesMax;
    this.routine = new Routine(tasks, "splits-for-size", POLL_INTERVAL, this::runOnce);
  }

  public void start() {
    if (bytesMax > 0) {
      routine.start();
    }
  }

  @Override
  public void close() {
    routine.close();
  }

  private void runOnce() {
    for (StorageNode node : localNodes) {
      for (StorageReplica replica : node.replicas()) {
        long bytes = replica.state().items().bytes();
        if (bytes > bytesMax && replica.serves() && !routine.isClosed()) {
          runOnce(replica.group(), bytes);
        }
      }
    }
  }

  private void runOnce(long group, long bytes) {
    long before = failedAtBytes.getOrDefault(group, 0L);
    if (bytes < before + before / GROWTH_DIVISOR) {
      return;
    }
    for (Table table : catalogue.tables()) {
      for (Partitioning each : table.partitionings()) {
        if (table.servesItems() && each.has(group) && each.end(group) == null) {
          split(table, each, group, bytes);
        }
      }
    }
  }

  private void split(Table table, Partitioning partitioning, long group, long bytes) {
    String partition = "partition " + group + " of table " + table.name();
    try {
      @Nullable Bytes at = router.findSplitKey(new Request.FindSplitKey(group, false));
      if (at == null) {
        return;
      }
      if (at.length() > 0 && splits.plan(table, partitioning.table(), group, at) != null) {
        failedAtBytes.remove(group);
        LOGGER.log(System.Logger.Level.INFO, partition + " has " + bytes + " bytes; splitting it");
        return;
      }
    } catch (ApiException e) {
      LOGGER.log(
          System.Logger.Level.WARNING, partition + " cannot be split right now: " + e.getMessage());
    }
    failedAtBytes.put(group, bytes);
  }
}
