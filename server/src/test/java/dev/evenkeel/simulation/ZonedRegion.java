package dev.evenkeel.simulation;

import static dev.evenkeel.simulation.control.Calls.MILLI;

import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.control.monitor.MonitoringOptions;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.model.CapacityMode;
import dev.evenkeel.data.model.Feature;
import dev.evenkeel.data.model.RetentionLimits;
import dev.evenkeel.data.monitoring.AlarmReceiver;
import dev.evenkeel.engine.paxos.Options;
import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.frontend.auth.AccessKeys;
import dev.evenkeel.node.DatabaseBuilder;
import dev.evenkeel.node.wiring.Database;
import dev.evenkeel.node.wiring.GlobalWiring;
import dev.evenkeel.platform.encryption.EncryptedStore;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.platform.runtime.MemoryObjectStore;
import dev.evenkeel.platform.task.Backoff;
import dev.evenkeel.platform.telemetry.Probes;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.ArchiveBacklog;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.replication.storagenode.StorageOptions;
import dev.evenkeel.replication.vector.VectorMemory;
import dev.evenkeel.service.archive.ArchiveOptions;
import dev.evenkeel.service.scrub.ScrubOptions;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A simulated cluster in three zones. Each node has its own machine, disk and clock, and clients
/// can call any node.
///
/// Protocol timeouts are a tenth of their production values, so that elections, lease expiry and
/// healing happen often.
public final class ZonedRegion implements FaultTarget {
  /// Log options with small segments, so that they fill up and are reused within a short run.
  public static final LogOptions LOG =
      new LogOptions(
          "log", 1 << 20, 512 << 10, 256 << 10, 1 << 20, 1 << 20, 2, Duration.ofMillis(100));

  public static final long CLOCK_SKEW_MICROS = 100_000;

  static final String NAME = "local";

  /// An acknowledged write must be on at least two of three disks.
  private static final int COPIES = 2;

  private static final int ZONES = 3;

  /// The frame type of a one-way message, stored in the frame's second byte.
  private static final byte ONE_WAY = 3;

  private static final long DOWN_NANOS_MAX = 100 * MILLI;

  static final StorageOptions STORAGE =
      new StorageOptions(
              Duration.ofMillis(50),
              3,
              Duration.ofMillis(500),
              new Options(
                  Duration.ofMillis(200),
                  Duration.ofMillis(30),
                  Duration.ofMillis(30),
                  Duration.ofMillis(10),
                  Duration.ofMillis(600),
                  Duration.ofMillis(500),
                  32 << 10,
                  3,
                  16 << 10,
                  1 << 20,
                  Duration.ZERO))
          .withArchiveBacklog(new ArchiveBacklog(1_000, false));

  /// Archive options that take frequent snapshots.
  public static final ArchiveOptions ARCHIVED =
      new ArchiveOptions(
          false,
          new ArchiveOptions.Timing(
              Duration.ofMillis(200),
              Duration.ofSeconds(2),
              Duration.ofSeconds(1),
              Duration.ofSeconds(20),
              Duration.ofSeconds(5),
              Duration.ofSeconds(5),
              Duration.ofSeconds(10)),
          8 << 10,
          1 << 20);

  /// Returns [#ARCHIVED] for all tables, with another wait for expired data.
  public static ArchiveOptions archivingAll(Duration deletionWait) {
    ArchiveOptions.Timing usual = ARCHIVED.timing();
    return new ArchiveOptions(
        true,
        new ArchiveOptions.Timing(
            usual.archiveInterval(),
            usual.compactionInterval(),
            usual.takeoverDelay(),
            usual.retention(),
            deletionWait,
            usual.cleanupInterval(),
            usual.verifyInterval()),
        ARCHIVED.snapshotBytes(),
        ARCHIVED.backupLimit());
  }

  /// Scrub options with a cycle that is short enough to complete within a run.
  public static final ScrubOptions SCRUB =
      new ScrubOptions(Duration.ofSeconds(3), 64L << 20, Duration.ofMillis(100));

  /// The default scrub options, for runs that measure the work of a cluster.
  public static final ScrubOptions DAILY_SCRUB =
      new ScrubOptions(Duration.ofDays(1), SCRUB.bytesPerSecond(), ScrubOptions.POLL_INTERVAL);

