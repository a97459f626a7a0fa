package dev.evenkeel.replication.storagenode;

import dev.evenkeel.cluster.message.KeyUsage;
import dev.evenkeel.cluster.message.MonitoringMessage;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.NodeReport;
import dev.evenkeel.engine.rpc.CallOutcome;
import dev.evenkeel.replication.replica.ReplicaContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;

/// Collects a table's most used keys across the region. Each process counts its own requests and is
/// queried only on demand. Processes that do not respond in time are omitted. Thread-safe.
public final class HotKeyCollector {
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(1);

  private final ReplicaContext node;
  private final FailureDetector failureDetector;

  private volatile LongFunction<List<KeyUsage>> localUsage = _ -> List.of();

  HotKeyCollector(ReplicaContext node, FailureDetector failureDetector) {
    this.node = node;
    this.failureDetector = failureDetector;
  }

  /// @param source returns this process's key usage for a table ID; must be fast
  public void setLocalUsage(LongFunction<List<KeyUsage>> source) {
    localUsage = source;
  }

  /// Returns the table's hot keys in the whole region; see [KeyUsage#top]. Routers are not
  /// connected to each other, so they delegate the query to a MemDS server. Blocks.
  public List<KeyUsage> collect(long table) {
    if (node.host().report().map() != NodeReport.MapRole.SERVER) {
      for (long peer : peers()) {
        if (failureDetector.report(peer).map() == NodeReport.MapRole.SERVER) {
          return query(peer, new MonitoringMessage.GetHotKeys(table, true)).join();
        }
      }
    }
    return collectFromPeers(table);
  }

  /// Responds to a peer's request for hot keys. Blocks.
  NodeMessage respond(MonitoringMessage.GetHotKeys request) {
    return new MonitoringMessage.HotKeys(
        request.regionWide()
            ? collectFromPeers(request.table())
            : localUsage.apply(request.table()));
  }

  private List<KeyUsage> collectFromPeers(long table) {
    List<CompletableFuture<List<KeyUsage>>> responses =
        peers().stream()
            .map(peer -> query(peer, new MonitoringMessage.GetHotKeys(table, false)))
            .toList();
    List<KeyUsage> all = new ArrayList<>(localUsage.apply(table));
    responses.forEach(response -> all.addAll(response.join()));
    return KeyUsage.top(all);
  }

  private List<Long> peers() {
    return node.messenger().connected().stream()
        .filter(peer -> failureDetector.report(peer).isReported())
        .toList();
  }

  private CompletableFuture<List<KeyUsage>> query(long peer, MonitoringMessage.GetHotKeys request) {
    CompletableFuture<List<KeyUsage>> response = new CompletableFuture<>();
    node.messenger()
        .call(
            peer,
            request,
            REQUEST_TIMEOUT.multipliedBy(request.regionWide() ? 2 : 1),
            outcome ->
                response.complete(
                    outcome
                            instanceof
                            CallOutcome.Responded<NodeMessage>(MonitoringMessage.HotKeys(var keys))
                        ? keys
                        : List.of()));
    return response;
  }
}
