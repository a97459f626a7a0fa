package dev.evenkeel.cluster.router;

import dev.evenkeel.cluster.message.NotLeader;
import dev.evenkeel.cluster.message.ReadFailed;
import dev.evenkeel.cluster.message.ReadOutcome;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.SearchOutcome;
import dev.evenkeel.cluster.message.VectorSearch;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.telemetry.CallTimer;
import dev.evenkeel.platform.telemetry.RequestTrace;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Sends a vector search to every partition of its range at once, and merges their results.
/// Thread-safe.
///
/// A replica whose graph is missing or behind works on it and declines, so the search goes to the
/// replicas in other processes. It scans only if all of them decline. The first searches of an
/// index therefore prepare all its replicas for a failover, and a node that has restarted slows no
/// search down.
public final class VectorRouter {
  private final Environment environment;
  private final ReplicaLocator replicas;
  private final RouteLookups lookups;
  private final RequestRouter router;

  /// Separate from that of other reads, whose latency is much lower.
  private final HedgedReads hedgedReads;

  VectorRouter(
      Environment environment,
      ReplicaLocator replicas,
      RouteLookups lookups,
      RequestRouter router) {
    this.router = router;
    this.environment = environment;
    this.replicas = replicas;
    this.lookups = lookups;
    this.hedgedReads = new HedgedReads(environment, replicas.zoneRoundTrip());
  }

  /// Blocks, so call it from a virtual thread.
  ///
  /// @param reserve receives the total size of the entries to keep, on any thread; throws an
  ///   ApiException if there is no memory for them
  /// @throws ApiException if any partition cannot be searched
  public SearchOutcome.Found search(Partitioning index, VectorSearch search, LongConsumer reserve) {
    long deadline = environment.clock().monotonicNanos() + Request.DEADLINE.toNanos();
    SearchMerge merge = new SearchMerge(search, reserve);
    search(PartitionKeys.overlapping(index, search.range()), search, deadline, merge);
    return merge.finish(key -> {
      if (environment.clock().monotonicNanos() - deadline >= 0) {
        throw SearchMerge.error(new ReadFailed("reading the results took too long"));
      }
      CompletableFuture<ReadOutcome> entry = new CompletableFuture<>();
      router.read(
          new Request.Read(router.group(index, key.array()), key.array(), false), entry::complete);
      return entry;
    });
  }

  private void search(
      List<Partition> partitions, VectorSearch search, long deadline, SearchMerge merge) {
    List<PartitionSearch> parts =
        partitions.stream()
            .filter(partition -> PartitionKeys.intersects(search.range(), partition))
            .map(each -> new PartitionSearch(each.group(), search.within(each), deadline, merge))
            .toList();
    parts.forEach(PartitionSearch::start);
    for (PartitionSearch part : parts) {
      @Nullable SearchOutcome failure = part.failure.join();
      if (failure instanceof NotLeader(_, var children) && !children.isEmpty()) {
        search(children, part.search, deadline, merge);
      } else if (failure != null) {
        throw SearchMerge.error(failure);
      }
    }
  }

  /// The search of one partition.
  private final class PartitionSearch {
    private static final int REPLICAS = 3;

    private final long group;
    private final VectorSearch search;
    private final long deadline;
    private final SearchMerge merge;
    private final CompletableFuture<@Nullable SearchOutcome> failure = new CompletableFuture<>();

    PartitionSearch(long group, VectorSearch search, long deadline, SearchMerge merge) {
      this.merge = merge;
      this.group = group;
      this.search = search;
      this.deadline = deadline;
    }

    void start() {
      lookups.lookUp(group, RouteLookups.NO_KEY);
      CallTimer timer = RequestTrace.startCall();
      if (lookups.isMissing(group) && replicas.children(group).isEmpty()) {
        lookups.await(group, () -> ask(0, timer));
      } else {
        ask(0, timer);
      }
    }

    /// @param candidate the position of the replica among the nearest ones
    private void ask(int candidate, CallTimer timer) {
      List<Long> nodes = replicas.nodes(group, false);
      // Replicas in one process would only hold the same vectors twice.
      boolean isAlone = nodes.size() < 2 || (isLocal(nodes.get(0)) && isLocal(nodes.get(1)));
      if (isAlone || candidate >= Math.min(REPLICAS, nodes.size())) {
        call(true, timer).start(this::complete);
        return;
      }
      RetryingCall<SearchOutcome> call = call(false, timer).startingAt(candidate);
      hedgedReads.<SearchOutcome>read(
          (isSecond, done) -> (isSecond ? call.hedge() : call).start(done),
          outcome -> {
            if (outcome instanceof SearchOutcome.NotLoaded) {
              ask(candidate + 1, CallTimer.NONE);
            } else {
              complete(outcome);
            }
          });
    }

    private void complete(SearchOutcome outcome) {
      failure.complete(merge.add(group, outcome));
    }

    private boolean isLocal(long node) {
      return replicas.local(node, group) != null;
    }

    private RetryingCall<SearchOutcome> call(boolean mayScan, CallTimer timer) {
      return new RetryingCall<>(
          environment,
          replicas,
          new Request.SearchVectors(group, search, mayScan),
          SearchOutcome.class,
          deadline,
          timer);
    }
  }
}
