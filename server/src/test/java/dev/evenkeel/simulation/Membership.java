package dev.evenkeel.simulation;

import dev.evenkeel.cluster.message.GossipMessage;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.Roster;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.engine.rpc.NetworkMessenger;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/// A simulated process's view of the cluster's membership. It replaces the roster file and peer
/// discovery of a real process.
final class Membership {
  private final int number;
  private final String zone;
  private final Roster configured;
  private Roster saved = Roster.NONE;

  Membership(int number, String zone, Map<Integer, String> zones) {
    this.number = number;
    this.zone = zone;
    SortedMap<Integer, Roster.Location> places = new TreeMap<>();
    zones.forEach(
        (node, each) -> places.put(node, new Roster.Location(each, "node-" + node, 9000)));
    this.configured = new Roster(0, places);
  }

  Membership(Membership original) {
    this.number = original.number;
    this.zone = original.zone;
    this.configured = original.configured;
    this.saved = original.saved;
  }

  Roster saved() {
    return saved;
  }

  String zone() {
    return zone;
  }

  /// Returns the node list that the process starts with.
  Zones open() {
    Zones zones = Zones.of(configured, zone);
    zones.learn(saved);
    return zones;
  }

  /// Clears the saved node list, as when the disk is replaced.
  void forget() {
    saved = Roster.NONE;
  }

  /// Keeps a connection to every known node, and broadcasts the node list when it changes.
  ///
  /// @param seeds the nodes given by `--join`
  void connect(Zones zones, NetworkMessenger<NodeMessage> messenger, Collection<ZonedNode> seeds) {
    Set<Integer> wanted = new TreeSet<>(Set.of(number));
    seeds.stream()
        .filter(seed -> !seed.zone().isEmpty() && wanted.add(seed.number()))
        .forEach(seed -> messenger.connect(seed.number()));
    Runnable follow =
        () -> {
          saved = zones.published();
          zones.places().keySet().stream().filter(wanted::add).forEach(messenger::connect);
          saved.removed().stream().filter(wanted::remove).forEach(messenger::forget);
          if (!zone.isEmpty()) {
            messenger
                .connected()
                .forEach(peer -> messenger.send(peer, new GossipMessage.Nodes(saved)));
          }
        };
    zones.onChange(follow);
    follow.run();
  }
}
