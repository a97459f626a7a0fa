package dev.evenkeel.expiry;

import dev.evenkeel.catalogue.Catalogue;
import dev.evenkeel.environment.Environment;
import dev.evenkeel.environment.Routine;
import dev.evenkeel.message.DescriptionOutcome;
import dev.evenkeel.message.Request;
import dev.evenkeel.message.WriteOutcome;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.Expiry;
import dev.evenkeel.model.Partitioning;
import dev.evenkeel.model.Table;
import dev.evenkeel.partition.ExpiryFilling;
import dev.evenkeel.replica.StorageReplica;
import dev.evenkeel.router.RequestRouter;
import dev.evenkeel.storagenode.StorageNode;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// Backfills expiry entries in locally led partitions for items that predate the table's TTL
/// attribute. Marks TTL as ENABLED when all partitions are done.
public final class ExpiryFiller implements AutoCloseable {
  /// Number of items scanned per step.
  private static final int STEP = 500;

  private static final System.Logger LOGGER = System.getLogger(ExpiryFiller.class.getName());
  private static final Duration LOOK = Duration.ofMillis(250);

  private final Environment environment;
  private final List<StorageNode> nodes;
  private final RequestRouter router;
  private final Catalogue catalogue;
  private final ExpiryOptions options;
  private final Routine routine;

  /// Split children whose backfill is known to be complete. Accessed only by the background task.
  private final Set<Long> filled = new HashSet<>();

  public ExpiryFiller(
      Environment environment,
      List<StorageNode> nodes,
      RequestRouter router,
      Catalogue catalogue,
      ExpiryOptions options) {
    this.environment = environment;
    this.nodes = nodes;
    this.router = router;
    this.catalogue = catalogue;
    this.options = options;
    this.routine = new Routine(environment.tasks(), "expiry-filler", LOOK, this::look);
  }

  /// Starts the loop without blocking.
  public void start() {
    routine.start();
  }

  /// Stops the loop after its current step.
  @Override
  public void close() {
    routine.close();
  }

  private void look() throws InterruptedException {
    for (Table table : catalogue.tables()) {
      Expiry expiry = table.derivation().expiry();
      if (expiry != null && expiry.status() == Expiry.Status.ENABLING) {
        fill(table, expiry);
      } else if (expiry != null && expiry.status() == Expiry.Status.ENABLED) {
        fillSplit(table, expiry);
      }
    }
  }

  /// Backfills split children, which do not inherit their parent's expiry entries.
  private void fillSplit(Table table, Expiry expiry) throws InterruptedException {
    Partitioning partitioning = table.schema().partitioning();
    for (long group : partitioning.splits().isEmpty() ? List.<Long>of() : partitioning.groups()) {
      if (!filled.contains(group)
          && partitioning.origin(group) != null
          && isFilledHere(group, expiry)) {
        filled.add(group);
      }
    }
  }

  /// Backfills the group if it is led locally, and returns whether the backfill is complete.
  private boolean isFilledHere(long group, Expiry expiry) throws InterruptedException {
    for (StorageNode node : nodes) {
      StorageReplica replica = node.replica(group);
      if (replica != null
          && replica.serves()
          && expiry.attribute().equals(replica.schema().expiryAttribute())) {
        return isFilled(replica, expiry.attribute());
      }
    }
    return false;
  }

  private void fill(Table table, Expiry expiry) throws InterruptedException {
    boolean isFilled = true;
    for (long group : table.schema().partitioning().groups()) {
      for (StorageNode node : nodes) {
        StorageReplica replica = node.replica(group);
        if (replica != null
            && replica.serves()
            && expiry.attribute().equals(replica.schema().expiryAttribute())) {
          isFilled &= isFilled(replica, expiry.attribute());
        }
      }
    }
    // Only the leader of the first partition updates the catalogue.
    if (isFilled
        && router.isLedHere(table.schema().partitioning().group(0))
        && isFilledEverywhere(table)) {
      enabled(table);
    }
  }

  /// Whether every partition has the TTL attribute in its schema and has finished its backfill.
  private boolean isFilledEverywhere(Table table) {
    for (long group : table.schema().partitioning().groups()) {
      boolean isFilled =
          router.describe(group) instanceof DescriptionOutcome.Described(_, long known, var fills)
              && known >= table.derivation().generation()
              && !fills;
      if (!isFilled) {
        return false;
      }
    }
    return true;
  }

  /// Backfills for as long as this replica leads.
  ///
  /// @return whether the backfill is complete
  private boolean isFilled(StorageReplica replica, String attribute) throws InterruptedException {
    try {
      while (!routine.isClosed() && replica.serves()) {
        Request.FillExpiry step =
            ExpiryFilling.next(replica.store(), replica.partition(), attribute, STEP);
        if (step == null) {
          return true;
        }
        CompletableFuture<WriteOutcome> outcome = new CompletableFuture<>();
        replica.change(step, ExpiryOptions.deadline(environment.clock()), outcome::complete);
        if (!(outcome.join() instanceof WriteOutcome.Applied)) {
          return false;
        }
        if (step.next().length > 0) {
          environment.tasks().pause(ExpiryOptions.rest(STEP, options.fillsPerSecondMax()));
        }
      }
    } catch (IOException e) {
      LOGGER.log(
          System.Logger.Level.WARNING,
          "items of group " + replica.group() + " cannot be read: " + e.getMessage());
    }
    return false;
  }

  /// Marks TTL as ENABLED unless the generation has changed. If TTL was disabled and re-enabled in
  /// the meantime, the items must be scanned again.
  private void enabled(Table table) {
    try {
      catalogue.change(
          table.name(),
          now ->
              now.id() == table.id()
                      && now.derivation().generation() == table.derivation().generation()
                  ? now.withDerivation(derivation -> derivation.expiryEnabled())
                  : now);
    } catch (ApiException e) {
      // The system partition has no leader, or the table was deleted. Retry on the next poll.
      LOGGER.log(
          System.Logger.Level.DEBUG,
          "cannot mark TTL as enabled on table " + table.name() + ": " + e.getMessage());
    }
  }
}
