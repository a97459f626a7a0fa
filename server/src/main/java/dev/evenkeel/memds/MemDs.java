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

/// One MemDS server. Leaders tell it their routes; what it has missed it finds by comparing its map
/// with those of the others, one after the other, and where two contradict each other it asks the
/// group's own nodes. A server that begins is filled in the same way.
public final class MemDs implements AutoCloseable {
  /// Two servers compare their maps so often.
  public static final Duration COMPARED_EVERY = Duration.ofSeconds(10);

  private static final Duration ANSWER_WITHIN = Duration.ofSeconds(1);

  /// Whoever describes a group waits no longer for its route.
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

  /// Which server is next.
  private int turn;

  private volatile Spread spread = Spread.NONE;

  /// @param others the identities of the other servers
  /// @param led the route of a group that this node leads; null for others
  /// @param isServer whether others tell it what they lead
  public MemDs(
      Environment environment,
      Messenger<NodeMessage> messenger,
      Telemetry telemetry,
      Supplier<List<Long>> others,
      LongFunction<@Nullable Route> led,
      BooleanSupplier isServer) {
    this.messenger = messenger;
    this.probes = telemetry.probes();
    this.answered = telemetry.counter("memds.answers", "Questions of other nodes where a key is.");
    telemetry.gauge("memds.routes", "Partitions in the map that this node keeps.", map::size);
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

  /// Takes over what another server has and this one lacks; blocks.
  public void refresh() {
    List<Long> servers = others.get();
    if (!servers.isEmpty()) {
      takeOver(servers.get(Math.floorMod(turn++, servers.size())), EVERYTHING);
    }
  }

  /// How the groups are spread, as another server said last; asks anew.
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

  /// What has changed in the catalogue behind a slot, as that server finds out; null where it does
  /// not say. Blocks.
  public TogetherOutcome.@Nullable News news(long server, long since) {
    return switch (ask(server, new NodeMessage.CatalogueAt(since))) {
      case NodeMessage.Answer(TogetherOutcome.News news) -> news;
      case NodeMessage.CatalogueAt(long position) when position == since ->
          new TogetherOutcome.News(since, true, List.of(), List.of());
      case null, default -> null;
    };
  }

  /// Asks a server for the routes of groups.
  ///
  /// @param done told those that are otherwise than the questions say; nothing where it does not
  ///   answer soon
  public void locate(long server, List<Question> questions, Consumer<List<Route>> done) {
    messenger.call(
        server,
        new NodeMessage.Where(questions),
        LOCATED_WITHIN,
        outcome ->
            done.accept(
                message(outcome) instanceof NodeMessage.Routes(var routes) ? routes : List.of()));
  }

  /// What this one has and that one lacks, that one finds itself.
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
      // Mostly news that is on its way. Only the leader can tell it from an error.
      Route claimed = claimed(own, theirs);
      if (claimed == null) {
        map.learn(theirs);
      } else if (!claimed.equals(own) && map.correct(own, claimed)) {
        probes.hit("memds.route-corrected");
      }
    }
  }

  /// What the leader of the group says, or null where none is found.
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

  /// @return null where no answer comes
  private @Nullable NodeMessage ask(long node, NodeMessage request) {
    CompletableFuture<@Nullable NodeMessage> answer = new CompletableFuture<>();
    messenger.call(node, request, ANSWER_WITHIN, outcome -> answer.complete(message(outcome)));
    return answer.join();
  }

  private static @Nullable NodeMessage message(CallOutcome<NodeMessage> outcome) {
    return outcome instanceof CallOutcome.Answered<NodeMessage>(var message) ? message : null;
  }

  /// What is otherwise than those know it who ask.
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
