package dev.evenkeel.control.autoadmin.split;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.ReservedGroups;
import dev.evenkeel.cluster.message.Route;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.LocalNodes;
import dev.evenkeel.replication.storagenode.StorageNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Drops locally led split parents that are no longer needed. A parent can go once every index has
/// applied its changes, its streams have been closed for a day, and every member has the children,
/// so that no replica still depends on the parent to learn of the split.
public final class SplitParentCleaner {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  private final LocalNodes localNodes;
  private final Catalogue catalogue;
  private final SplitCoordinator splits;
  private final LedgerSplitter ledgerSplitter;
  private final List<Predicate<StorageReplica>> dropConditions;
  private final BackgroundTask task;

  /// Creates the cleaner.
  ///
  /// @param localNodes the storage nodes in this process
  /// @param dropConditions conditions that must all hold before a parent is dropped
  public SplitParentCleaner(
      LocalNodes localNodes,
      Catalogue catalogue,
      SplitCoordinator splits,
      LedgerSplitter ledgerSplitter,
      List<Predicate<StorageReplica>> dropConditions) {
    this.localNodes = localNodes;
    this.catalogue = catalogue;
    this.splits = splits;
    this.ledgerSplitter = ledgerSplitter;
    this.dropConditions = List.copyOf(dropConditions);
    this.task = BackgroundTask.every("split-parent-cleaner", POLL_INTERVAL, this::runOnce);
  }

  public BackgroundTask task() {
    return task;
  }

  private void runOnce() {
    for (StorageNode node : localNodes) {
      boolean isStored = true;
      for (StorageReplica replica : node.needingMaintenance()) {
        if (replica.state().isSplit() && !task.isStopped()) {
          isStored &= replica.lineage().isSplitDurable();
          if (canDrop(node, replica)) {
            settle(replica.partition());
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
        && haveMembersFinished(node, replica);
  }

  /// Whether every member has stored the split or is not a member of the children.
  private boolean haveMembersFinished(StorageNode node, StorageReplica replica) {
    return replica.lineage().membersMissingSplit().join().stream()
        .allMatch(member ->
            replica.lineage().children().stream()
                .allMatch(child ->
                    excludes(node, child.group(), member)
                        || descendantsExclude(node, child, member)));
  }

  /// A child that has been split in turn never replaces a lost member, and may be gone. The active
  /// partitions in its range then decide.
  private boolean descendantsExclude(StorageNode node, Partition child, long member) {
    @Nullable Partitioning table =
        child.table() == ReservedGroups.LEDGER
            ? catalogue.ledger()
            : catalogue.partitioning(child.table());
    return table != null
        && table.end(child.group()) != null
        && table.all().stream()
            .filter(child::overlaps)
            .allMatch(each -> excludes(node, each.group(), member));
  }

  private static boolean excludes(StorageNode node, long group, long member) {
    @Nullable Route route = node.routes().find(group);
    return route != null && !route.configuration().contains(member);
  }

  private void settle(Partition parent) {
    try {
      if (parent.table() == ReservedGroups.LEDGER) {
        ledgerSplitter.settle(parent.group());
      } else {
        splits.settle(parent);
      }
    } catch (ApiException | IOException e) {
      task.failed("cannot drop split parent " + parent.group(), e);
    }
  }
}
