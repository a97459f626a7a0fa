package dev.evenkeel.control.autoadmin.table;

import dev.evenkeel.cluster.catalogue.Tombstones;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.LocalNodes;
import dev.evenkeel.replication.storagenode.StorageNode;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;

/// Deletes the replicas and routes of partitions that were dropped while this node was unreachable.
public final class OrphanReplicaCleaner {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);

  private final LocalNodes localNodes;
  private final Tombstones tombstones;
  private final BackgroundTask task;

  public OrphanReplicaCleaner(LocalNodes localNodes, Tombstones tombstones) {
    this.localNodes = localNodes;
    this.tombstones = tombstones;
    this.task = BackgroundTask.every("orphan-replica-cleaner", POLL_INTERVAL, this::runOnce);
  }

  public BackgroundTask task() {
    return task;
  }

  private void runOnce() {
    for (StorageNode node : localNodes) {
      Set<Long> groups = new TreeSet<>(node.routes().groups());
      node.replicas().stream().map(StorageReplica::group).forEach(groups::add);
      for (long group : tombstones.among(groups)) {
        if (!task.isStopped()) {
          node.drop(group);
        }
      }
    }
  }
}
