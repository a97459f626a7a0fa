package dev.evenkeel.service.expiry;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.TableSelection;
import dev.evenkeel.cluster.message.DescriptionOutcome;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Expiry;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.task.BackgroundScheduler;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.task.Pace;
import dev.evenkeel.platform.task.Work;
import dev.evenkeel.replication.partition.ExpiryBackfill;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.LocalNodes;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Backfills expiry entries in locally led partitions for items that predate the table's TTL
/// attribute. Marks TTL as ENABLED when all partitions are done.
public final class ExpiryBackfiller {

  /// The most items scanned per step.
  private static final int ITEMS_PER_STEP = 500;

  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  private final Environment environment;
  private final LocalNodes nodes;
  private final RequestRouter router;
  private final Catalogue catalogue;
  private final Pace pace;
  private final BackgroundTask task;
  private final TableSelection expiring;

  /// Split children whose backfill is known to be complete. Accessed only by the background task.
  private final Set<Long> backfilled = new HashSet<>();

  public ExpiryBackfiller(
      Environment environment,
      LocalNodes nodes,
      RequestRouter router,
      Catalogue catalogue,
      BackgroundScheduler scheduler) {
    this.environment = environment;
    this.nodes = nodes;
    this.router = router;
    this.catalogue = catalogue;
    this.pace = scheduler.pace(Work.TTL_BACKFILL);
    this.expiring = catalogue.select(ExpiryBackfiller::mayNeedBackfill);
    this.task = BackgroundTask.onDemand("expiry-backfiller", this::runOnce);
    expiring.onChange(task::wake);
  }

  public BackgroundTask task() {
    return task;
  }

  private static boolean mayNeedBackfill(Table table) {
    @Nullable Expiry expiry = table.derivedState().expiry();
    return expiry != null
        && (expiry.status() == Expiry.Status.ENABLING
            || !table.schema().partitioning().splits().isEmpty());
  }

  private void runOnce() throws InterruptedException {
    if (!expiring.isEmpty()) {
      task.wakeAfter(POLL_INTERVAL);
    }
    backfilled.removeIf(group -> !nodes.hosts(group));
    for (Table table : expiring.tables()) {
      Expiry expiry = table.derivedState().expiry();
      if (expiry != null && expiry.status() == Expiry.Status.ENABLING) {
        backfill(table, expiry);
      } else if (expiry != null && expiry.status() == Expiry.Status.ENABLED) {
        backfillSplitChildren(table, expiry);
      }
    }
  }

  /// Backfills split children, which do not inherit their parent's expiry entries.
  private void backfillSplitChildren(Table table, Expiry expiry) throws InterruptedException {
    Partitioning partitioning = table.schema().partitioning();
    for (long group : partitioning.splits().isEmpty() ? List.<Long>of() : partitioning.groups()) {
      if (!backfilled.contains(group)
          && partitioning.origin(group) != null
          && backfillIfLeader(group, expiry)) {
        backfilled.add(group);
      }
    }
  }

  /// Backfills the group if it is led locally, and returns whether the backfill is complete.
  private boolean backfillIfLeader(long group, Expiry expiry) throws InterruptedException {
    StorageReplica replica = leaderWith(expiry, group);
    return replica != null && backfillReplica(replica, expiry.attribute());
  }

  /// Returns the group's local leader if its schema already has the TTL attribute.
  private @Nullable StorageReplica leaderWith(Expiry expiry, long group) {
    StorageReplica replica = nodes.leader(group);
    return replica != null && expiry.attribute().equals(replica.schema().expiryAttribute())
        ? replica
        : null;
  }

  private void backfill(Table table, Expiry expiry) throws InterruptedException {
    boolean isBackfilled = true;
    for (long group : table.schema().partitioning().groups()) {
      StorageReplica replica = leaderWith(expiry, group);
      if (replica != null) {
        isBackfilled &= backfillReplica(replica, expiry.attribute());
      }
    }
    // Only the leader of the first partition updates the catalogue.
    if (isBackfilled
        && router.isLedLocally(table.schema().partitioning().group(0))
        && isBackfilledEverywhere(table)) {
      markEnabled(table);
    }
  }

  /// Whether every partition has the TTL attribute in its schema and has finished its backfill.
  private boolean isBackfilledEverywhere(Table table) {
    for (long group : table.schema().partitioning().groups()) {
      boolean isBackfilled =
          router.describe(group)
                  instanceof DescriptionOutcome.Described(_, long known, var isBackfilling)
              && known >= table.derivedState().generation()
              && !isBackfilling;
      if (!isBackfilled) {
        return false;
      }
    }
    return true;
  }

  /// Backfills for as long as this replica leads.
  ///
  /// @return whether the backfill is complete
  private boolean backfillReplica(StorageReplica replica, String attribute)
      throws InterruptedException {
    try {
      while (!task.isStopped() && replica.serves()) {
        int items = pace.stepSize(ITEMS_PER_STEP);
        Request.BackfillExpiry step =
            ExpiryBackfill.next(replica.store(), replica.partition(), attribute, items);
        if (step == null) {
          return true;
        }
        pace.admit();
        CompletableFuture<WriteOutcome> outcome = new CompletableFuture<>();
        long deadline = environment.clock().monotonicNanos() + Request.DEADLINE.toNanos();
        replica.change(step, deadline, outcome::complete);
        if (!(outcome.join() instanceof WriteOutcome.Applied)) {
          return false;
        }
        if (step.next().length > 0) {
          environment.tasks().pause(pace.delayAfter(items));
        }
      }
    } catch (IOException e) {
      task.failed("cannot read the items of partition " + replica.group(), e);
    }
    return false;
  }

  /// Marks TTL as ENABLED unless the generation has changed. If TTL was disabled and re-enabled in
  /// the meantime, the items must be scanned again.
  private void markEnabled(Table table) {
    try {
      catalogue.change(
          table.name(),
          now ->
              now.id() == table.id()
                      && now.derivedState().generation() == table.derivedState().generation()
                  ? now.withDerivedState(derivation -> derivation.expiryEnabled())
                  : now);
    } catch (ApiException e) {
      task.failed("cannot mark TTL as enabled on table " + table.name(), e);
    }
  }
}
