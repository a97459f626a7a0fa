package dev.evenkeel.simulation.global;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.node.wiring.Database;
import dev.evenkeel.node.wiring.GlobalWiring;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.environment.PeerTransport;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.service.globaltable.GlobalTables;
import dev.evenkeel.service.globaltable.send.SendOptions;
import dev.evenkeel.simulation.SimulatedNode;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.control.Calls;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/// Several simulated regions, and the unreliable network between them.
public final class World {
  /// Entries with items of the maximum size fit in this log.
  public static final LogOptions LOG =
      new LogOptions("log", 4 << 20, 4 << 20, 3 << 20, 8 << 20, 4 << 20, 2, Duration.ofMillis(100));

  private static final Duration REPORT_INTERVAL = Duration.ofMillis(500);

  /// Small pages, so that every pass has several.
  private static final SendOptions SENDING =
      new SendOptions(
          Duration.ofMillis(10), Duration.ofMillis(200), 5, 1 << 20, Duration.ofSeconds(3));

  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  public final Simulator simulator;
  private final RandomGenerator random;
  private final Map<String, Site> sites = new TreeMap<>();

  /// The directions in which messages are lost.
  private final List<List<String>> cuts = new ArrayList<>();

  private final List<Delivery> recorded = new ArrayList<>();
  private Predicate<Delivery> records = _ -> false;
  private Predicate<Delivery> drops = _ -> false;
  private boolean isUnreliable;

  /// The time between two comparisons of the replicas. Takes effect when a node next starts.
  public Duration verifyInterval = Duration.ofSeconds(4);

  /// A request on its way to a region.
  @SuppressWarnings("ArrayRecordComponent")
  record Delivery(String from, PeerTransport.Address to, String operation, byte[] body) {}

  public World(Simulator simulator) {
    this.simulator = simulator;
    this.random = simulator.stream("world");
  }

  /// Starts a region.
  public Site start(String name, int nodes, int partitions, boolean hasRouter) {
    ZonedRegion region = new ZonedRegion(name, simulator, nodes, LOG, new Telemetry());
    region.partitions(partitions);
    if (hasRouter) {
      region.addRouter();
    }
    Site site = connect(region, new Calls(region));
    region.start();
    site.calls.await(name + " serves", region::serves);
    return site;
  }

  /// Connects a region that has not started yet.
  public Site connect(ZonedRegion region, Calls calls) {
    Site site = connectOutbound(region, calls);
    sites.put(region.name(), site);
    return site;
  }

  /// Like [#connect], for a clone: it reaches the others, but its URL leads to the original.
  public Site connectOutbound(ZonedRegion region, Calls calls) {
    region.global(environment ->
        new GlobalWiring.Options(
            (to, operation, body) ->
                call(environment, new Delivery(region.name(), to, operation, body)),
            new GlobalTables.Timing(REPORT_INTERVAL, verifyInterval),
            SENDING,
            null));
    return new Site(calls);
  }

  /// Makes a region's URL lead to this cluster.
  void route(Site site) {
    sites.put(site.calls.region.name(), site);
  }

  Collection<Site> sites() {
    return sites.values();
  }

  public void pairAll() {
    for (Site one : sites.values()) {
      sites.values().stream()
          .filter(other -> one.name().compareTo(other.name()) < 0)
          .forEach(one::pairWith);
    }
  }

  /// Returns what undoes this cut, and no other.
  public Runnable cutOneWay(Site from, Site to) {
    List<String> cut = List.of(from.name(), to.name());
    cuts.add(cut);
    return () -> cuts.remove(cut);
  }

  void cut(Site one, Site other) {
    cutOneWay(one, other);
    cutOneWay(other, one);
  }

  /// Returns what reconnects the region.
  public Runnable isolate(Site site) {
    List<Runnable> ends = new ArrayList<>();
    for (Site other : sites.values()) {
      ends.add(cutOneWay(site, other));
      ends.add(cutOneWay(other, site));
    }
    return () -> ends.forEach(Runnable::run);
  }

  public void heal() {
    cuts.clear();
    drops = _ -> false;
  }

  /// Sets whether messages are lost, duplicated and delayed for seconds at random.
  public void setUnreliable(boolean value) {
    isUnreliable = value;
  }

  /// Loses the matching requests until the network heals.
  void drop(Predicate<Delivery> filter) {
    drops = filter;
  }

  /// Returns a list that receives the matching requests from now on, instead of those of any
  /// earlier call.
  List<Delivery> record(Predicate<Delivery> filter) {
    records = filter;
    recorded.clear();
    return recorded;
  }

  private byte[] call(Environment environment, Delivery request) throws IOException {
    CompletableFuture<Optional<byte[]>> response = new CompletableFuture<>();
    Tasks.Timer timer =
        environment.tasks().after(TIMEOUT, () -> response.complete(Optional.empty()));
    if (records.test(request)) {
      recorded.add(request);
    }
    if (!drops.test(request)) {
      transmit(
          request.from,
          request.to.region(),
          () ->
              deliver(
                  request,
                  bytes ->
                      transmit(
                          request.to.region(),
                          request.from,
                          () -> response.complete(Optional.of(bytes)))));
    }
    Optional<byte[]> received = response.join();
    timer.cancel();
    return received.orElseThrow(() -> new IOException("no response from " + request.to));
  }

  private void transmit(String from, String to, Runnable arrival) {
    int fate = isUnreliable ? random.nextInt(40) : -1;
    if (fate != 0 && !cuts.contains(List.of(from, to))) {
      simulator.after(Calls.MILLI + random.nextLong(30 * Calls.MILLI), "peer message", arrival);
    }
    if (fate == 1 || fate == 2) {
      simulator.after(random.nextLong(20 * Calls.SECOND), "late peer message", arrival);
    }
  }

  /// Passes a request to a random process of its region, which checks the key as the endpoint
  /// would.
  void deliver(Delivery request, Consumer<byte[]> respond) {
    SimulatedNode<Database> machine =
        Objects.requireNonNull(sites.get(request.to.region())).calls.anyProcess().machine();
    Database database = machine.service();
    if (database != null) {
      machine.fork(
          "peer request",
          () -> {
            try {
              GlobalTables tables = database.globalTables();
              if (request
                  .to
                  .secret()
                  .equals(tables.region().client().pairing().secret(request.to.keyId()))) {
                respond.accept(tables.server().serve(request.to.keyId(), request.body));
              }
            } catch (InterruptedException | ApiException _) {
              // The request times out.
            }
          });
    }
  }
}