  /// Returns the encryption keys of a process by its number, or null to use the archive directly.
  public IntFunction<EncryptedStore.@Nullable Keys> encryption = _ -> null;

  /// Takes effect when a node next starts.
  public Backoff crashPauses = DatabaseBuilder.CRASH_PAUSES;

  /// Whether processes run all [StartGuards]. Takes effect when a node next starts.
  public boolean hasStartGuards;

  /// Returns the receiver of alarms at an address that the cluster stores.
  public Function<URI, AlarmReceiver> receiverAt = _ -> _ -> {};

  /// Null for the default.
  public @Nullable Duration shardLifetime;

  public final Map<String, ObjectStore> restoreSources = new TreeMap<>();

  /// Returns the cluster secrets, which all processes share without a delay.
  public AccessKeys keys() {
    return keys;
  }

  /// Returns the lease duration.
  public static long leaseNanos() {
    return STORAGE.protocol().lease().toNanos();
  }

  private final String name;
  private final Simulator simulator;
  private final RandomGenerator random;
  private final LogOptions log;
  private final Telemetry telemetry;
  private final Probes probes;
  private final ScrubFindsNothing scrubFindsNothing;
  private final Markers markers = new Markers(COPIES);
  private final OpenCalls calls = new OpenCalls();
  private ObjectStore archive = new MemoryObjectStore();
  private ArchiveOptions archived = ARCHIVED;
  private final SimulatedNetwork network;
  private final Zones zones;
  private final SimulatedFunctions functions;
  private final SortedMap<Integer, ZonedNode> nodes = new TreeMap<>();
  private final List<Consumer<SimulatedNode<Database>>> beforeStart = new ArrayList<>();
  private StorageOptions storage = STORAGE;
  private int partitions = 1;
  private ScrubOptions scrub = SCRUB;
  private Duration indexWait = Duration.ZERO;

  /// Even the few items of most tests are cached.
  private VectorMemory.Limits vectorLimits = new VectorMemory.Limits(1L << 30, 2);

  private AccessKeys keys = DatabaseBuilder.initialKeys();
  private MonitoringOptions monitoring = DatabaseBuilder.monitoring(Duration.ZERO, null);
  private final List<OpenListener> openListeners = new ArrayList<>();
  private OptionalLong clockErrorMicros = OptionalLong.empty();
  private int joined;
  private int mapServers = Integer.MAX_VALUE;
  private long partitionBytesMax;
  private CapacityMode capacity = CapacityMode.COUNT;
  private UnaryOperator<NodeMessage> received = UnaryOperator.identity();
  private boolean healing;
  private Function<Environment, GlobalWiring.@Nullable Options> global = _ -> null;
  private long faultDeadlineNanos = Long.MAX_VALUE;

  /// Creates a standalone cluster with a small log.
  ///
  /// @param count the number of nodes
  public ZonedRegion(Simulator simulator, int count) {
    this(simulator, count, LOG, new Telemetry());
  }

  /// @param count the number of nodes
  /// @param telemetry accumulates event counts across runs
  public ZonedRegion(Simulator simulator, int count, LogOptions log, Telemetry telemetry) {
    this(NAME, simulator, count, log, telemetry);
  }

  /// Creates one of several regions in a simulation, which must differ in name.
  public ZonedRegion(
      String name, Simulator simulator, int count, LogOptions log, Telemetry telemetry) {
    this.name = name;
    this.simulator = simulator;
    this.random = simulator.stream("region");
    this.log = log;
    this.functions = new SimulatedFunctions(simulator);
    this.telemetry = telemetry;
    this.probes = telemetry.probes();
    this.scrubFindsNothing = ScrubFindsNothing.watch(simulator, probes);
    NoUnexpectedExceptions.watch(simulator, telemetry);
    this.network = new SimulatedNetwork(simulator);
    network.duplicable(frame -> frame.get(frame.position() + 1) == ONE_WAY);
    Map<Integer, String> byNumber = new TreeMap<>();
    for (int number = 1; number <= count; number++) {
      String zone = Character.toString('a' + (number - 1) % ZONES);
      byNumber.put(number, zone);
      network.place(number, zone);
    }
    this.zones = new Zones(byNumber);
    byNumber.keySet().forEach(number -> nodes.put(number, new ZonedNode(this, network, number)));
  }

