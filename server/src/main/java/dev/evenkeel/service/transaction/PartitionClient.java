package dev.evenkeel.service.transaction;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.MultiReadOutcome;
import dev.evenkeel.cluster.message.ReadFailed;
import dev.evenkeel.cluster.message.ReadOutcome;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.TransactionId;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.TableSchema;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// Sends requests to partitions and waits for their responses. Methods block unless noted
/// otherwise.
final class PartitionClient {
  private final RequestRouter router;

  PartitionClient(RequestRouter router) {
    this.router = router;
  }

  /// Returns the group that holds the written item, according to the cached routes.
  long group(ItemWrite write) {
    return router.group(write);
  }

  /// Returns the group that holds the item, according to the cached routes.
  long group(ItemKey key) {
    return router.group(key.table().partitioning(), key.storedKey());
  }

  WriteOutcome change(Request.Change change) {
    return await(begin(change), WriteOutcome.Unknown::new);
  }

  /// Sends a change without blocking, and returns what waits for its outcome.
  Supplier<WriteOutcome> start(Request.Change change) {
    CompletableFuture<WriteOutcome> outcome = begin(change);
    return () -> await(outcome, WriteOutcome.Unknown::new);
  }

  /// Sends a change to several groups in parallel and returns their outcomes in the given order.
  SequencedMap<Long, WriteOutcome> changes(List<Long> groups, LongFunction<Request.Change> each) {
    return changes(groups, each, UnaryOperator.identity());
  }

  /// @param onArrival may replace an outcome, on any thread
  SequencedMap<Long, WriteOutcome> changes(
      List<Long> groups, LongFunction<Request.Change> each, UnaryOperator<WriteOutcome> onArrival) {
    List<CompletableFuture<WriteOutcome>> outcomes = new ArrayList<>();
    groups.forEach(group -> outcomes.add(begin(each.apply(group)).thenApply(onArrival)));
    SequencedMap<Long, WriteOutcome> all = new LinkedHashMap<>();
    for (int i = 0; i < outcomes.size(); i++) {
      all.put(groups.get(i), await(outcomes.get(i), WriteOutcome.Unknown::new));
    }
    return all;
  }

  /// Removes commit markers from their groups, in parallel. Failures are left to recovery.
  void removeMarkers(Map<Long, List<TransactionId>> byGroup) {
    List<CompletableFuture<WriteOutcome>> outcomes = new ArrayList<>();
    byGroup.forEach((group, ids) -> {
      // A message between nodes holds a limited number of IDs.
      for (int from = 0; from < ids.size(); from += Limits.TRANSACTION_ACTIONS_MAX) {
        int to = Math.min(ids.size(), from + Limits.TRANSACTION_ACTIONS_MAX);
        outcomes.add(begin(new Request.RemoveMarkers(group, ids.subList(from, to))));
      }
    });
    outcomes.forEach(outcome -> await(outcome, WriteOutcome.Unknown::new));
  }

  /// Sends several reads in parallel and returns their outcomes in the given order.
  List<MultiReadOutcome> readAll(List<? extends Request.MultiRead> requests, ReturnedItems items) {
    List<CompletableFuture<MultiReadOutcome>> outcomes = new ArrayList<>();
    for (Request.MultiRead request : requests) {
      CompletableFuture<MultiReadOutcome> outcome = new CompletableFuture<>();
      router.read(request, arrived -> outcome.complete(items.ofRead(arrived)));
      outcomes.add(outcome);
    }
    List<MultiReadOutcome> all = new ArrayList<>();
    outcomes.forEach(outcome -> all.add(await(outcome, ReadFailed::new)));
    return all;
  }

  /// Performs a strongly consistent read.
  ReadOutcome read(TableSchema table, AttributeValue partition) {
    CompletableFuture<ReadOutcome> outcome = new CompletableFuture<>();
    router.read(table, partition, null, true, outcome::complete);
    return await(outcome, ReadFailed::new);
  }

  private CompletableFuture<WriteOutcome> begin(Request.Change change) {
    CompletableFuture<WriteOutcome> outcome = new CompletableFuture<>();
    router.change(change, outcome::complete);
    return outcome;
  }

  /// Waits for the outcome. The wait is interruptible so that it cannot delay shutdown.
  private static <O> O await(CompletableFuture<O> outcome, Function<String, O> unknown) {
    try {
      return outcome.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return unknown.apply("the node is shutting down");
    } catch (ExecutionException e) {
      throw new IllegalStateException("this future should never complete exceptionally", e);
    }
  }
}
