package dev.evenkeel.autoadmin;

import dev.evenkeel.catalogue.Catalogue;
import dev.evenkeel.environment.Routine;
import dev.evenkeel.environment.Tasks;
import dev.evenkeel.message.Request;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.AttributeValue.Bytes;
import dev.evenkeel.model.Partitioning;
import dev.evenkeel.model.Table;
import dev.evenkeel.replica.StorageReplica;
import dev.evenkeel.router.RequestRouter;
import dev.evenkeel.storagenode.StorageNode;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Splits locally led partitions that exceed the size limit.
public final class SplitsForSize implements AutoCloseable {
  private static final System.Logger LOGGER = System.getLogger(SplitsForSize.class.getName());
  private static final Duration LOOK = Duration.ofSeconds(2);

  /// A failed split is retried once the partition has grown by its size divided by this number.
  private static final int GROWN_DIVISOR = 8;

  private final List<StorageNode> here;
  private final Catalogue catalogue;
  private final RequestRouter router;
  private final Splits splits;
  private final long bytesMax;
  private final Routine routine;

  /// The size of each group at its last failed split. Accessed only by the background task.
  private final Map<Long, Long> refused = new HashMap<>();

  /// Creates the splitter.
  ///
  /// @param here the storage nodes in this process
  /// @param bytesMax the partition size limit; 0 for no limit
  public SplitsForSize(
      List<StorageNode> here,
      Catalogue catalogue,
      RequestRouter router,
      Splits splits,
      long bytesMax,
      Tasks tasks) {
    this.here = here;
    this.catalogue = catalogue;
    this.router = router;
    this.splits = splits;
    this.bytesMax = bytesMax;
    this.routine = new Routine(tasks, "splits-for-size", LOOK, this::look);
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

  private void look() {
    for (StorageNode node : here) {
      for (StorageReplica replica : node.replicas()) {
        long bytes = replica.state().items().bytes();
        if (bytes > bytesMax && replica.serves() && !routine.isClosed()) {
          look(replica.group(), bytes);
        }
      }
    }
  }

  private void look(long group, long bytes) {
    long before = refused.getOrDefault(group, 0L);
    if (bytes < before + before / GROWN_DIVISOR) {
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

  private void split(Table table, Partitioning divided, long group, long bytes) {
    String partition = "partition " + group + " of table " + table.name();
    try {
      @Nullable Bytes at = router.middle(new Request.Halve(group, false));
      if (at == null) {
        return;
      }
      if (at.length() > 0 && splits.plan(table, divided.table(), group, at) != null) {
        refused.remove(group);
        LOGGER.log(
            System.Logger.Level.INFO, partition + " has " + bytes + " bytes; splitting it");
        return;
      }
    } catch (ApiException e) {
      LOGGER.log(
          System.Logger.Level.WARNING, partition + " cannot be split right now: " + e.getMessage());
    }
    refused.put(group, bytes);
  }
}