  /// Creates a cluster that nodes can join and leave. As in production, each process learns the
  /// node list from its peers, so [#zones] contains only the initial nodes.
  public static ZonedRegion growing(Simulator simulator, int initialNodes, LogOptions log) {
    return growing(NAME, simulator, initialNodes, log);
  }

  public static ZonedRegion growing(
      String name, Simulator simulator, int initialNodes, LogOptions log) {
    ZonedRegion region = new ZonedRegion(name, simulator, initialNodes, log, new Telemetry());
    region.nodes.values().forEach(node -> node.enableDiscovery(region.zones.zones(), node.zone()));
    return region;
  }

  /// Starts another process in a [#growing] region.
  ///
  /// @param zone empty for a router
  public ZonedNode join(String zone) {
    return join(zone, Feature.NEWEST);
  }

  /// @param version the highest cluster version that the process supports
  public ZonedNode join(String zone, int version) {
    return joinAs(zones.zones().size() + ++joined, zone, version);
  }

  /// Like [#join], with a number that the caller knows to be unused.
  public ZonedNode joinAs(int number, String zone, int version) {
    network.place(number, zone.isEmpty() ? "a" : zone);
    ZonedNode node = new ZonedNode(this, network, number);
    node.enableDiscovery(zone.isEmpty() ? Map.of() : Map.of(number, zone), zone);
    nodes.put(number, node);
    node.runVersion(version);
    node.start();
    return node;
  }

  /// Returns empty machines for a region with the same name and options, on their own network and
  /// with their own archive.
  public ZonedRegion namesake() {
    ZonedRegion other =
        new ZonedRegion(name, simulator, zones.zones().size(), log, new Telemetry());
    other.joined = joined;
    other.partitions = partitions;
    other.storage = storage;
    other.archived = archived;
    other.scrub = scrub;
    other.keys = keys;
    other.clockErrorMicros = clockErrorMicros;
    return other;
  }

  /// Returns the node with the given number, which is added if the region does not have it.
  ZonedNode machineFor(int number) {
    return nodes.computeIfAbsent(
        number,
        _ -> {
          network.place(number, "a");
          return new ZonedNode(this, network, number);
        });
  }

  /// Sets the error of the region's time server. The wall clocks of processes that start after the
  /// first call follow that server within [#CLOCK_SKEW_MICROS], and no longer drift.
  public void clockError(long micros) {
    clockErrorMicros = OptionalLong.of(micros);
  }

  /// Makes the clock of an operator's command follow the region's time server.
  void setCommandClock(SimulatedClock clock) {
    if (clockErrorMicros.isPresent()) {
      clock.follow(() -> clockErrorMicros.orElseThrow());
    }
  }

  void setClock(SimulatedClock clock) {
    if (clockErrorMicros.isPresent()) {
      long skew = random.nextLong(-CLOCK_SKEW_MICROS, CLOCK_SKEW_MICROS);
      clock.follow(() -> clockErrorMicros.orElseThrow() + skew);
    }
  }

  /// Stops a process permanently.
  public void remove(ZonedNode node) {
    node.stop();
    nodes.remove(node.number());
  }

  /// Adds a router, which hosts no replicas. Call before the cluster starts.
  public ZonedNode addRouter() {
    int number = nodes.lastKey() + 1;
    network.place(number, "a");
    ZonedNode router = new ZonedNode(this, network, number);
    nodes.put(number, router);
    return router;
  }

  @Override
  public Simulator simulator() {
    return simulator;
  }

  public String name() {
    return name;
  }

  public SimulatedFunctions functions() {
    return functions;
  }

  /// Connects the region to others. Takes effect when a node next starts.
  public void global(Function<Environment, GlobalWiring.@Nullable Options> options) {
    global = options;
  }

  GlobalWiring.@Nullable Options global(Environment environment) {
    return global.apply(environment);
  }

  @Override
  public Markers markers() {
    return markers;
  }

  @Override
  public void hit(String event) {
    probes.hit(event);
  }

  RandomGenerator random() {
    return random;
  }

  LogOptions log() {
    return log;
  }

