package dev.evenkeel.simulation;

import dev.evenkeel.platform.environment.Network;
import dev.evenkeel.simulation.NetworkObserver.Fate;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The network between simulated nodes. A node's address is its number.
///
/// ```java
/// network.wire(1, 2).cut(true);                     // blocks 1 to 2, but not 2 to 1
/// network.isolate(3);                               // both directions, from all other nodes
/// network.cutZone("a", true);                       // isolates a zone
/// network.everyWire(w -> w.unreliable(.05, .05, .1));
/// network.slow(2, 50_000_000);                      // up to 50 ms extra in both directions
/// network.heal();
/// ```
public final class SimulatedNetwork {
  private static final long CONNECT_NANOS_MAX = 2_000_000_000;
  private static final String NO_ZONE = "";

  private final Simulator simulator;

  /// The hosts by node number.
  private final Map<Integer, Host> hosts = new TreeMap<>();

  private final Map<String, Wire> wires = new LinkedHashMap<>();
  private final List<Consumer<Wire>> onNewWire = new ArrayList<>();
  private final List<SimulatedConnection> connections = new ArrayList<>();
  private long zoneDistanceNanos;
  private Predicate<ByteBuffer> duplicable = frame -> true;
  private NetworkObserver observer = (from, to, fate, frame) -> {};

  /// The network state of one machine.
  private static final class Host {
    private String zone = NO_ZONE;
    private boolean powered;
    private long slowNanosMax;
    private @Nullable Incarnation incarnation;
    private Network.@Nullable Acceptor acceptor;
  }

  public SimulatedNetwork(Simulator simulator) {
    this.simulator = simulator;
  }

  /// Sets the observer of all frames.
  public void observe(NetworkObserver newObserver) {
    observer = newObserver;
  }

  /// Restricts which frames may be duplicated; by default, any may. A duplicated request would be
  /// executed twice, and senders rely on the connection to prevent that.
  public void duplicable(Predicate<ByteBuffer> newDuplicable) {
    duplicable = newDuplicable;
  }

  boolean mayDuplicate(ByteBuffer frame) {
    return duplicable.test(frame);
  }

  /// Returns the one-way link from one node to another.
  public Wire wire(int from, int to) {
    String name = from + ">" + to;
    @Nullable Wire known = wires.get(name);
    if (known != null) {
      return known;
    }
    Wire wire = new Wire(simulator, name);
    wires.put(name, wire);
    onNewWire.forEach(setting -> setting.accept(wire));
    return wire;
  }

  /// Applies a setting to all current and future wires, until [#heal].
  public void everyWire(Consumer<Wire> setting) {
    onNewWire.add(setting);
    wires.values().forEach(setting);
  }

  /// Adds a one-way delay between zones, which [#heal] keeps.
  void separateZones(long nanos) {
    zoneDistanceNanos = nanos;
  }

  /// Assigns a node to a zone.
  public void place(int node, String zone) {
    host(node).zone = zone;
  }

  /// Cuts a node off from all others, in both directions.
  public void isolate(int node) {
    for (int other : hosts.keySet()) {
      if (other != node) {
        wire(node, other).cut(true);
        wire(other, node).cut(true);
      }
    }
  }

  /// Cuts a zone off from the other zones in both directions, or reconnects it.
  public void cutZone(String zone, boolean cut) {
    for (Map.Entry<Integer, Host> inside : hosts.entrySet()) {
      for (Map.Entry<Integer, Host> outside : hosts.entrySet()) {
        boolean between =
            inside.getValue().zone.equals(zone) && !outside.getValue().zone.equals(zone);
        if (between) {
          wire(inside.getKey(), outside.getKey()).cut(cut);
          wire(outside.getKey(), inside.getKey()).cut(cut);
        }
      }
    }
  }

  /// Adds a random delay of up to `nanosMax` to all traffic to and from the node.
  public void slow(int node, long nanosMax) {
    host(node).slowNanosMax = nanosMax;
  }

  /// Breaks every connection between two nodes. Frames in transit are lost.
  public void breakConnections(int one, int two) {
    for (SimulatedConnection end : List.copyOf(connections)) {
      if ((end.from() == one && end.to() == two) || (end.from() == two && end.to() == one)) {
        end.reset("connection reset");
      }
    }
  }

  /// Returns the open connections from one node to another, oldest first.
  public List<? extends SingleConnection> connections(int from, int to) {
    return connections.stream()
        .filter(end -> end.from() == from && end.to() == to && !end.isDead())
        .toList();
  }

  /// One direction of one connection, for faults that spare the others.
  public interface SingleConnection {
    /// Holds back the frames until the connection times out.
    void block();

    /// Breaks the connection at this end.
    void reset(String reason);
  }

