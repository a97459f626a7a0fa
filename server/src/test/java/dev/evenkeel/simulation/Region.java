package dev.evenkeel.simulation;

import static dev.evenkeel.simulation.control.Calls.MILLI;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.engine.wal.CorruptLogException;
import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.node.DatabaseBuilder;
import dev.evenkeel.node.wiring.Database;
import dev.evenkeel.platform.telemetry.Probes;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.storagenode.StorageOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/// A simulated single-node region: the whole database, client access to its operations, and hooks
/// for injecting faults.
///
/// A node that goes down is restarted after a short delay. A failure to start must be explained by
/// an injected fault.
public final class Region implements FaultTarget {
  private static final long ROUND_TRIP_NANOS_MAX = 400_000;
  private static final long DOWN_NANOS_MAX = 20 * MILLI;
  private static final StorageOptions STORAGE = new StorageOptions(Duration.ofMillis(50), 3);

  private final Simulator simulator;
  private final RandomGenerator random;
  private long faultDeadlineNanos = Long.MAX_VALUE;
  private final SimulatedNode<Database> node;
  private final Probes probes;
  private final Markers markers = new Markers(1);
  private final OpenCalls calls = new OpenCalls();
  private final Set<Request> inFlight = new LinkedHashSet<>();
  private final List<Consumer<SimulatedNode<Database>>> beforeStart = new ArrayList<>();
  private final List<Runnable> whenOpened = new ArrayList<>();
  private boolean healing;
  private boolean closing;
  private Damage damage = Damage.NONE;
  private boolean over;

  /// A request that is waiting for its response.
  private final class Request {
    private final String operation;
    private final Consumer<ClientResponse> reply;

    Request(String operation, Consumer<ClientResponse> reply) {
      this.operation = operation;
      this.reply = reply;
    }

    void respond(Response response) {
      if (!inFlight.remove(this)) {
        throw new AssertionError(operation + " was answered twice");
      }
      String body = new String(response.body(), 0, response.length(), UTF_8);
      ClientResponse.Kind kind =
          response.status() == 200 ? ClientResponse.Kind.OK : ClientResponse.Kind.ERROR;
      deliver(new ClientResponse(kind, response.error(), body));
    }

    void deliver(ClientResponse clientResponse) {
      simulator.after(
          random.nextLong(ROUND_TRIP_NANOS_MAX),
          operation + " " + clientResponse.kind(),
          () -> reply.accept(clientResponse));
    }
  }

  /// @param telemetry accumulates event counts across runs
  /// @param partitions the number of partitions of each table and index
  public Region(Simulator simulator, LogOptions log, Telemetry telemetry, int partitions) {
    this.simulator = simulator;
    this.random = simulator.stream("region");
    this.probes = telemetry.probes();
    ScrubFindsNothing.watch(simulator, telemetry.probes());
    NoUnexpectedExceptions.watch(simulator, telemetry);
    this.node =
        new SimulatedNode<>(
            simulator,
            "node",
            (environment, store) -> {
              try {
                return DatabaseBuilder.open(
                    environment,
                    store,
                    new DatabaseBuilder("local", () -> "localhost", telemetry, log, STORAGE)
                        .withPartitions(partitions)
                        .withScrub(ZonedRegion.SCRUB));
              } catch (ApiException e) {
                throw new IOException(e.getMessage(), e);
              }
            });
    node.disk().observe(bytes -> markers.synced(0, bytes));
    node.whenOpened(this::opened);
    node.whenStartFails(this::startFailed);
    node.whenDown(this::down);
  }

  @Override
  public Simulator simulator() {
    return simulator;
  }

  public SimulatedNode<Database> node() {
    return node;
  }

  @Override
  public Markers markers() {
    return markers;
  }

  @Override
  public void hit(String event) {
    probes.hit(event);
  }

  /// Starts the node for the first time.
  public void start() {
    startNode();
  }

  @Override
  public void call(String operation, String body, Consumer<ClientResponse> reply) {
    Consumer<ClientResponse> open = calls.begin(reply);
    Request request = new Request(operation, open);
    Database database = closing ? null : node.service();
    if (database == null) {
      simulator.after(MILLI, "nobody listens", () -> open.accept(ClientResponse.NEVER_SENT));
      return;
    }
    inFlight.add(request);
    node.run(
        random.nextLong(ROUND_TRIP_NANOS_MAX),
        operation,
        () -> database.dispatcher().dispatch(operation, body.getBytes(UTF_8), request::respond));
  }