  public Telemetry telemetry() {
    return telemetry;
  }

  public Zones zones() {
    return zones;
  }

  public StorageOptions storage() {
    return storage;
  }

  /// Puts the zones at distant sites, and tells the nodes so. Call it before they start.
  public void spread(Duration roundTrip, String... leaderZones) {
    network.separateZones(roundTrip.toNanos() / 2);
    storage = storage.withSites(roundTrip, List.of(leaderZones));
  }

  /// Sets the storage options. They take effect when a node next starts.
  public void storage(StorageOptions options) {
    storage = options;
  }

  public void checkpointInterval(Duration interval) {
    storage =
        new StorageOptions(
            interval,
            storage.logSegmentsMax(),
            storage.failedAfter(),
            storage.rebuildAfter(),
            storage.copyLimit(),
            storage.queriesRoutes(),
            storage.admits(),
            storage.backlog(),
            storage.protocol(),
            storage.retention(),
            storage.leaderZones());
  }

  public void rebuildAfter(Duration wait) {
    storage(storage.withRebuildAfter(() -> wait));
  }

  /// Makes the seed choose whether absent nodes tend to return before, during or after a rebuild.
  public void drawRebuildAfter() {
    rebuildAfter(
        Duration.ofSeconds(List.of(0, 2, 10).get(simulator.stream("rebuild-after").nextInt(3))));
  }

  public void retention(RetentionLimits limits) {
    storage = storage.withRetention(limits);
  }

  int mapServers() {
    return mapServers;
  }

  /// Gives the MemDS and admission roles only to the first nodes. Call before the cluster starts.
  public void mapServers(int count) {
    mapServers = count;
  }

  int partitions() {
    return partitions;
  }

  /// Returns the node's replica that holds the item with the given stored key, or null if there is
  /// none.
  public static @Nullable StorageReplica replicaFor(StorageNode node, byte[] key) {
    for (StorageReplica replica : node.replicas()) {
      if (replica.state().hasItems()
          && replica.partition().table() == ByteBuffer.wrap(key).getLong()
          && PartitionKeys.isIn(replica.partition(), key)) {
        return replica;
      }
    }
    return null;
  }

  /// Sets the number of partitions of new tables and indexes.
  public void partitions(int count) {
    partitions = count;
  }

  /// Returns the archive, which survives the loss of any node.
  public ObjectStore archive() {
    return archive;
  }

  ArchiveOptions archived() {
    return archived;
  }

  /// Takes effect when a node next starts.
  public void archiveOptions(ArchiveOptions options) {
    archived = options;
  }

  /// Archives all tables to the given store. Takes effect when a node next starts.
  public void archiveAll(ObjectStore store) {
    archive = store;
    archived = ARCHIVED.allTables();
  }

  /// Permits scrub findings, which otherwise fail the run.
  public void expectFindings() {
    scrubFindsNothing.disable();
  }

  MonitoringOptions monitoring() {
    return monitoring;
  }

  /// Takes effect when a node next starts. By default, no availability history is stored.
  public void monitoring(MonitoringOptions options) {
    monitoring = options;
  }

  /// Runs in a node's process once its database is open.
  public interface OpenListener {
    void onOpen(ZonedNode node, Environment environment, Database database);
  }

  public void whenOpened(OpenListener listener) {
    openListeners.add(listener);
  }

  void opened(ZonedNode node, Environment environment, Database database) {
    openListeners.forEach(listener -> listener.onOpen(node, environment, database));
  }

  ScrubOptions scrub() {
    return scrub;
  }

  /// Takes effect when a node next starts.
  public void scrubOptions(ScrubOptions options) {
    scrub = options;
  }

  Duration indexWait() {
    return indexWait;
  }

  /// Takes effect when a node next starts.
  public void indexWait(Duration wait) {
    indexWait = wait;
  }

  VectorMemory.Limits vectorLimits() {
    return vectorLimits;
  }

  public void vectorLimits(VectorMemory.Limits limits) {
    vectorLimits = limits;
  }

  CapacityMode capacity() {
    return capacity;
  }

  /// Sets whether throughput limits are enforced. Takes effect when a node next starts.
  public void capacity(CapacityMode mode) {
    capacity = mode;
  }

  long partitionBytesMax() {
    return partitionBytesMax;
  }

