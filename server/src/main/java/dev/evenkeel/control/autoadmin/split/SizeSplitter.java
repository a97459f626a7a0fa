package dev.evenkeel.control.autoadmin.split;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.LocalNodes;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Splits locally led partitions that exceed the size limit. While the disks are nearly full, also
/// splits a partition that holds much of a node's data, so that a part of it can move to a new
/// node.
public final class SizeSplitter {
  private static final System.Logger LOGGER = System.getLogger(SizeSplitter.class.getName());
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

  /// A failed split is retried once the partition has grown by its size divided by this number.
  private static final int GROWTH_DIVISOR = 8;

  /// On nearly full disks, a partition may hold the node's data divided by this number.
  private static final int SHARE_DIVISOR = 3;

  /// Smaller partitions are not split because of full disks.
  private static final long SHARE_BYTES_MIN = 64L << 20;

  private final LocalNodes localNodes;
  private final Catalogue catalogue;
  private final RequestRouter router;
  private final SplitCoordinator splits;
  private final Supplier<Long> bytesMax;
  private final BackgroundTask task;

  /// The size of each group at its last failed split. Accessed only by the background task.
  private final Map<Long, Long> failedAtBytes = new HashMap<>();

  /// Creates the splitter.
  ///
  /// @param localNodes the storage nodes in this process
  /// @param bytesMax the partition size limit; 0 disables all splits by size
  public SizeSplitter(
      LocalNodes localNodes,
      Catalogue catalogue,
      RequestRouter router,
      SplitCoordinator splits,
      Supplier<Long> bytesMax) {
    this.localNodes = localNodes;
    this.catalogue = catalogue;
    this.router = router;
    this.splits = splits;
    this.bytesMax = bytesMax;
    this.task = BackgroundTask.every("size-splitter", POLL_INTERVAL, this::runOnce);
  }

  public BackgroundTask task() {
    return task;
  }

  private void runOnce() {
    long limit = bytesMax.get();
    if (limit == 0) {
      return;
    }
    failedAtBytes.keySet().removeIf(group -> localNodes.leader(group) == null);
    for (StorageReplica replica : localNodes.replicas()) {
      long bytes = replica.state().items().bytes();
      if ((bytes > limit || fillsDisks(replica, bytes))
          && replica.serves()
          && !waitsForMember(replica)
          && !task.isStopped()) {
        splitIfGrown(replica.partition().table(), replica.group(), bytes);
      }
    }
  }

  /// A planned split would end the wait for an absent member, and copy the partition. Unlike load,
  /// size is not urgent enough for that.
  private static boolean waitsForMember(StorageReplica replica) {
    return replica.configuration().members().stream().anyMatch(Member::waits);
  }

  private boolean fillsDisks(StorageReplica replica, long bytes) {
    return bytes > SHARE_BYTES_MIN
        && localNodes.size() == 1
        && localNodes.first().reserve().stopsGrowth(replica.configuration())
        && bytes > localNodes.peers().status(localNodes.self()).report().bytes() / SHARE_DIVISOR;
  }

  private void splitIfGrown(long number, long group, long bytes) {
    long before = failedAtBytes.getOrDefault(group, 0L);
    if (bytes < before + before / GROWTH_DIVISOR) {
      return;
    }
    @Nullable Table table = catalogue.owner(number);
    @Nullable Partitioning partitioning = catalogue.partitioning(number);
    if (table != null
        && partitioning != null
        && table.servesItems()
        && partitioning.has(group)
        && partitioning.end(group) == null) {
      split(table, partitioning, group, bytes);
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
      task.failed("cannot split " + partition, e);
    }
    failedAtBytes.put(group, bytes);
  }
}
