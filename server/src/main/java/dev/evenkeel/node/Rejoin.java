package dev.evenkeel.node;

import dev.evenkeel.engine.rpc.Affiliation;
import dev.evenkeel.node.topology.Topology;
import dev.evenkeel.node.wiring.Database;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.task.TaskRunner;
import java.io.IOException;

/// Returns a sole founding node to its cluster. After losing its disk, such a node bootstraps a new
/// cluster unless its peers connect in time. If they connect later, and no table has been created
/// yet, the node gives up the new cluster and restarts.
final class Rejoin implements AutoCloseable {
  private static final System.Logger LOGGER = System.getLogger(Rejoin.class.getName());

  private final Topology topology;
  private volatile boolean isClaimed;
  private volatile boolean isRestarting;
  private volatile boolean isLeaving;

  /// The result must be closed after the topology's nodes.
  Rejoin(Topology topology) {
    this.topology = topology;
  }

  /// Starts waiting for a connection from another cluster.
  ///
  /// @return the final check, which must be closed after the endpoint and before the database
  AutoCloseable watch(
      Database database, Affiliation affiliation, TaskRunner runner, Runnable restart) {
    BackgroundTask task =
        BackgroundTask.onDemand(
            "rejoin",
            () -> {
              if (isClaimed && isUnused(database)) {
                isRestarting = true;
                restart.run();
              }
            });
    runner.start(task);
    affiliation.onClaimed(() -> {
      isClaimed = true;
      task.wake();
    });
    // A client may have created a table before the endpoint closed.
    return () -> isLeaving = isRestarting && isUnused(database);
  }

  private boolean isUnused(Database database) {
    return topology.zones().places().size() == 1 && database.isUnused();
  }

  @Override
  public void close() throws IOException {
    if (isLeaving) {
      LOGGER.log(
          System.Logger.Level.WARNING,
          "an existing cluster lists this node; leaving the new cluster, which has no tables, to join it");
      topology.abandonCluster();
    }
  }
}