  /// Sets the size above which a partition is split. Takes effect when a node next starts.
  public void partitionBytesMax(long bytes) {
    partitionBytesMax = bytes;
  }

  public SimulatedNetwork network() {
    return network;
  }

  public Collection<ZonedNode> nodes() {
    return Collections.unmodifiableCollection(nodes.values());
  }

  /// Transforms every message that a node receives, until the region heals. This simulates
  /// corruption that disk and network checksums cannot detect.
  public void whenReceived(UnaryOperator<NodeMessage> change) {
    received = change;
  }

  NodeMessage received(NodeMessage message) {
    return received.apply(message);
  }

  /// Returns the node that currently serves the group as its leader, or null.
  public @Nullable ZonedNode leader(long group) {
    for (ZonedNode node : nodes.values()) {
      StorageNode storage = node.storage();
      StorageReplica replica = storage == null ? null : storage.replica(group);
      if (replica != null && replica.serves()) {
        return node;
      }
    }
    return null;
  }

  /// Returns a random node.
  public ZonedNode any(RandomGenerator generator) {
    return List.copyOf(nodes.values()).get(generator.nextInt(nodes.size()));
  }

  /// Starts all nodes for the first time.
  public void start() {
    nodes.values().forEach(ZonedNode::start);
  }

  void restart(ZonedNode node) {
    simulator.after(random.nextLong(DOWN_NANOS_MAX), "start", node::start);
  }

  /// Calls an operation on a random node, preferring one that accepts requests.
  @Override
  public void call(String operation, String body, Consumer<ClientResponse> reply) {
    ZonedNode node = any(random);
    call(node.serves() ? node : any(random), operation, body, reply);
  }

  /// Calls an operation on the given node.
  public void call(ZonedNode node, String operation, String body, Consumer<ClientResponse> reply) {
    node.call(operation, body, calls.begin(reply));
  }

  /// Does nothing. Another node may still apply a request whose original node crashed, so no
  /// outcome is final before the run ends.
  @Override
  public void whenSettled(Runnable action) {}

  /// Whether all nodes accept requests.
  public boolean serves() {
    return nodes.values().stream().allMatch(ZonedNode::serves);
  }

  /// Returns the number of calls whose response has not yet reached the client.
  public int inFlight() {
    return calls.count();
  }

  /// Returns the total number of node starts.
  public int incarnations() {
    return nodes.values().stream().mapToInt(node -> node.machine().incarnations()).sum();
  }

  @Override
  public SimulatedNode<Database> victim(RandomGenerator generator) {
    return any(generator).machine();
  }

  @Override
  public List<SimulatedNode<Database>> machines() {
    return nodes.values().stream().map(ZonedNode::machine).toList();
  }

  @Override
  public void restartGracefully(SimulatedNode<Database> victim) {
    nodes.values().stream()
        .filter(node -> node.machine() == victim)
        .forEach(ZonedNode::restartGracefully);
  }

  @Override
  public void beforeStart(Consumer<SimulatedNode<Database>> action) {
    beforeStart.add(action);
  }

  void starting(SimulatedNode<Database> node) {
    if (mayInjectFault()) {
      beforeStart.forEach(action -> action.accept(node));
    }
  }

  @Override
  public void injectRepeatedly(String name, long meanNanos, Runnable action) {
    simulator.after(
        random.nextLong(2 * meanNanos),
        name,
        () -> {
          if (mayInjectFault()) {
            action.run();
            injectRepeatedly(name, meanNanos, action);
          }
        });
  }

  /// Stops injecting new faults at the given virtual time. Faults in progress run their course.
  public void injectFaultsUntil(long nanos) {
    faultDeadlineNanos = nanos;
  }

  private boolean mayInjectFault() {
    return !healing && simulator.nowNanos() < faultDeadlineNanos;
  }

  /// Ends all faults. Nodes that are down restart.
  public void heal() {
    healing = true;
    received = UnaryOperator.identity();
    network.heal();
    for (ZonedNode node : nodes.values()) {
      node.machine().disk().faults().heal();
      node.machine().disk().faults().capacityBytes(Long.MAX_VALUE);
      node.machine().store().heal();
      node.machine().slow(false);
    }
  }
}
