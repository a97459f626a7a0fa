package dev.evenkeel.autoadmin;

import dev.evenkeel.environment.Routine;
import dev.evenkeel.environment.Tasks;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.replica.StorageReplica;
import dev.evenkeel.storagenode.StorageNode;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Deletes the replicas and routes of partitions that were dropped while this node was unreachable.
public final class Leftovers implements AutoCloseable {
  private static final Duration LOOK = Duration.ofSeconds(10);

  private final List<StorageNode> here;
  private final DroppedNumbers dropped;
  private final Routine routine;

  public Leftovers(List<StorageNode> here, DroppedNumbers dropped, Tasks tasks) {
    this.here = here;
    this.dropped = dropped;
    this.routine = new Routine(tasks, "leftovers", LOOK, this::look);
  }

  public void start() {
    routine.start();
  }

  @Override
  public void close() {
    routine.close();
  }

  private void look() {
    for (StorageNode node : here) {
      try {
        Set<Long> groups = new TreeSet<>(node.routes().groups());
        node.replicas().stream().map(StorageReplica::group).forEach(groups::add);
        for (long group : dropped.among(groups)) {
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
