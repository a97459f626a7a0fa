package dev.evenkeel.control.autoadmin.split;

import dev.evenkeel.cluster.message.Route;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.task.Routine;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.StorageNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Drops locally led split parents that are no longer needed. A parent can go once every index has
/// applied its changes, its streams have been closed for a day, and every member has the children,
/// so that no replica still depends on the parent to learn of the split.
public final class SplitParentCleaner implements AutoCloseable {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  private final List<StorageNode> localNodes;
  private final SplitCoordinator splits;
  private final List<Predicate<StorageReplica>> dropConditions;
  private final Routine routine;

  /// Creates the cleaner.
  ///
  /// @param localNodes the storage nodes in this process
  /// @param dropConditions conditions that must all hold before a parent is dropped
  public SplitParentCleaner(
      List<StorageNode> localNodes,
      SplitCoordinator splits,
      List<Predicate<StorageReplica>> dropConditions,
      Tasks tasks) {
    this.localNodes = localNodes;
    this.splits = splits;
    this.dropConditions = List.copyOf(dropConditions);
    this.routine = new Routine(tasks, "former-partitions", POLL_INTERVAL, this::runOnce);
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
      boolean isStored = true;
      for (StorageReplica replica : node.needingMaintenance()) {
        if (replica.state().isSplit() && !routine.isClosed()) {
          isStored &= replica.lineage().isSplitDurable();
          if (canDrop(node, replica)) {
            settle(replica.group());
          }
        }
      }
      if (!isStored) {
        node.requestFlush();
      }
    }
  }

  private boolean canDrop(StorageNode node, StorageReplica replica) {
    return replica.lineage().deliversChanges()
        && dropConditions.stream().allMatch(each -> each.test(replica))
        && isKnownToAll(node, replica);
  }

  /// Whether every member has stored the split durably or is not a member of the children.
  private static boolean isKnownToAll(StorageNode node, StorageReplica replica) {
    return replica.lineage().membersMissingSplit().join().stream()
        .allMatch(member ->
            replica.lineage().children().stream()
                .allMatch(child -> excludes(node, child.group(), member)));
  }

  private static boolean excludes(StorageNode node, long group, long member) {
    @Nullable Route route = node.routes().find(group);
    return route != null && !route.configuration().contains(member);
  }

  private void settle(long group) {
    try {
      splits.settle(group);
    } catch (ApiException | IOException _) {
      // The catalogue is temporarily unwritable. Retry on the next poll.
    }
  }
}
