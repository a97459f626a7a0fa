package dev.evenkeel.expiry;

import dev.evenkeel.catalogue.Catalogue;
import dev.evenkeel.codec.BinaryItem;
import dev.evenkeel.codec.StoredKeys;
import dev.evenkeel.environment.Environment;
import dev.evenkeel.message.ItemWrite;
import dev.evenkeel.message.Page;
import dev.evenkeel.message.PageRead;
import dev.evenkeel.message.WriteOutcome;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.Expiry;
import dev.evenkeel.model.Limits;
import dev.evenkeel.model.Table;
import dev.evenkeel.partition.ItemExpiry;
import dev.evenkeel.router.RequestRouter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Deletes all that has expired of one table, at once, on whichever node its partition leads: for
/// those who cannot wait for the [ExpirySweeper], tests above all.
///
/// It reads the whole table, so that it needs nothing of the leader but what any node may ask.
public final class TableSweep {
  private static final long MICROS_PER_SECOND = 1_000_000L;
  private static final int UNDER_WAY_MAX = 100;
  private static final Duration BUSY_PAUSE = Duration.ofMillis(50);

  private final Catalogue catalogue;
  private final RequestRouter router;
  private final Environment environment;

  public TableSweep(Catalogue catalogue, RequestRouter router, Environment environment) {
    this.catalogue = catalogue;
    this.router = router;
    this.environment = environment;
  }

  /// Deletes what has expired by now. Blocks.
  ///
  /// @param name of the table
  /// @return how many items this has deleted; others that had expired as well may have been deleted
  ///   by the [ExpirySweeper] before
  /// @throws ApiException where there is no such table, nothing of it expires, or its partition
  ///   cannot be read or written
  public long run(String name) {
    Table table = catalogue.named(name);
    Expiry expiry = table.derivation().expiry();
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

  /// As fast as the partitions let a client read.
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
        throw ApiException.internal("the node is about to stop");
      }
    }
  }

  private long delete(Table table, String attribute, List<BinaryItem> items, long now) {
    long deleted = 0;
    List<CompletableFuture<WriteOutcome>> underWay = new ArrayList<>();
    for (BinaryItem item : items) {
      if (ItemExpiry.isDue(item, attribute, now)) {
        CompletableFuture<WriteOutcome> outcome = new CompletableFuture<>();
        router.write(ExpirySweeper.deletion(table.schema(), item, now), outcome::complete);
        underWay.add(outcome);
      }
      if (underWay.size() == UNDER_WAY_MAX) {
        deleted += deleted(table, underWay);
        underWay.clear();
      }
    }
    return deleted + deleted(table, underWay);
  }

  private static long deleted(Table table, List<CompletableFuture<WriteOutcome>> underWay) {
    return underWay.stream().filter(outcome -> isDeleted(table, outcome.join())).count();
  }

  private static boolean isDeleted(Table table, WriteOutcome outcome) {
    return switch (outcome) {
      case WriteOutcome.Applied _ -> true;
      // Renewed, or deleted, meanwhile; or a transaction has it.
      case WriteOutcome.ConditionFailed _, WriteOutcome.Conflict _ -> false;
      default ->
          throw ApiException.internal(
              "what has expired in table " + table.name() + " cannot be deleted now");
    };
  }
}
