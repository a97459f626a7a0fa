package dev.evenkeel.control.autoadmin.table;

import dev.evenkeel.cluster.catalogue.LedgerRecord;
import dev.evenkeel.cluster.catalogue.ReservedGroups;
import dev.evenkeel.cluster.catalogue.SystemTable;
import dev.evenkeel.control.membership.RegionView;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.platform.task.BackgroundTask;
import java.io.IOException;
import java.time.Duration;

/// Opens the partitions of the transaction ledger when the region is bootstrapped. Runs on the
/// system leader, which knows a node in each zone. Idempotent, like opening a table's partitions.
public final class LedgerBootstrap {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  private static final Partitioning SINGLE_PARTITION = new Partitioning(ReservedGroups.LEDGER, 1);

  private final RegionView region;
  private final PartitionAdmin partitions;
  private final BackgroundTask task;

  public LedgerBootstrap(RegionView region, PartitionAdmin partitions) {
    this.region = region;
    this.partitions = partitions;
    this.task = BackgroundTask.every("ledger-bootstrap", POLL_INTERVAL, this::runOnce);
  }

  /// Whether the ledger's partitioning has been decided, which is true in every region that is not
  /// new.
  static boolean isDecided(SystemTable items) {
    return LedgerRecord.in(items).get() != null || hasPlacement(items);
  }

  /// Returns the ledger's partitioning, deciding it on first use. A ledger that predates this
  /// setting has one partition. Blocks.
  ///
  /// @param requested the partition count for a new ledger
  public static Partitioning decide(SystemTable items, int requested) {
    return LedgerRecord.in(items)
        .createIfAbsent(() -> LedgerRecord.after(hasPlacement(items) ? 1 : requested, 0));
  }

  private static boolean hasPlacement(SystemTable items) {
    return Placement.record(SINGLE_PARTITION, items).get() != null;
  }

  /// Returns the task, which stops once every ledger partition has a leader.
  public BackgroundTask task() {
    return task;
  }

  private void runOnce() throws IOException, InterruptedException {
    Partitioning ledger = region.catalogue().ledger();
    if (isOpen(region, ledger)) {
      task.stop();
    } else if (region.isSystemLeader()) {
      partitions.create(ledger);
    }
  }

  /// Whether the ledger's initial partitions are known to have been opened. The first split waits
  /// for this, so that no split parent is ever opened again.
  public static boolean isOpen(RegionView region, Partitioning ledger) {
    return !ledger.splits().isEmpty()
        || ledger.groups().stream()
            .allMatch(group -> region.localNodes().stream().anyMatch(it -> it.knowsLeader(group)));
  }
}
