package dev.evenkeel.replication.storagenode;

import dev.evenkeel.cluster.memds.MemDs;
import dev.evenkeel.cluster.memds.TableNames;
import dev.evenkeel.cluster.message.MessageHandler;
import dev.evenkeel.cluster.message.MultiReadOutcome;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.ReplicaDistribution;
import dev.evenkeel.cluster.message.ReplicaMessage;
import dev.evenkeel.cluster.message.Route;
import dev.evenkeel.cluster.message.RouteQuery;
import dev.evenkeel.cluster.message.RoutingMessage;
import dev.evenkeel.cluster.routing.RouteMap;
import dev.evenkeel.data.model.RetentionLimits;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.replica.ReplicaContext;
import dev.evenkeel.replication.replica.StorageReplica;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/// Locates the region's partitions. A MemDS server keeps the whole partition map, and other nodes
/// query one. Thread-safe.
public final class RouteService implements MessageHandler<RoutingMessage> {
  /// The maximum number of queries per message.
  private static final int QUERIES_MAX = 1_000;

  private final ReplicaContext node;
  private final ReplicaRegistry replicas;
  private final RouteMap routes;
  private final FailureDetector failureDetector;
  private final RoutePublisher routePublisher;
  private final MemDs memds;
  private final TableNames names;
  private volatile LongSupplier catalogue = () -> -1;

  RouteService(
      ReplicaContext node,
      Telemetry telemetry,
      ReplicaRegistry replicas,
      RouteMap routes,
      FailureDetector failureDetector,
      RetentionLimits retention) {
    this.names = new TableNames(retention.counts().catalogueChanges());
    this.node = node;
    this.replicas = replicas;
    this.routes = routes;
    this.failureDetector = failureDetector;
    this.routePublisher = new RoutePublisher(node, replicas, routes, failureDetector);
    this.memds =
        new MemDs(
            node.environment(),
            node.messenger(),
            telemetry,
            routePublisher::mapServers,
            this::localRoute,
            this::keepsMap);
  }

  private @Nullable Route localRoute(long group) {
    StorageReplica replica = replicas.get(group);
    return replica != null && replica.serves() ? replica.route() : null;
  }

  private boolean keepsMap() {
    return routes.directory() != null;
  }

  BackgroundTask task() {
    return memds.task();
  }

  RoutePublisher routePublisher() {
    return routePublisher;
  }

  /// Makes this node a MemDS server.
  ///
  /// @return whether it was not one already
  public boolean keepMap() {
    boolean begins = !keepsMap();
    if (begins) {
      routes.useDirectory(memds.map());
    }
    return begins;
  }

  /// Returns all routes of the region. Blocks unless this node is a MemDS server.
  public List<Route> all() {
    if (!keepsMap()) {
      memds.refresh();
    }
    return memds.map().all();
  }

  /// Returns the distribution of groups over nodes. May be slightly stale unless this node is a
  /// MemDS server.
  public ReplicaDistribution distribution() {
    return keepsMap() ? memds.map().spread() : memds.distribution();
  }

  /// Looks up a group's route if it is not cached.
  ///
  /// @param done called once, on any thread, when the route is known or the lookup has failed
  public void locate(long group, Runnable done) {
    List<Long> servers = keepsMap() || routes.find(group) != null ? List.of() : servers();
    if (servers.isEmpty()) {
      done.run();
    } else {
      memds.locate(
          node.protocol().roundTrip(),
          servers.getFirst(),
          List.of(queryFor(group)),
          found -> {
            found.forEach(routes::learn);
            done.run();
          });
    }
  }

  /// Refreshes the cached routes of the groups asynchronously. Does nothing on a MemDS server.
  void refresh(List<Long> groups) {
    List<Long> servers = keepsMap() ? List.of() : servers();
    if (!servers.isEmpty()) {
      groups.stream()
          .map(this::queryFor)
          .gather(Gatherers.windowFixed(QUERIES_MAX))
          .forEach(queries ->
              memds.locate(
                  node.protocol().roundTrip(),
                  servers.getFirst(),
                  queries,
                  updates -> updates.forEach(routes::learn)));
    }
  }

  private RouteQuery queryFor(long group) {
    @Nullable Route known = routes.peek(group);
    return new RouteQuery(group, new byte[0], known == null ? 0 : known.stamp());
  }

  /// Returns the peers that serve routes, preferring those in this node's zone. Nodes with packet
  /// loss are excluded unless there are no others.
  public List<Long> servers() {
    List<Long> mapServers = routePublisher.mapServers();
    List<Long> reliable =
        mapServers.stream().filter(peer -> !failureDetector.report(peer).lossy()).toList();
    List<Long> all = reliable.isEmpty() ? mapServers : reliable;
    String zone = node.host().report().zone();
    List<Long> near =
        all.stream().filter(peer -> failureDetector.report(peer).zone().equals(zone)).toList();
    return near.isEmpty() ? all : near;
  }

  /// Sets the source of the catalogue position that this node reports to peers.
  ///
  /// @param position blocks until the position is known
  public void setCataloguePositionSource(LongSupplier position) {
    catalogue = position;
  }

  /// Returns the catalogue changes after a slot, including all changes made before this call.
  /// Blocks.
  ///
  /// @param since 0 if the caller has no state yet
  /// @param source reads from the system partition; used by MemDS servers, and by other nodes when
  ///   MemDS cannot provide the changes
  public MultiReadOutcome.Updates catalogueUpdates(
      long since, LongFunction<MultiReadOutcome.Updates> source) {
    List<Long> servers = keepsMap() || since == 0 ? List.of() : servers();
    MultiReadOutcome.@Nullable Updates updates =
        servers.isEmpty() ? null : memds.catalogueChanges(servers.getFirst(), since);
    if (updates == null) {
      updates = source.apply(since);
    }
    names.learn(since, updates);
    return updates;
  }

  /// Responds only once this node has caught up, so that a table that is ACTIVE anywhere is found
  /// everywhere.
  private NodeMessage respondWithUpdates(long since) {
    long position = catalogue.getAsLong();
    MultiReadOutcome.@Nullable Updates updates =
        since == 0 || position < 0 ? null : names.since(since);
    return updates == null
        ? new RoutingMessage.CatalogueAt(position)
        : new ReplicaMessage.ReplicaResponse(updates);
  }

  @Override
  public void onMessage(long from, RoutingMessage message) {
    if (!(message instanceof RoutingMessage.RouteUpdate(var route))) {
      throw unexpected(message);
    }
    routes.learn(route);
  }

  @Override
  public void onRequest(long from, RoutingMessage request, Consumer<NodeMessage> respond) {
    if (request instanceof RoutingMessage.GetRoutes(var queries)) {
      respond.accept(memds.lookUp(queries));
    } else {
      node.environment().tasks().fork("route-lookup", () -> respond.accept(respond(request)));
    }
  }

  /// Responds to a peer's routing or catalogue request. May block.
  private NodeMessage respond(RoutingMessage request) {
    return switch (request) {
      case RoutingMessage.ConfirmLeader(var group) -> {
        @Nullable Route route = localRoute(group);
        yield new RoutingMessage.Routes(route == null ? List.of() : List.of(route));
      }
      case RoutingMessage.Compare(var prefix, var hash) -> memds.map().compare(prefix, hash);
      case RoutingMessage.GetDistribution() ->
          new RoutingMessage.Distribution(memds.map().spread());
      case RoutingMessage.CatalogueAt(long since) -> respondWithUpdates(since);
      default -> throw unexpected(request);
    };
  }
}
