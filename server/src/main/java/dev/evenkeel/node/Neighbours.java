package dev.evenkeel.node;

import dev.evenkeel.cli.RegionMember;
import dev.evenkeel.environment.Routine;
import dev.evenkeel.message.NodeMessage;
import dev.evenkeel.message.Roster;
import dev.evenkeel.routing.Zones;
import dev.evenkeel.rpc.NetworkMessenger;
import dev.evenkeel.rpc.NodeIdentity;
import dev.evenkeel.runtime.RealEnvironment;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Discovers the region's other nodes and keeps a connection to each. Stops this node if the
/// region's node list rejects it.
final class Neighbours implements AutoCloseable {
  private static final System.Logger LOGGER = System.getLogger(Neighbours.class.getName());
  private static final Duration LOOK = Duration.ofSeconds(3);

  /// Delay between attempts to contact a node of the region.
  private static final Duration KNOCK = Duration.ofMillis(500);

  private final RegionMember member;
  private final Zones zones;
  private final RealEnvironment environment;
  private final NetworkMessenger<NodeMessage> messenger;
  private final Consumer<String> stop;
  private final Routine noting;

  /// The nodes to which a connection is maintained.
  private final Set<Integer> wanted = ConcurrentHashMap.newKeySet();

  private volatile boolean ready;

  /// Creates the discovery service.
  ///
  /// @param file persists the latest known node list
  /// @param stop called with the reason if this node must not run
  Neighbours(
      RegionMember member,
      Zones zones,
      RosterFile file,
      RealEnvironment environment,
      NetworkMessenger<NodeMessage> messenger,
      Consumer<String> stop) {
    this.member = member;
    this.zones = zones;
    this.environment = environment;
    this.messenger = messenger;
    this.stop = stop;
    this.noting = Routine.onCall(environment.tasks(), "nodes-file", () -> file.write(zones.said()));
  }

  /// Starts connecting to peers. If this node is joining a cluster, blocks until it has found the
  /// cluster.
  void start() throws IOException {
    noting.start();
    zones.onChange(this::heard);
    heard();
    if (!member.joins().isEmpty()) {
      join();
    }
    environment.tasks().after(LOOK, () -> sayWhatIsMissing(""));
  }

  @Override
  public void close() {
    noting.close();
  }

  /// Signals that the region has responded, which ends the startup progress messages.
  void ready() {
    ready = true;
  }

  /// Handles a change of the region's nodes or their addresses. May run on the network thread, so
  /// the file is written by a separate task.
  private void heard() {
    Roster said = zones.said();
    @Nullable String objection = objection(said);
    if (objection != null) {
      stop.accept(objection);
      return;
    }
    connect();
    noting.wake();
    messenger.connected().forEach(peer -> messenger.send(peer, new NodeMessage.Nodes(said)));
  }

  /// Returns why the region's node list forbids this node to run, or null if it may run.
  private @Nullable String objection(Roster said) {
    int number = member.number();
    if (said.gone().contains(number)) {
      return "node "
          + number
          + " was removed from the cluster: restart it with a new number and an empty directory";
    }
    Roster.@Nullable Place known = member.joins().isEmpty() ? null : said.place(number);
    String zone = member.self().zone();
    return known == null || known.zone().equals(zone)
        ? null
        : "node " + number + " is registered in zone " + known.zone() + " but was started in zone " + zone + ": its replicas count for the registered zone. Correct --zone, or join with a new" + " number and an empty directory";
  }

  /// Connects to every other known node and disconnects from removed nodes.
  private void connect() {
    Set<Integer> others = new TreeSet<>(zones.places().keySet());
    others.remove(member.number());
    for (int other : others) {
      if (wanted.add(other)) {
        messenger.connect(other);
      }
    }
    for (int former : zones.said().gone()) {
      if (wanted.remove(former)) {
        messenger.forget(former);
      }
    }
  }

  /// Contacts the join addresses in turn until a node returns the region's node list. Returns
  /// immediately if the list is known from a previous run. Blocks.
  private void join() throws IOException {
    try {
      for (int door = 0; wanted.isEmpty(); door++) {
        if (messenger.connected().isEmpty()) {
          messenger.knock(NodeIdentity.NODES_MAX + door % member.joins().size());
        }
        environment.tasks().pause(KNOCK);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("stopped before joining the cluster", e);
    }
  }

  /// Logs what startup is waiting for whenever that changes, until the region responds.
  private void sayWhatIsMissing(String said) {
    if (ready) {
      return;
    }
    String missing =
        messenger.absences().stream()
            .map(each ->
                "node "
                    + each.node()
                    + " at "
                    + address(each.node())
                    + " ("
                    + each.why().kind()
                    + ": "
                    + each.why().sentence()
                    + ")")
            .collect(Collectors.joining(", "));
    String sentence =
        missing.isEmpty()
            ? "waiting for the system partition to have a leader"
            : "waiting for the region: not connected to " + missing;
    if (!sentence.equals(said)) {
      LOGGER.log(System.Logger.Level.INFO, sentence);
    }
    environment.tasks().after(LOOK, () -> sayWhatIsMissing(sentence));
  }

  private String address(int number) {
    Roster.@Nullable Place place = zones.place(number);
    return place == null ? "an unknown address" : place.address();
  }
}