  /// Ends all faults.
  public void heal() {
    onNewWire.clear();
    wires.values().forEach(Wire::heal);
    hosts.values().forEach(host -> host.slowNanosMax = 0);
  }

  /// Powers on a node's machine and returns the network interface for its new incarnation.
  Network attach(int node, Incarnation incarnation) {
    Host host = host(node);
    host.powered = true;
    host.incarnation = incarnation;
    host.acceptor = null;
    return new Port(node, incarnation);
  }

  /// Simulates a process crash, after which the operating system resets its connections.
  void died(int node) {
    Host host = host(node);
    @Nullable Incarnation incarnation = host.incarnation;
    host.incarnation = null;
    host.acceptor = null;
    for (SimulatedConnection end : List.copyOf(connections)) {
      if (end.incarnation().equals(incarnation)) {
        connections.remove(end);
      } else if (end.to() == node && !end.isDead() && isPassable(node, end.from())) {
        long delay = delay(node, end.from(), 0);
        end.incarnation().after(delay, "reset", () -> end.reset("connection reset by peer"));
      }
    }
  }

  /// Simulates a power loss. Peers are not notified.
  void off(int node) {
    Host host = host(node);
    @Nullable Incarnation incarnation = host.incarnation;
    connections.removeIf(end -> end.incarnation().equals(incarnation));
    host.powered = false;
    host.incarnation = null;
    host.acceptor = null;
  }

  boolean isPassable(int from, int to) {
    return host(to).powered && !wire(from, to).isCut();
  }

  long delay(int from, int to, int bytes) {
    long slow = Math.max(host(from).slowNanosMax, host(to).slowNanosMax);
    Wire wire = wire(from, to);
    long distance = host(from).zone.equals(host(to).zone) ? 0 : zoneDistanceNanos;
    return distance
        + wire.delay(bytes)
        + (slow == 0 ? 0 : wire.nextInt((int) Math.min(slow, 1 << 30)));
  }

  void observe(int from, int to, Fate fate, ByteBuffer frame) {
    if (fate != Fate.DELIVERED) {
      trace(fate.name(), from, to);
    }
    observer.frame(from, to, fate, frame);
  }

  void trace(String what, int from, int to) {
    simulator.trace("network", what, (long) from << 32 | to);
  }

  private Host host(int node) {
    return hosts.computeIfAbsent(node, number -> new Host());
  }

  /// The network interface of one incarnation of a node.
  private final class Port implements Network {
    private final int node;
    private final Incarnation incarnation;

    Port(int node, Incarnation incarnation) {
      this.node = node;
      this.incarnation = incarnation;
    }

    /// Differs between nodes, so that links get different numbers of lanes.
    @Override
    public int threads() {
      return node % 2 == 0 ? 1 : 4;
    }

    @Override
    public Listening listen(Acceptor acceptor) throws IOException {
      Host host = host(node);
      if (host.acceptor != null) {
        throw new IOException("the address is in use");
      }
      host.acceptor = acceptor;
      return () -> {
        if (acceptor.equals(host.acceptor)) {
          host.acceptor = null;
        }
      };
    }

    @Override
    public void connect(int to, ConnectionListener listener) {
      long arrives = delay(node, to, 0);
      incarnation.after(arrives, "connect " + node + ">" + to, () -> arrive(to, listener));
    }

    private void arrive(int to, ConnectionListener listener) {
      if (!isPassable(node, to) || !isPassable(to, node)) {
        fail(CONNECT_NANOS_MAX, "connection timed out", listener);
        return;
      }
      Host host = host(to);
      if (host.acceptor == null || host.incarnation == null) {
        fail(delay(to, node, 0), "connection refused", listener);
        return;
      }
      join(to, host.incarnation, host.acceptor, listener);
    }

    private void fail(long delayNanos, String reason, ConnectionListener listener) {
      incarnation.after(delayNanos, reason, () -> listener.closed(new IOException(reason)));
    }

    private void join(int to, Incarnation remote, Acceptor acceptor, ConnectionListener listener) {
      connections.removeIf(SimulatedConnection::isDead);
      SimulatedConnection near =
          new SimulatedConnection(SimulatedNetwork.this, incarnation, node, to);
      SimulatedConnection far = new SimulatedConnection(SimulatedNetwork.this, remote, to, node);
      connections.add(near);
      connections.add(far);
      long back = delay(to, node, 0);
      trace("connected", node, to);
      remote.after(
          0,
          "accept " + node + ">" + to,
          () -> {
            ConnectionListener accepted = acceptor.accepted();
            far.join(near, accepted, simulator.nowNanos());
            near.join(far, listener, simulator.nowNanos() + back);
            accepted.opened(far);
            incarnation.after(back, "connected " + node + ">" + to, () -> listener.opened(near));
          });
    }
  }
}
