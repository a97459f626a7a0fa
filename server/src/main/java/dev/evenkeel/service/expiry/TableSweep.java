package dev.evenkeel.service.expiry;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.Page;
import dev.evenkeel.cluster.message.PageRead;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Expiry;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.replication.partition.ItemExpiry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Deletes all expired items of one table immediately, wherever its partitions are led. Meant for
/// callers that cannot wait for the [ExpirySweeper], mainly tests.
///
/// Scans the whole table, so it needs only requests that any node can send to a leader.
public final class TableSweep {
  private static final long MICROS_PER_SECOND = 1_000_000L;
  private static final int IN_FLIGHT_MAX = 100;
  private static final Duration BUSY_PAUSE = Duration.ofMillis(50);

  private final Catalogue catalogue;
  private final RequestRouter router;
  private final Environment environment;

  public TableSweep(Catalogue catalogue, RequestRouter router, Environment environment) {
    this.catalogue = catalogue;
    this.router = router;
    this.environment = environment;
  }

  /// Deletes the items that have expired by now. Blocks.
  ///
  /// @param name the table name
  /// @return the number of items deleted by this call, excluding any that the [ExpirySweeper]
  ///   deleted first
  /// @throws ApiException if the table does not exist, has no TTL enabled, or cannot be read or
  ///   written
  public long run(String name) {
    Table table = catalogue.named(name);
    Expiry expiry = table.derivedState().expiry();
    if (expiry == null || expiry.status() == Expiry.Status.DISABLING) {
      throw ApiException.validation("time to live is not enabled on table " + table.name());
    }
    long now = Math.floorDiv(environment.clock().wallMicros(), MICROS_PER_SECOND);
    long deleted = 0;
    StoredKeys.Range range = StoredKeys.segment(table.id(), 0, 1);
    @Nullable BinaryItem last;
    do {
      Page page = page(table, range);
      deleted += delete(table, expiry.attribute(), page.items(), now);
      last = page.last();
      if (last != null) {
        ItemWrite at = ExpirySweeper.deletion(table.schema(), last, now);
        byte[] key = StoredKeys.item(table.id(), at.partition(), at.sort());
        range = new StoredKeys.Range(StoredKeys.successor(key), range.to());
      }
    } while (last != null);
    return deleted;
  }

  /// Reads one page, waiting and retrying while the partition throttles.
  private Page page(Table table, StoredKeys.Range range) {
    PageRead read =
        new PageRead(range, false, Integer.MAX_VALUE, Limits.PAGE_BYTES_MAX, null, null);
    while (true) {
      try {
        return router.page(table.schema().partitioning(), read, true);
      } catch (ApiException error) {
        if (!error.isBusyPartition()) {
          throw error;
        }
      }
      try {
        environment.tasks().pause(BUSY_PAUSE);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        throw ApiException.internal("the node is shutting down");
      }
    }
  }

  private long delete(Table table, String attribute, List<BinaryItem> items, long now) {
    long deleted = 0;
    List<CompletableFuture<WriteOutcome>> inFlight = new ArrayList<>();
    for (BinaryItem item : items) {
      if (ItemExpiry.isDue(item, attribute, now)) {
        CompletableFuture<WriteOutcome> outcome = new CompletableFuture<>();
        router.write(ExpirySweeper.deletion(table.schema(), item, now), outcome::complete);
        inFlight.add(outcome);
      }
      if (inFlight.size() == IN_FLIGHT_MAX) {
        deleted += countDeleted(table, inFlight);
        inFlight.clear();
      }
    }
    return deleted + countDeleted(table, inFlight);
  }

  private static long countDeleted(Table table, List<CompletableFuture<WriteOutcome>> inFlight) {
    return inFlight.stream().filter(outcome -> isDeleted(table, outcome.join())).count();
  }

  private static boolean isDeleted(Table table, WriteOutcome outcome) {
    return switch (outcome) {
      case WriteOutcome.Applied _ -> true;
      // The item was renewed or deleted in the meantime, or is locked by a transaction.
      case WriteOutcome.ConditionFailed _, WriteOutcome.Conflict _ -> false;
      default ->
          throw ApiException.internal(
              "expired items in table " + table.name() + " cannot be deleted right now");
    };
  }
}
