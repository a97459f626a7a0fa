package dev.evenkeel.memds;

import dev.evenkeel.environment.Environment;
import dev.evenkeel.environment.Routine;
import dev.evenkeel.message.MapPart;
import dev.evenkeel.message.NodeMessage;
import dev.evenkeel.message.Question;
import dev.evenkeel.message.Route;
import dev.evenkeel.message.Spread;
import dev.evenkeel.message.TogetherOutcome;
import dev.evenkeel.paxos.Member;
import dev.evenkeel.rpc.CallOutcome;
import dev.evenkeel.rpc.Messenger;
import dev.evenkeel.telemetry.Counter;
import dev.evenkeel.telemetry.Probes;
import dev.evenkeel.telemetry.Telemetry;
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
public final class MemDs implements AutoCloseable {
  /// Interval between map comparisons with another server.
  public static final Duration COMPARED_EVERY = Duration.ofSeconds(10);

  private static final Duration ANSWER_WITHIN = Duration.ofSeconds(1);

  /// Timeout for route lookups made in order to describe a group.
  private static final Duration LOCATED_WITHIN = Duration.ofMillis(100);

  private static final byte[] EVERYTHING = {};

  private final PartitionMap map = new PartitionMap();
  private final Messenger<NodeMessage> messenger;
  private final Supplier<List<Long>> others;
  private final LongFunction<@Nullable Route> led;
  private final BooleanSupplier isServer;
  private final Probes probes;
  private final Counter answered;
  private final Routine routine;

  /// Round-robin counter that selects the next server to compare with.
  private int turn;

  private volatile Spread spread = Spread.NONE;

  /// @param others the identities of the other servers
  /// @param led returns the route of a group if this node leads it, otherwise null
  /// @param isServer whether leaders publish their routes to this node
  public MemDs(
      Environment environment,
      Messenger<NodeMessage> messenger,
      Telemetry telemetry,
      Supplier<List<Long>> others,
      LongFunction<@Nullable Route> led,
      BooleanSupplier isServer) {
    this.messenger = messenger;
    this.probes = telemetry.probes();
    this.answered = telemetry.counter("memds.answers", "Route lookups served for other nodes.");
    telemetry.gauge("memds.routes", "Partitions in this node's partition map.", map::size);
    this.others = others;
    this.led = led;
    this.isServer = isServer;
    this.routine = new Routine(environment.tasks(), "memds", COMPARED_EVERY, this::compare);
  }

  public PartitionMap map() {
    return map;
  }

  public void start() {
    routine.start();
  }

  @Override
  public void close() {
    routine.close();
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
      takeOver(servers.get(Math.floorMod(turn++, servers.size())), EVERYTHING);
    }
  }

  /// Returns the replica distribution last reported by another server, and requests an update in
  /// the background.
  public Spread spread() {
    List<Long> servers = others.get();
    if (!servers.isEmpty()) {
      messenger.call(
          servers.getFirst(),
          new NodeMessage.HowSpread(),
          ANSWER_WITHIN,
          outcome -> {
            if (message(outcome) instanceof NodeMessage.Spreads(var now)) {
              spread = now;
            }
          });
    }
    return spread;
  }

  /// Fetches the catalogue changes after slot `since` from a server. Returns null if the server
  /// does not provide them. Blocks.
  public TogetherOutcome.@Nullable News news(long server, long since) {
    return switch (ask(server, new NodeMessage.CatalogueAt(since))) {
      case NodeMessage.Answer(TogetherOutcome.News news) -> news;
      case NodeMessage.CatalogueAt(long position) when position == since ->
          new TogetherOutcome.News(since, true, List.of(), List.of());
      case null, default -> null;
    };
  }

  /// Requests the routes of groups from a server.
  ///
  /// @param done receives the routes that differ from those in the queries, or an empty list if the
  ///     server does not respond in time
  public void locate(long server, List<Question> questions, Consumer<List<Route>> done) {
    messenger.call(
        server,
        new NodeMessage.Where(questions),
        LOCATED_WITHIN,
        outcome ->
            done.accept(
                message(outcome) instanceof NodeMessage.Routes(var routes) ? routes : List.of()));
  }

  /// Only pulls. The other server fetches the routes it is missing in its own comparison.
  private void takeOver(long server, byte[] prefix) {
    long own = map.tree().part(prefix).hash();
    if (routine.isClosed()
        || !(ask(server, new NodeMessage.Compare(prefix, own))
            instanceof NodeMessage.Compared(var parts, var routes))) {
      return;
    }
    for (MapPart part : parts) {
      if (map.tree().part(part.prefix()).hash() != part.hash()) {
        takeOver(server, part.prefix());
      }
    }
    routes.forEach(this::settle);
  }

  private void settle(Route theirs) {
    @Nullable Route own = map.find(theirs.group());
    if (own == null) {
      probes.hit("memds.route-missed");
      map.learn(theirs);
    } else if (!own.equals(theirs)) {
      // Usually an update is still in flight. Only the leader can distinguish that from an error.
      Route claimed = claimed(own, theirs);
      if (claimed == null) {
        map.learn(theirs);
      } else if (!claimed.equals(own) && map.correct(own, claimed)) {
        probes.hit("memds.route-corrected");
      }
    }
  }

  /// Returns the route according to the group's leader, or null if no leader is found.
  private @Nullable Route claimed(Route own, Route theirs) {
    Set<Long> nodes = new LinkedHashSet<>();
    for (Route route : List.of(own, theirs)) {
      nodes.add(route.leader());
      route.configuration().members().stream().map(Member::node).forEach(nodes::add);
    }
    @Nullable Route here = led.apply(own.group());
    if (here != null) {
      return here;
    }
    for (long node : nodes) {
      if (ask(node, new NodeMessage.Claims(own.group())) instanceof NodeMessage.Routes(var routes)
          && !routes.isEmpty()) {
        return routes.getFirst();
      }
    }
    return null;
  }

  /// @return null if there is no response
  private @Nullable NodeMessage ask(long node, NodeMessage request) {
    CompletableFuture<@Nullable NodeMessage> answer = new CompletableFuture<>();
    messenger.call(node, request, ANSWER_WITHIN, outcome -> answer.complete(message(outcome)));
    return answer.join();
  }

  private static @Nullable NodeMessage message(CallOutcome<NodeMessage> outcome) {
    return outcome instanceof CallOutcome.Answered<NodeMessage>(var message) ? message : null;
  }

  /// Returns the routes that differ from what the requesting node has cached.
  public NodeMessage.Routes answer(List<Question> questions) {
    List<Route> news = new ArrayList<>();
    for (Question question : questions) {
      @Nullable Route route = map.answer(question.group(), question.key(), question.stamp());
      if (route != null) {
        news.add(route);
      }
    }
    answered.add(questions.size());
    return new NodeMessage.Routes(news);
  }
}
