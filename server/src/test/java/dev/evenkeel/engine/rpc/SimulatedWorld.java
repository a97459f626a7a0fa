package dev.evenkeel.engine.rpc;

import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.simulation.SimulatedNetwork;
import dev.evenkeel.simulation.SimulatedNode;
import dev.evenkeel.simulation.Simulator;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/// Runs nodes 1 to 3 on one thread in virtual time.
final class SimulatedWorld implements MessengerWorld {
  private static final int NODES = 3;
  private static final long WAIT_NANOS_MAX = 120_000_000_000L;

  final Simulator simulator;
  final SimulatedNetwork network;
  final Telemetry telemetry = new Telemetry();
  private final Map<Integer, SimulatedNode<Environment>> nodes = new TreeMap<>();

  SimulatedWorld(long seed) {
    simulator = new Simulator(seed);
    network = new SimulatedNetwork(simulator);
  }

  /// Starts or restarts the node and creates a messenger with its new start count.
  @Override
  public NetworkMessenger<Note> messenger(long identity, RpcLimits limits) {
    int number = NodeIdentity.node(identity);
    SimulatedNode<Environment> node = node(number);
    if (node.isUp()) {
      node.kill();
    }
    Environment environment = start(node);
    Hello hello = Hellos.of("here", identity, node.incarnations(), simulator.nowNanos() + number);
    return messenger(environment, limits, hello);
  }

  NetworkMessenger<Note> messenger(Environment environment, RpcLimits limits, Hello hello) {
    return new NetworkMessenger<>(
        environment,
        telemetry,
        new Note.Codec(),
        limits,
        hello.sender(),
        Hellos.affiliation(hello));
  }

  SimulatedNode<Environment> node(int number) {
    return nodes.computeIfAbsent(
        number,
        key ->
            new SimulatedNode<>(
                simulator, network, key, "node-" + key, (environment, store) -> environment));
  }

  /// Starts the node's machine and returns its environment.
  Environment start(SimulatedNode<Environment> node) {
    node.start();
    await(() -> node.service() != null);
    Environment environment = node.service();
    if (environment == null) {
      throw new AssertionError("down");
    }
    return environment;
  }

  @Override
  public void started(Messenger<Note> messenger) {
    connect(messenger, NODES);
  }

  /// Connects the messenger to nodes 1 to `nodes`.
  static void connect(Messenger<Note> messenger, int nodes) {
    for (int node = 1; node <= nodes; node++) {
      if (node != NodeIdentity.node(messenger.self())) {
        ((NetworkMessenger<Note>) messenger).connect(node);
      }
    }
  }

  @Override
  public void await(BooleanSupplier condition) {
    simulator.await(condition, WAIT_NANOS_MAX);
  }

  /// Advances virtual time.
  void advance(long nanos) {
    long deadline = simulator.nowNanos() + nanos;
    await(() -> simulator.nowNanos() >= deadline);
  }

  long count(String event) {
    return telemetry.probes().count(event);
  }

  @Override
  public void close() {}
}
