package dev.evenkeel.storagenode;

import dev.evenkeel.memds.MemDs;
import dev.evenkeel.memds.TableNames;
import dev.evenkeel.message.NodeMessage;
import dev.evenkeel.message.Question;
import dev.evenkeel.message.Route;
import dev.evenkeel.message.Spread;
import dev.evenkeel.message.TogetherOutcome;
import dev.evenkeel.replica.NodeParts;
import dev.evenkeel.replica.StorageReplica;
import dev.evenkeel.routing.RouteMap;
import dev.evenkeel.telemetry.Telemetry;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/// Locates the region's partitions. A MemDS server keeps the whole partition map, and other nodes
/// query one. Thread-safe.
public final class Whereabouts implements AutoCloseable {
  /// The maximum number of queries per message.
  private static final int QUESTIONS_MAX = 1_000;

  private final NodeParts node;
  private final ReplicaRegister replicas;
  private final RouteMap routes;
  private final Presence presence;
  private final Announcements announcements;
  private final MemDs memds;
  private final TableNames names = new TableNames();
  private volatile LongSupplier catalogue = () -> -1;

  Whereabouts(
      NodeParts node,
      Telemetry telemetry,
      ReplicaRegister replicas,
      RouteMap routes,
      Presence presence) {
    this.node = node;
    this.replicas = replicas;
    this.routes = routes;
    this.presence = presence;
    this.announcements = new Announcements(node, replicas, routes, presence);
    this.memds =
        new MemDs(
            node.environment(),
            node.messenger(),
            telemetry,
            announcements::keepers,
            this::led,
            this::keepsMap);
  }

  private @Nullable Route led(long group) {
    StorageReplica replica = replicas.get(group);
    return replica != null && replica.serves() ? replica.route() : null;
  }

  private boolean keepsMap() {
    return routes.directory() != null;
  }

  void start() {
    memds.start();
  }

  @Override
  public void close() {
    memds.close();
  }

  Announcements announcements() {
    return announcements;
  }

  /// Makes this node a MemDS server.
  ///
  /// @return whether it was not one already
  public boolean keepMap() {
    boolean begins = !keepsMap();
    if (begins) {
      routes.keep(memds.map());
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
  public Spread spread() {
    return keepsMap() ? memds.map().spread() : memds.spread();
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
          servers.getFirst(),
          List.of(question(group)),
          found -> {
            found.forEach(routes::learn);
            done.run();
          });
    }
  }

  /// Refreshes the cached routes of the groups asynchronously. Does nothing on a MemDS server.
  void renew(List<Long> groups) {
    List<Long> servers = keepsMap() ? List.of() : servers();
    if (!servers.isEmpty()) {
      groups.stream()
          .map(this::question)
          .gather(Gatherers.windowFixed(QUESTIONS_MAX))
          .forEach(
              some -> memds.locate(servers.getFirst(), some, news -> news.forEach(routes::learn)));
    }
  }

  private Question question(long group) {
    @Nullable Route known = routes.peek(group);
    return new Question(group, new byte[0], known == null ? 0 : known.stamp());
  }

  /// Returns the peers that serve routes, preferring those in this node's zone. Nodes with packet
  /// loss are excluded unless there are no others.
  public List<Long> servers() {
    List<Long> keepers = announcements.keepers();
    List<Long> reliable = keepers.stream().filter(peer -> !presence.about(peer).lossy()).toList();
    List<Long> all = reliable.isEmpty() ? keepers : reliable;
    String zone = node.watch().about().zone();
    List<Long> near =
        all.stream().filter(peer -> presence.about(peer).zone().equals(zone)).toList();
    return near.isEmpty() ? all : near;
  }

  /// Sets the source of the catalogue position that this node reports to peers.
  ///
  /// @param newest blocks until the position is known
  public void tellCatalogue(LongSupplier newest) {
    catalogue = newest;
  }

  /// Returns the catalogue changes after a slot, including all changes made before this call.
  /// Blocks.
  ///
  /// @param since 0 if the caller has no state yet
  /// @param source reads from the system partition; used by MemDS servers, and by other nodes when
  ///     MemDS cannot provide the changes
  public TogetherOutcome.News news(long since, LongFunction<TogetherOutcome.News> source) {
    List<Long> servers = keepsMap() || since == 0 ? List.of() : servers();
    TogetherOutcome.@Nullable News news =
        servers.isEmpty() ? null : memds.news(servers.getFirst(), since);
    if (news == null) {
      news = source.apply(since);
    }
    names.learn(since, news);
    return news;
  }

  /// Responds only once this node has caught up, so that a table that is ACTIVE anywhere is found
  /// everywhere.
  private NodeMessage tellNews(long since) {
    long position = catalogue.getAsLong();
    TogetherOutcome.@Nullable News news = since == 0 || position < 0 ? null : names.since(since);
    return news == null ? new NodeMessage.CatalogueAt(position) : new NodeMessage.Answer(news);
  }

  MemDs memds() {
    return memds;
  }

  /// Responds to a peer's routing or catalogue request. May block.
  NodeMessage answer(NodeMessage question) {
    return switch (question) {
      case NodeMessage.Claims(var group) -> {
        @Nullable Route route = led(group);
        yield new NodeMessage.Routes(route == null ? List.of() : List.of(route));
      }
      case NodeMessage.Compare(var prefix, var hash) -> memds.map().compare(prefix, hash);
      case NodeMessage.HowSpread() -> new NodeMessage.Spreads(memds.map().spread());
      case NodeMessage.CatalogueAt(long since) -> tellNews(since);
      default -> throw new IllegalArgumentException("unexpected routing request: " + question);
    };
  }
}
