package dev.evenkeel.autoadmin;

import dev.evenkeel.environment.Routine;
import dev.evenkeel.environment.Tasks;
import dev.evenkeel.message.Route;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.replica.StorageReplica;
import dev.evenkeel.storagenode.StorageNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Drops locally led split parents that are no longer needed. A parent can go once every index has
/// applied its changes, its streams have been closed for a day, and every member has the children,
/// so that no replica still depends on the parent to learn of the split.
public final class FormerPartitions implements AutoCloseable {
  private static final Duration LOOK = Duration.ofMillis(500);

  private final List<StorageNode> here;
  private final Splits splits;
  private final List<Predicate<StorageReplica>> unneeded;
  private final Routine routine;

  /// Creates the cleaner.
  ///
  /// @param here the storage nodes in this process
  /// @param unneeded conditions that must all hold before a parent is dropped
  public FormerPartitions(
      List<StorageNode> here,
      Splits splits,
      List<Predicate<StorageReplica>> unneeded,
      Tasks tasks) {
    this.here = here;
    this.splits = splits;
    this.unneeded = List.copyOf(unneeded);
    this.routine = new Routine(tasks, "former-partitions", LOOK, this::look);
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
      boolean isStored = true;
      for (StorageReplica replica : node.tended()) {
        if (replica.state().hasEnded() && !routine.isClosed()) {
          isStored &= replica.lineage().isEndStored();
          if (isOver(node, replica)) {
            settle(replica.group());
          }
        }
      }
      if (!isStored) {
        node.writeOut();
      }
    }
  }

  private boolean isOver(StorageNode node, StorageReplica replica) {
    return replica.lineage().tellsChanges()
        && unneeded.stream().allMatch(each -> each.test(replica))
        && isKnownToAll(node, replica);
  }

  /// Whether every member has stored the split durably or is not a member of the children.
  private static boolean isKnownToAll(StorageNode node, StorageReplica replica) {
    return replica.lineage().withoutEnd().join().stream()
        .allMatch(member ->
            replica.lineage().children().stream()
                .allMatch(child -> isWithout(node, child.group(), member)));
  }

  private static boolean isWithout(StorageNode node, long group, long member) {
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
