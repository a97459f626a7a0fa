package dev.evenkeel.control.autoadmin.split;

import dev.evenkeel.cluster.admission.HotPartitionDetector;
import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.message.DescriptionOutcome;
import dev.evenkeel.cluster.message.Outcome;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.telemetry.CallTimer;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.LocalNodes;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Splits partitions whose sustained load exceeds a partition's capacity, at the key that halves
/// recent requests. Checks all local replicas, including followers, which serve eventually
/// consistent reads. Does not split for a single hot item or for monotonically increasing keys,
/// where a split would not spread the load.
public final class LoadSplitter {
  private static final System.Logger LOGGER = System.getLogger(LoadSplitter.class.getName());
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

  private final LocalNodes localNodes;
  private final Catalogue catalogue;
  private final SplitCoordinator splits;
  private final Clock clock;
  private final BackgroundTask task;

  /// The hot-partition detector of each local replica. Accessed only by the background task.
  private Map<StorageReplica, HotPartitionDetector> detectors = new HashMap<>();

  public LoadSplitter(
      LocalNodes localNodes, Catalogue catalogue, SplitCoordinator splits, Clock clock) {

    this.localNodes = localNodes;
    this.catalogue = catalogue;
    this.splits = splits;
    this.clock = clock;
    this.task = BackgroundTask.every("load-splitter", POLL_INTERVAL, this::runOnce);
  }

  public BackgroundTask task() {
    return task;
  }

  private void runOnce() {
    Map<StorageReplica, HotPartitionDetector> next = new HashMap<>();
    for (StorageReplica replica : localNodes.replicas()) {
      if (replica.limiter().isLimited() && replica.state().hasItems() && !task.isStopped()) {
        next.put(replica, check(replica));
      }
    }
    detectors = next;
  }

  private HotPartitionDetector check(StorageReplica replica) {
    long now = clock.monotonicNanos();
    @Nullable HotPartitionDetector partition = detectors.get(replica);
    if (partition == null) {
      return new HotPartitionDetector(replica.limiter(), now);
    }
    if (partition.isDue(replica.limiter(), now) && !trySplit(replica)) {
      partition.backOff();
    }
    return partition;
  }

  private boolean trySplit(StorageReplica replica) {
    long group = replica.group();
    @Nullable Table table = catalogue.owner(replica.partition().table());
    @Nullable Partitioning partitioning = catalogue.partitioning(replica.partition().table());
    if (table == null
        || partitioning == null
        || !table.servesItems()
        || !partitioning.has(group)
        || partitioning.end(group) != null) {
      return false;
    }
    String partition = "partition " + group + " of table " + table.name();
    try {
      @Nullable Bytes at = findSplitKey(table, replica);
      if (at != null && splits.plan(table, partitioning.table(), group, at) != null) {
        LOGGER.log(System.Logger.Level.INFO, partition + " is hot; splitting it");
        return true;
      }
    } catch (ApiException e) {
      task.failed("cannot split " + partition, e);
    }
    return false;
  }

  /// Returns the key at which to split, or null if no key divides the load.
  private static @Nullable Bytes findSplitKey(Table table, StorageReplica replica) {
    CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    replica.handle(
        new Request.FindSplitKey(replica.group(), true),
        Long.MAX_VALUE,
        CallTimer.NONE,
        outcome::complete);
    if (!(outcome.join() instanceof DescriptionOutcome.SplitKey(var middle))) {
      return null;
    }
    Partition partition = replica.partition();
    boolean hasLocalIndexes =
        partition.table() == table.id() && !table.schema().localIndexes().isEmpty();
    Bytes at = hasLocalIndexes ? PartitionKeys.betweenKeys(middle) : middle;
    return PartitionKeys.isWithin(partition, at) ? at : null;
  }
}
