package dev.evenkeel.control.autoadmin.split;

import dev.evenkeel.cluster.catalogue.LedgerRecord;
import dev.evenkeel.cluster.catalogue.SystemRecord;
import dev.evenkeel.cluster.catalogue.SystemTable;
import dev.evenkeel.control.autoadmin.table.LedgerBootstrap;
import dev.evenkeel.control.autoadmin.table.PartitionAdmin;
import dev.evenkeel.control.membership.RegionView;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Split;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.task.Backoff;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Splits the transaction ledger until it has a partition for each storage node, so that the
/// rebalancer can spread its load. Like a table's split, each split is planned in the system table
/// before it is executed. Every step is idempotent.
public final class LedgerSplitter {
  /// Up to this many nodes, each node stores the whole ledger however it is partitioned.
  private static final int REPLICAS = 3;

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /// An attempt that fails, as it does while a member is down, briefly holds up the writes.
  private static final Backoff RETRY_BACKOFF = Backoff.ofMillis(500, 20_000);

  /// How long a split parent redirects the processes that have not read the new partitioning yet.
  private static final Duration REDIRECT_PERIOD = Duration.ofSeconds(5);

  private final Tasks tasks;
  private final RegionView region;
  private final PartitionAdmin partitions;
  private final SystemRecord<Partitioning> record;
  private final boolean grows;
  private final BackgroundTask task;

  /// The number of consecutive runs in which a split failed. Accessed only by the background task.
  private int failures;

  /// @param grows whether to plan new splits; false if all nodes share one process
  public LedgerSplitter(
      Tasks tasks, RegionView region, SystemTable items, PartitionAdmin partitions, boolean grows) {
    this.tasks = tasks;
    this.region = region;
    this.partitions = partitions;
    this.record = LedgerRecord.in(items);
    this.grows = grows;
    this.task =
        BackgroundTask.every("ledger-splitter", POLL_INTERVAL, this::runOnce).onSystemLeader();
  }

  public BackgroundTask task() {
    return task;
  }

  private Partitioning ledger() {
    return region.catalogue().ledger();
  }

  private long nowMillis() {
    return region.peers().time().wallMillis();
  }

  private void runOnce() throws InterruptedException {
    int nodes = storageNodes();
    if (isTooSmallFor(nodes)) {
      update(ledger -> LedgerRecord.planGrowth(ledger, nodes, nowMillis()));
    }
    if (failures > 0) {
      tasks.pause(RETRY_BACKOFF.delay(failures - 1));
    }
    boolean isDone = true;
    for (Split split : ledger().planned()) {
      isDone &= execute(split);
    }
    failures = isDone ? 0 : failures + 1;
  }

  /// Returns the number of storage nodes that are not being drained.
  private int storageNodes() {
    Collection<Integer> leaving = region.zones().published().leaving();
    return (int)
        region.zones().zones().entrySet().stream()
            .filter(node -> !node.getValue().isEmpty() && !leaving.contains(node.getKey()))
            .count();
  }

  private boolean isTooSmallFor(int nodes) {
    return grows
        && nodes > REPLICAS
        && ledger().count() < Math.min(nodes, Partitioning.COUNT_MAX)
        && LedgerBootstrap.isOpen(region, ledger());
  }

  private boolean execute(Split split) {
    try {
      if (!partitions.split(split)) {
        throw new IOException("the partition rejected the split");
      }
    } catch (IOException e) {
      task.failed("cannot split partition " + split.parent() + " of the transaction ledger", e);
      return false;
    }
    change(split, known -> known.equals(split) ? split.doneAt(nowMillis()) : known);
    return true;
  }

  /// Drops a split parent, unless its split is too recent. Blocks. Idempotent.
  void settle(long parent) throws IOException {
    @Nullable Split split = ledger().end(parent);
    if (split != null
        && split.state() != Split.State.PLANNED
        && region.peers().trustedTime().hasLasted(split.millis(), REDIRECT_PERIOD)) {
      change(split, known -> known.with(Split.State.SETTLED));
      partitions.dropSplitParent(ledger(), parent);
    }
  }

  private void change(Split split, Function<Split, @Nullable Split> change) {
    update(ledger -> ledger.change(split.first(), change));
  }

  private void update(UnaryOperator<Partitioning> change) {
    record.update(ledger(), change);
    region.catalogue().refresh();
  }
}
