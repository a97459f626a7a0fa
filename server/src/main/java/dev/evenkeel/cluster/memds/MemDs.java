package dev.evenkeel.cluster.memds;

import dev.evenkeel.cluster.message.MerkleRange;
import dev.evenkeel.cluster.message.MultiReadOutcome;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.ReplicaDistribution;
import dev.evenkeel.cluster.message.ReplicaMessage;
import dev.evenkeel.cluster.message.Route;
import dev.evenkeel.cluster.message.RouteQuery;
import dev.evenkeel.cluster.message.RoutingMessage;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.rpc.CallOutcome;
import dev.evenkeel.engine.rpc.Messenger;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.telemetry.Counter;
import dev.evenkeel.platform.telemetry.Probes;
import dev.evenkeel.platform.telemetry.Telemetry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A MemDS server. Leaders publish their routes to it. It recovers missed updates by comparing its
/// map with each of the other servers in turn, and resolves disagreements by querying the group's
/// own nodes. A newly started server fills its map the same way.
public final class MemDs {
  /// Interval between map comparisons with another server.
  public static final Duration COMPARE_INTERVAL = Duration.ofSeconds(10);

  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(1);

  /// Timeout for route lookups made in order to describe a group.
  private static final Duration LOCATE_TIMEOUT = Duration.ofMillis(100);

  private static final byte[] EVERYTHING = {};

  private final PartitionMap map = new PartitionMap();
  private final Messenger<NodeMessage> messenger;
  private final Supplier<List<Long>> others;
  private final LongFunction<@Nullable Route> ledRoute;
  private final BooleanSupplier isServer;
  private final Probes probes;
  private final Counter lookups;
  private final BackgroundTask task;

  /// Round-robin counter that selects the next server to compare with.
  private int nextServer;

  private volatile ReplicaDistribution distribution = ReplicaDistribution.NONE;

  /// @param others the identities of the other servers
  /// @param ledRoute returns the route of a group if this node leads it, otherwise null
  /// @param isServer whether leaders publish their routes to this node
  public MemDs(
      Environment environment,
      Messenger<NodeMessage> messenger,
      Telemetry telemetry,
      Supplier<List<Long>> others,
      LongFunction<@Nullable Route> ledRoute,
      BooleanSupplier isServer) {
    this.messenger = messenger;
    this.probes = telemetry.probes();
    this.lookups = telemetry.counter("memds.answers", "Route lookups served for other nodes.");
    telemetry.gauge("memds.routes", "Partitions in this node's partition map.", map::size);
    this.others = others;
    this.ledRoute = ledRoute;
    this.isServer = isServer;
    this.task = BackgroundTask.every("memds", COMPARE_INTERVAL, this::compare);
  }

  public PartitionMap map() {
    return map;
  }

  public BackgroundTask task() {
    return task;
  }

  private void compare() {
    if (isServer.getAsBoolean()) {
      refresh();
    }
  }

  /// Fetches the routes that the next server has and this one is missing. Blocks.
  public void refresh() {
    List<Long> servers = others.get();
    if (!servers.isEmpty()) {
      pullFrom(servers.get(Math.floorMod(nextServer++, servers.size())), EVERYTHING);
    }
  }

  /// Returns the replica distribution last reported by another server, and requests an update in
  /// the background.
  public ReplicaDistribution distribution() {
    List<Long> servers = others.get();
    if (!servers.isEmpty()) {
      messenger.call(
          servers.getFirst(),
          new RoutingMessage.GetDistribution(),
          RESPONSE_TIMEOUT,
          outcome -> {
            if (message(outcome) instanceof RoutingMessage.Distribution(var now)) {
              distribution = now;
            }
          });
    }
    return distribution;
  }

  /// Fetches the catalogue changes after slot `since` from a server. Returns null if the server
  /// does not provide them. Blocks.
  public MultiReadOutcome.@Nullable Updates catalogueChanges(long server, long since) {
    return switch (call(server, new RoutingMessage.CatalogueAt(since))) {
      case ReplicaMessage.ReplicaResponse(MultiReadOutcome.Updates news, _) -> news;
      case RoutingMessage.CatalogueAt(long position) when position == since ->
          new MultiReadOutcome.Updates(since, true, List.of(), List.of());
      case null, default -> null;
    };
  }

  /// Requests the routes of groups from a server.
  ///
  /// @param done receives the routes that differ from those in the queries, or an empty list if the
  ///   server does not respond in time
  public void locate(
      Duration roundTrip, long server, List<RouteQuery> queries, Consumer<List<Route>> done) {
    messenger.call(
        server,
        new RoutingMessage.GetRoutes(queries),
        LOCATE_TIMEOUT.plus(roundTrip),
        outcome ->
            done.accept(
                message(outcome) instanceof RoutingMessage.Routes(var routes)
                    ? routes
                    : List.of()));
  }

  /// Only pulls. The other server fetches the routes it is missing in its own comparison.
  private void pullFrom(long server, byte[] prefix) {
    long own = map.tree().part(prefix).hash();
    if (task.isStopped()
        || !(call(server, new RoutingMessage.Compare(prefix, own))
            instanceof RoutingMessage.Compared(var parts, var routes))) {
      return;
    }
    for (MerkleRange part : parts) {
      if (map.tree().part(part.prefix()).hash() != part.hash()) {
        pullFrom(server, part.prefix());
      }
    }
    routes.forEach(this::reconcile);
  }

  private void reconcile(Route theirs) {
    @Nullable Route own = map.find(theirs.group());
    if (own == null) {
      probes.hit("memds.route-missed");
      map.learn(theirs);
    } else if (!own.equals(theirs)) {
      // Usually an update is still in flight. Only the leader can distinguish that from an error.
      Route confirmed = routeFromLeader(own, theirs);
      if (confirmed == null) {
        map.learn(theirs);
      } else if (!confirmed.equals(own) && map.correct(own, confirmed)) {
        probes.hit("memds.route-corrected");
      }
    }
  }

  /// Returns the route according to the group's leader, or null if no leader is found.
  private @Nullable Route routeFromLeader(Route own, Route theirs) {
    Set<Long> nodes = new LinkedHashSet<>();
    for (Route route : List.of(own, theirs)) {
      nodes.add(route.leader());
      route.configuration().members().stream().map(Member::node).forEach(nodes::add);
    }
    @Nullable Route local = ledRoute.apply(own.group());
    if (local != null) {
      return local;
    }
    for (long node : nodes) {
      if (call(node, new RoutingMessage.ConfirmLeader(own.group()))
              instanceof RoutingMessage.Routes(var routes)
          && !routes.isEmpty()) {
        return routes.getFirst();
      }
    }
    return null;
  }

  /// @return null if there is no response
  private @Nullable NodeMessage call(long node, NodeMessage request) {
    CompletableFuture<@Nullable NodeMessage> response = new CompletableFuture<>();
    messenger.call(node, request, RESPONSE_TIMEOUT, outcome -> response.complete(message(outcome)));
    return response.join();
  }

  private static @Nullable NodeMessage message(CallOutcome<NodeMessage> outcome) {
    return outcome instanceof CallOutcome.Responded<NodeMessage>(var message) ? message : null;
  }

  /// Returns the routes that differ from what the requesting node has cached.
  public RoutingMessage.Routes lookUp(List<RouteQuery> queries) {
    List<Route> changed = new ArrayList<>();
    for (RouteQuery query : queries) {
      @Nullable Route route = map.lookUp(query.group(), query.key(), query.stamp());
      if (route != null) {
        changed.add(route);
      }
    }
    lookups.add(queries.size());
    return new RoutingMessage.Routes(changed);
  }
}
