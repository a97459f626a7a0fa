package dev.evenkeel.control.slow;

import dev.evenkeel.cluster.message.MessageHandler;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.SlowRequestMessage;
import dev.evenkeel.cluster.message.SlowRequestMessage.CauseCount;
import dev.evenkeel.cluster.message.SlowRequestMessage.Find;
import dev.evenkeel.cluster.message.SlowRequestMessage.Found;
import dev.evenkeel.cluster.message.SlowRequestMessage.Listed;
import dev.evenkeel.control.membership.RegionView;
import dev.evenkeel.engine.rpc.CallOutcome;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.replication.storagenode.LocalNodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// Gathers the slow and failed requests of all processes that respond. It needs no quorum.
public record SlowRequestCollector(RegionView region, RequestRecorder recorder, Tasks tasks)
    implements MessageHandler<SlowRequestMessage> {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  @Override
  public void onRequest(long from, SlowRequestMessage request, Consumer<NodeMessage> respond) {
    if (!(request instanceof Find query)) {
      throw unexpected(request);
    }
    tasks.fork("slow-requests", () -> respond.accept(gather(query)));
  }

  /// Routers are not connected to each other, so they delegate the query to a storage node. Blocks.
  Found collect(Find query) {
    LocalNodes nodes = region.localNodes();
    if (!query.regionWide() || isStorage(nodes.self())) {
      return gather(query);
    }
    return nodes.messenger().connected().stream()
        .filter(peer -> isStorage(peer) && canQuery(peer))
        .findFirst()
        .flatMap(peer -> ask(peer, query).join())
        .orElseGet(() -> gather(query));
  }

  private boolean isStorage(long node) {
    return !region.zones().of(node).isEmpty();
  }

  private boolean canQuery(long peer) {
    return region.localNodes().first().isReachable(peer);
  }

  private Found gather(Find query) {
    LocalNodes nodes = region.localNodes();
    List<Found> parts = new ArrayList<>(List.of(recorder.find(query)));
    SortedSet<Integer> missing = new TreeSet<>();
    if (query.regionWide() && nodes.size() == 1) {
      missing.addAll(region.zones().zones().keySet());
      missing.remove(NodeIdentity.node(nodes.self()));
      Map<Integer, CompletableFuture<Optional<Found>>> responses = new TreeMap<>();
      for (long peer : nodes.messenger().connected()) {
        missing.add(NodeIdentity.node(peer));
        if (canQuery(peer)) {
          responses.put(NodeIdentity.node(peer), ask(peer, query.withRegionWide(false)));
        }
      }
      responses.forEach((node, response) ->
          response
              .join()
              .ifPresent(found -> {
                parts.add(found);
                missing.remove(node);
              }));
    }
    return merge(parts, query.limit(), List.copyOf(missing));
  }

  private CompletableFuture<Optional<Found>> ask(long peer, Find query) {
    CompletableFuture<Optional<Found>> response = new CompletableFuture<>();
    region
        .localNodes()
        .messenger()
        .call(
            peer,
            query,
            TIMEOUT.multipliedBy(query.regionWide() ? 2 : 1),
            outcome ->
                response.complete(
                    outcome instanceof CallOutcome.Responded<NodeMessage>(Found found)
                        ? Optional.of(found)
                        : Optional.empty()));
    return response;
  }

  private static Found merge(List<Found> parts, int limit, List<Integer> missing) {
    Map<String, CauseCount> causes = new TreeMap<>();
    parts.stream()
        .flatMap(part -> part.causes().stream())
        .forEach(each -> causes.merge(each.cause() + " " + each.node(), each, CauseCount::plus));
    return new Found(
        parts.stream()
            .flatMap(part -> part.requests().stream())
            .sorted(Comparator.comparingLong(Listed::millis).reversed())
            .limit(limit)
            .toList(),
        causes.values().stream()
            .sorted(Comparator.comparingLong(CauseCount::requests).reversed())
            .toList(),
        missing,
        parts.stream().anyMatch(part -> part.sinceMillis() == 0)
            ? 0
            : parts.stream().mapToLong(Found::sinceMillis).max().orElseThrow());
  }
}
