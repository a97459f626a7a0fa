package dev.evenkeel.cluster.routing;

import dev.evenkeel.cluster.message.Roster;
import dev.evenkeel.engine.rpc.NodeIdentity;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// This process's view of each node's availability zone and address. The startup configuration
/// takes precedence over the roster published by the cluster, so a copy of a cluster that is
/// configured with its own addresses never contacts the original. Thread-safe.
public final class Zones {
  private final Roster configured;
  private final String home;
  private final boolean mayGrow;
  private final ReentrantLock writeLock = new ReentrantLock();

  /// Written only while holding `writeLock`.
  private volatile Known known;

  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

  /// @param published the latest roster published by the cluster
  /// @param places node locations from the startup configuration, or else from the published roster
  private record Known(
      Roster published,
      SortedMap<Integer, Roster.Location> places,
      SortedMap<Integer, String> zones) {
    static Known of(Roster configured, Roster published) {
      SortedMap<Integer, Roster.Location> places = new TreeMap<>(published.nodes());
      places.putAll(configured.nodes());
      places.keySet().removeAll(published.removed());
      SortedMap<Integer, String> zones = new TreeMap<>();
      places.forEach((node, place) -> zones.put(node, place.zone()));
      return new Known(
          published,
          Collections.unmodifiableSortedMap(places),
          Collections.unmodifiableSortedMap(zones));
    }
  }

  private Zones(Roster configured, String home, boolean mayGrow) {
    this.configured = configured;
    this.home = home;
    this.mayGrow = mayGrow;
    this.known = Known.of(configured, Roster.NONE);
  }

  /// Creates a fixed set of nodes, for a single-process cluster or one that no node can join.
  ///
  /// @param zones the zone of each node, by node number
  public Zones(Map<Integer, String> zones) {
    this(new Roster(0, places(zones)), "", false);
  }

  /// Returns the zones of a multi-node cluster that other nodes may join.
  ///
  /// @param configured the roster that this process was started with
  public static Zones of(Roster configured) {
    return of(configured, "");
  }

  /// Returns the zones of a multi-node cluster, as seen by a process in zone `home`.
  public static Zones of(Roster configured, String home) {
    return new Zones(configured, home, true);
  }

  private static SortedMap<Integer, Roster.Location> places(Map<Integer, String> zones) {
    SortedMap<Integer, Roster.Location> places = new TreeMap<>();
    zones.forEach((node, zone) -> places.put(node, new Roster.Location(zone, "", 0)));
    return places;
  }

  /// Returns the zone of each node, by node number.
  public SortedMap<Integer, String> zones() {
    return known.zones;
  }

  /// Returns the zone of the node with the given identity, or an empty string if it is unknown.
  public String of(long identity) {
    return zones().getOrDefault(NodeIdentity.node(identity), "");
  }

  /// Returns the locations of all known nodes.
  public SortedMap<Integer, Roster.Location> places() {
    return known.places;
  }

  /// Whether the node is being drained of its replicas.
  public boolean isLeaving(long identity) {
    return known.published.leaving().contains(NodeIdentity.node(identity));
  }

  /// Returns the address at which a node listens for peers.
  public Roster.@Nullable Location place(int node) {
    return known.places.get(node);
  }

  /// Returns the latest roster published by the cluster, or [Roster#NONE] if none has been
  /// received.
  public Roster published() {
    return known.published;
  }

  /// Returns the roster that this process was started with.
  public Roster configured() {
    return configured;
  }

  /// Returns this process's zone. It is empty if the process hosts nodes in several zones or has no
  /// zone configured.
  public String home() {
    return home;
  }

  /// Whether other processes may be part of the cluster, now or later.
  public boolean mayGrow() {
    return mayGrow;
  }

  /// Records a roster published by the cluster, unless it is no newer than the current one.
  public void learn(Roster published) {
    writeLock.lock();
    try {
      if (published.version() <= known.published.version()) {
        return;
      }
      known = Known.of(configured, published);
    } finally {
      writeLock.unlock();
    }
    listeners.forEach(Runnable::run);
  }

  /// Registers a listener that runs whenever a newer roster is received. It must not block.
  public void onChange(Runnable listener) {
    listeners.add(listener);
  }
}
