package dev.evenkeel.control.autoadmin.table;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.Tombstones;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.LocalNodes;
import dev.evenkeel.replication.storagenode.StorageNode;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Deletes the replicas and routes of partitions that were dropped while this node was unreachable.
public final class OrphanReplicaCleaner {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);

  /// Reading the tombstones takes a request for each 4,096 IDs, so they are cached until they
  /// change or for this many polls.
  private static final int POLLS_PER_READ = 60;

  private final LocalNodes localNodes;
  private final Tombstones tombstones;
  private final BackgroundTask task;
  private final AtomicBoolean hasChanged = new AtomicBoolean();

  // Accessed only by the background task.
  private @Nullable Predicate<Long> isDropped;
  private int polls;

  public OrphanReplicaCleaner(LocalNodes localNodes, Catalogue catalogue, Tombstones tombstones) {
    this.localNodes = localNodes;
    this.tombstones = tombstones;
    this.task = BackgroundTask.every("orphan-replica-cleaner", POLL_INTERVAL, this::runOnce);
    catalogue.onItemChange(Tombstones::isKey, () -> hasChanged.set(true));
  }

  public BackgroundTask task() {
    return task;
  }

  private void runOnce() {
    if (hasChanged.getAndSet(false) || ++polls % POLLS_PER_READ == 0) {
      isDropped = null;
    }
    if (isDropped == null) {
      isDropped = tombstones.reader();
    }
    for (StorageNode node : localNodes) {
      Stream<Long> groups =
          Stream.concat(
              node.routes().groups().stream(), node.replicas().stream().map(StorageReplica::group));
      for (long group : groups.filter(isDropped).distinct().sorted().toList()) {
        if (!task.isStopped()) {
          node.drop(group);
        }
      }
    }
  }
}
