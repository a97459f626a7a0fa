package dev.evenkeel.cluster.router;

import dev.evenkeel.cluster.message.Outcome;
import dev.evenkeel.cluster.message.Ranking;
import dev.evenkeel.cluster.message.ReadFailed;
import dev.evenkeel.cluster.message.ReadOutcome;
import dev.evenkeel.cluster.message.ReadRejected;
import dev.evenkeel.cluster.message.SearchOutcome;
import dev.evenkeel.cluster.message.VectorSearch;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Merges the results of a search's partitions as they arrive, so that only the nearest stay in
/// memory. Thread-safe.
final class SearchMerge {
  private static final int PARALLEL_READS = 8;

  private final VectorSearch search;
  private final LongConsumer reserve;
  private final ReentrantLock lock = new ReentrantLock();

  // Guarded by `lock` until all partitions have responded.
  private final Ranking ranking;
  private long compared;

  /// @param reserve see [VectorRouter#search]
  SearchMerge(VectorSearch search, LongConsumer reserve) {
    this.search = search;
    this.reserve = reserve;
    this.ranking = new Ranking(search.count());
  }

  /// Takes the matches of an outcome. Returns null, or else the failure.
  @Nullable SearchOutcome add(long group, SearchOutcome outcome) {
    return switch (outcome) {
      case SearchOutcome.Found found -> add(group, found, List.of());
      case SearchOutcome.Partial(var found, var deferred) -> add(group, found, deferred);
      default -> outcome;
    };
  }

  private @Nullable SearchOutcome add(
      long group, SearchOutcome.Found found, List<SearchOutcome.Deferred> deferred) {
    lock.lock();
    try {
      ranking.from(group);
      found.matches().forEach(ranking::add);
      deferred.forEach(ranking::add);
      compared += found.compared();
      reserve.accept(ranking.entryBytes());
      return null;
    } catch (ApiException shortage) {
      ranking.clear();
      return new ReadRejected(shortage);
    } finally {
      lock.unlock();
    }
  }

  /// Reads the deferred entries, and returns the result. An entry that has changed meanwhile gets
  /// its new score, or is omitted if it no longer qualifies. Blocks.
  SearchOutcome.Found finish(Function<Bytes, CompletableFuture<ReadOutcome>> reader) {
    List<SearchOutcome.Deferred> deferred = ranking.deferred();
    long bytes =
        ranking.entryBytes() + deferred.stream().mapToLong(SearchOutcome.Deferred::bytes).sum();
    SearchOutcome.Found.checkSize(bytes);
    reserve.accept(bytes);
    List<SearchOutcome.Match> matches = new ArrayList<>(ranking.matches());
    for (int from = 0; from < deferred.size(); from += PARALLEL_READS) {
      List<CompletableFuture<ReadOutcome>> reads =
          deferred.stream()
              .skip(from)
              .limit(PARALLEL_READS)
              .map(each -> reader.apply(each.key()))
              .toList();
      reads.forEach(read -> matches.addAll(match(read.join())));
    }
    return SearchOutcome.Found.of(matches, search.count(), compared);
  }

  private List<SearchOutcome.Match> match(ReadOutcome outcome) {
    if (outcome instanceof ReadOutcome.Item(var entry)) {
      return entry != null && search.passes(entry) ? List.of(search.match(entry)) : List.of();
    }
    throw error(outcome);
  }

  static ApiException error(Outcome failure) {
    return switch (failure) {
      case ReadRejected(var error) -> error;
      case ReadFailed(var reason) ->
          ApiException.internal("the index cannot be searched: " + reason);
      default -> ApiException.internal(RetryingCall.NO_REPLICA_RESPONDS);
    };
  }
}
