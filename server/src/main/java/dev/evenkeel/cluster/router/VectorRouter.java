package dev.evenkeel.cluster.router;

import dev.evenkeel.cluster.message.NotLeader;
import dev.evenkeel.cluster.message.ReadFailed;
import dev.evenkeel.cluster.message.ReadRejected;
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
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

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

  /// Separate from that of other reads, whose latency is much lower.
  private final HedgedReads hedgedReads;

  VectorRouter(Environment environment, ReplicaLocator replicas, RouteLookups lookups) {
    this.environment = environment;
    this.replicas = replicas;
    this.lookups = lookups;
    this.hedgedReads = new HedgedReads(environment);
  }

  /// Blocks, so call it from a virtual thread.
  ///
  /// @throws ApiException if any partition cannot be searched
  public SearchOutcome.Found search(Partitioning index, VectorSearch search) {
    long deadline = environment.clock().monotonicNanos() + Request.DEADLINE.toNanos();
    return search(PartitionKeys.overlapping(index, search.range()), search, deadline);
  }

  private SearchOutcome.Found search(
      List<Partition> partitions, VectorSearch search, long deadline) {
    List<PartitionSearch> parts =
        partitions.stream()
            .filter(partition -> PartitionKeys.intersects(search.range(), partition))
            .map(each -> new PartitionSearch(each.group(), search.within(each), deadline))
            .toList();
    parts.forEach(PartitionSearch::start);
    SearchOutcome.Found all = new SearchOutcome.Found(List.of(), 0);
    for (PartitionSearch part : parts) {
      SearchOutcome.Found found =
          switch (part.result.join()) {
            case SearchOutcome.Found own -> own;
            case NotLeader(_, var children) when !children.isEmpty() ->
                search(children, part.search, deadline);
            case NotLeader _, SearchOutcome.NotLoaded _ ->
                throw ApiException.internal(RetryingCall.NO_REPLICA_RESPONDS);
            case ReadRejected(var error) -> throw error;
            case ReadFailed(var reason) ->
                throw ApiException.internal("the index cannot be searched: " + reason);
          };
      List<SearchOutcome.Match> both = new ArrayList<>(all.matches());
      both.addAll(found.matches());
      all = SearchOutcome.Found.of(both, search.count(), all.compared() + found.compared());
    }
    return all;
  }

  /// The search of one partition.
  private final class PartitionSearch {
    private static final int REPLICAS = 3;

    private final long group;
    private final VectorSearch search;
    private final long deadline;
    private final CompletableFuture<SearchOutcome> result = new CompletableFuture<>();

    PartitionSearch(long group, VectorSearch search, long deadline) {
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
        call(true, timer).start(result::complete);
        return;
      }
      RetryingCall<SearchOutcome> call = call(false, timer).startingAt(candidate);
      hedgedReads.<SearchOutcome>read(
          (isSecond, done) -> (isSecond ? call.hedge() : call).start(done),
          outcome -> {
            if (outcome instanceof SearchOutcome.NotLoaded) {
              ask(candidate + 1, CallTimer.NONE);
            } else {
              result.complete(outcome);
            }
          });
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