  /// Whether the node accepts requests.
  public boolean serves() {
    return node.service() != null && !closing;
  }

  /// Returns the number of calls whose response has not yet reached the client.
  public int inFlight() {
    return calls.count();
  }

  @Override
  public SimulatedNode<Database> victim(RandomGenerator generator) {
    return node;
  }

  @Override
  public List<SimulatedNode<Database>> machines() {
    return List.of(node);
  }

  @Override
  public void injectRepeatedly(String name, long meanNanos, Runnable action) {
    simulator.after(
        random.nextLong(2 * meanNanos),
        name,
        () -> {
          if (!healing && simulator.nowNanos() < faultDeadlineNanos) {
            action.run();
            injectRepeatedly(name, meanNanos, action);
          }
        });
  }

  /// Stops injecting new faults at the given virtual time. Faults in progress run their course.
  public void injectFaultsUntil(long nanos) {
    faultDeadlineNanos = nanos;
  }

  /// Whether fault injection has ended.
  public boolean isHealing() {
    return healing;
  }

  /// Ends all faults. The node restarts if it is down.
  public void heal() {
    healing = true;
    node.disk().faults().heal();
    node.disk().faults().capacityBytes(Long.MAX_VALUE);
    node.store().heal();
    node.slow(false);
  }

  @Override
  public void beforeStart(Consumer<SimulatedNode<Database>> action) {
    beforeStart.add(action);
  }

  /// Registers an action to run whenever the node begins to serve.
  public void whenOpened(Runnable action) {
    whenOpened.add(action);
  }

  /// Runs the action whenever the node serves again, because a write that was not durable at the
  /// crash can no longer take effect.
  @Override
  public void whenSettled(Runnable action) {
    whenOpened(action);
  }

  @Override
  public void restartGracefully(SimulatedNode<Database> victim) {
    restartGracefully();
  }

  /// Restarts the node gracefully: stops accepting requests, waits for those in flight and closes
  /// the database.
  public void restartGracefully() {
    Database database = node.service();
    if (database == null || closing) {
      return;
    }
    closing = true;
    closeWhenIdle(database, node.incarnations());
  }

  private void closeWhenIdle(Database database, int incarnation) {
    if (incarnation != node.incarnations() || !node.isUp()) {
      return;
    }
    if (inFlight.isEmpty()) {
      node.fork("close", () -> close(database));
    } else {
      simulator.after(MILLI, "wait for requests", () -> closeWhenIdle(database, incarnation));
    }
  }

  private void close(Database database) {
    try {
      database.close();
      hit("simulation.closed-in-order");
    } catch (IOException e) {
      simulator.trace("node", "close failed", 0);
    }
    simulator.after(0, "exit", node::kill);
  }

  /// The location of corruption injected into the log at rest.
  public enum Damage {
    NONE,
    /// Before the last batch. The next start must fail.
    OLD,
    /// In the last batch, where it may look like an incomplete write.
    LAST
  }

  /// Records that the log was corrupted. The run ends once the node has either started or failed to
  /// start.
  public void damaged(Damage where) {
    damage = where;
  }

  /// Whether the run is over because the node has either started on a corrupted log or rejected it.
  public boolean isOver() {
    return over;
  }

  private void startNode() {
    if (!healing) {
      beforeStart.forEach(action -> action.accept(node));
    }
    node.start();
  }

  private void opened() {
    if (damage == Damage.OLD) {
      throw new AssertionError("the node started with a damaged log");
    }
    over = damage == Damage.LAST;
    if (over) {
      return;
    }
    whenOpened.forEach(Runnable::run);
  }

  private void startFailed(IOException reason) {
    if (reason instanceof CorruptLogException && damage != Damage.NONE) {
      over = true;
      hit("simulation.damaged-log-refused");
      return;
    }
    if (reason instanceof CorruptLogException || !node.hadStorageFailure()) {
      throw new AssertionError("the node refuses to start: " + reason.getMessage(), reason);
    }
    hit("simulation.start-refused-for-a-fault");
    node.kill();
  }

  private void down() {
    closing = false;
    List<Request> lost = List.copyOf(inFlight);
    inFlight.clear();
    lost.forEach(request -> request.deliver(ClientResponse.LOST));
    simulator.after(random.nextLong(DOWN_NANOS_MAX), "start", this::startNode);
  }
}
