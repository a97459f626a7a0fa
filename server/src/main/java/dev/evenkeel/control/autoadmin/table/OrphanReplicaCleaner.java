package dev.evenkeel.control.autoadmin.table;

import dev.evenkeel.cluster.catalogue.Tombstones;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.task.Routine;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.StorageNode;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Deletes the replicas and routes of partitions that were dropped while this node was unreachable.
public final class OrphanReplicaCleaner implements AutoCloseable {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);

  private final List<StorageNode> localNodes;
  private final Tombstones tombstones;
  private final Routine routine;

  public OrphanReplicaCleaner(List<StorageNode> localNodes, Tombstones tombstones, Tasks tasks) {
    this.localNodes = localNodes;
    this.tombstones = tombstones;
    this.routine = new Routine(tasks, "leftovers", POLL_INTERVAL, this::runOnce);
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
      try {
        Set<Long> groups = new TreeSet<>(node.routes().groups());
        node.replicas().stream().map(StorageReplica::group).forEach(groups::add);
        for (long group : tombstones.among(groups)) {
          if (!routine.isClosed()) {
            node.drop(group);
          }
        }
      } catch (ApiException _) {
        // The catalogue is temporarily unavailable. Retry on the next poll.
      }
    }
  }
}
