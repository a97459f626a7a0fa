package dev.evenkeel.simulation;

import static dev.evenkeel.simulation.control.Calls.MILLI;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.cluster.message.HealthVerdict;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.Roster;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.control.epoch.EpochOptions;
import dev.evenkeel.control.monitor.MonitoringOptions;
import dev.evenkeel.control.startup.StartSequence;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Feature;
import dev.evenkeel.data.monitoring.AlarmReceivers;
import dev.evenkeel.engine.rpc.Affiliation;
import dev.evenkeel.engine.rpc.ClusterIdentity;
import dev.evenkeel.engine.rpc.NetworkMessenger;
import dev.evenkeel.engine.rpc.RpcLimits;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.frontend.api.Caller;
import dev.evenkeel.frontend.api.Dispatcher;
import dev.evenkeel.frontend.api.Origin;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.table.TableOperations;
import dev.evenkeel.frontend.auth.Credential;
import dev.evenkeel.node.DatabaseBuilder;
import dev.evenkeel.node.wiring.Database;
import dev.evenkeel.node.wiring.LiveSettings;
import dev.evenkeel.node.wiring.MonitoringWiring;
import dev.evenkeel.node.wiring.SettingsWiring;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.platform.task.TaskRunner;
import dev.evenkeel.platform.telemetry.MeteredRequest;
import dev.evenkeel.replication.storagenode.NodeFile;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.service.archive.ScratchStore;
import dev.evenkeel.tools.client.Credentials;
import dev.evenkeel.tools.gameday.disk.CrashLoss;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// One node of a simulated cluster: its machine, its process and its in-flight client requests.
public final class ZonedNode {
  private static final long ROUND_TRIP_NANOS_MAX = 400_000;

  private final ZonedRegion region;
  private Zones knownZones = new Zones(Map.of());
  private final int number;
  private final SimulatedNode<Database> machine;
  private final Set<Request> inFlight = new LinkedHashSet<>();
  private @Nullable StorageNode storage;
  private boolean closing;
  private UnaryOperator<NodeMessage> received = UnaryOperator.identity();
  private Consumer<Database> started = Database::announceServing;

  /// Whether the current incarnation is shutting down gracefully.
  private boolean stopping;

  private boolean stopped;

  private int version = Feature.NEWEST;
  private int nextVersion = Feature.NEWEST;
  private ClusterIdentity cluster = ClusterIdentity.NEW;

  /// Null unless the region is [ZonedRegion#growing].
  private @Nullable Membership membership;

  private final StartGuards guards;

  /// Changes whenever the data directory is copied.
  String fingerprint = "original";

  private String waitingFor = "";

  /// The time until which the machine has no power.
  private long offUntilNanos;

  /// A request that is waiting for its response.
  private final class Request extends MeteredRequest implements Caller {
    private final long startNanos = region.simulator().nowNanos();
    private final String operation;
    private final Consumer<ClientResponse> reply;
    private Origin origin = Origin.LOCAL;

    Request(String operation, Consumer<ClientResponse> reply) {
      this.operation = operation;
      this.reply = reply;
    }

    void dispatch(Database database, @Nullable Credentials caller, String body) {
      Dispatcher dispatcher =
          operation.contains(":") ? database.iam().dispatcher() : database.dispatcher();
      try {
        if (caller != null) {
          @Nullable Credential found =
              database.iam().credentials().find(caller.accessKey(), caller.sessionToken());
          if (found == null) {
            throw ApiException.of(ApiException.Kind.UNRECOGNIZED_CLIENT, "");
          }
          origin = origin.as(found.principal());
        }
      } catch (ApiException e) {
        dispatcher.deny(operation, e, this);
        return;
      }
      dispatcher.dispatch(operation, body.getBytes(UTF_8), this);
    }

    @Override
    public Origin origin() {
      return origin;
    }

    @Override
    public MeteredRequest metered() {
      return this;
    }

    @Override
    public void accept(Response response) {
      if (!inFlight.remove(this)) {
        throw new AssertionError(operation + " was answered twice");
      }
      count(region.simulator().nowNanos() - startNanos, response.status(), response.error());
      String body = new String(response.body(), 0, response.length(), UTF_8);
      ClientResponse.Kind kind =
          response.status() == 200 ? ClientResponse.Kind.OK : ClientResponse.Kind.ERROR;
      deliver(new ClientResponse(kind, response.error(), body));
    }

    void deliver(ClientResponse response) {
      region
          .simulator()
          .after(
              region.random().nextLong(ROUND_TRIP_NANOS_MAX),
              operation + " " + response.kind(),
              () -> reply.accept(response));
    }
  }

  ZonedNode(ZonedRegion region, SimulatedNetwork network, int number) {
    this.region = region;
    this.number = number;
    this.guards = new StartGuards(region, this);
    this.machine =
        new SimulatedNode<>(
            region.simulator(),
            network,
            number,
            region
                .simulator()
                .distinct(
                    (region.name().equals(ZonedRegion.NAME) ? "" : region.name() + "-")
                        + "node-"
                        + number),
            this::open);
    machine.disk().observe(bytes -> region.markers().synced(number, bytes));
    machine.whenStartFails(this::startFailed);
    machine.whenDown(this::down);
  }

  public int number() {
    return number;
  }

  public StartGuards guards() {
    return guards;
  }

  Roster savedRoster() {
    return membership == null ? Roster.NONE : membership.saved();
  }

  /// Returns the nodes that the latest incarnation knows.
  public Zones knownZones() {
    return knownZones;
  }

  /// Returns the node's zone, or an empty string for a router.
  public String zone() {
    return membership == null ? region.zones().zones().getOrDefault(number, "") : membership.zone();
  }

  /// @param configured the zone of each node that this process is configured with, by node number
  void enableDiscovery(Map<Integer, String> configured, String zone) {
    membership = new Membership(number, zone, configured);
  }

  /// Returns the machine, which provides the disk, store, clock and power.
  public SimulatedNode<Database> machine() {
    return machine;
  }

  /// Returns the current incarnation's storage node, or null until it has recovered its log.
  public @Nullable StorageNode storage() {
    return storage;
  }

  /// Whether the node accepts requests.
  public boolean serves() {
    return machine.service() != null && !closing;
  }

  /// Runs a release that supports cluster versions up to the given one, from the next start on.
  public void runVersion(int version) {
    nextVersion = version;
  }

  /// Returns the version with which the latest incarnation runs; see [#runVersion].
  public int version() {
    return version;
  }

  /// Returns the cluster identity that is saved in the node's data directory.
  public ClusterIdentity savedCluster() {
    return cluster;
  }

  private Affiliation affiliation() {
    version = nextVersion;
    if (zone().isEmpty()) {
      cluster = ClusterIdentity.NEW;
    }
    if (cluster.versionMin() > version) {
      throw new AssertionError("node %d cannot open its data directory".formatted(number));
    }
    return new Affiliation(cluster, version, saved -> cluster = saved);
  }

  private Database open(Environment environment, ItemStore store) throws IOException {
    region.setClock((SimulatedClock) environment.clock());
    StartSequence start = guards.begin(environment);
    ObjectStore archive = guards.archive(start, environment.clock());
    Affiliation affiliation = start.watch(affiliation());
    NodeFile file = NodeFile.open(environment, region.name(), number, false);
    NetworkMessenger<NodeMessage> messenger =
        new NetworkMessenger<>(
            environment,
            region.telemetry(),
            new ReceivedMessages(message -> received.apply(region.received(message))),
            RpcLimits.DEFAULT,
            file.sender(zone().isEmpty()),
            affiliation);
    // A shared instance would keep every former incarnation in memory through its listeners.
    Zones zones = membership == null ? new Zones(region.zones().zones()) : membership.open();
    knownZones = zones;
    if (region.hasStartGuards) {
      TaskRunner runner = new TaskRunner(environment, region.telemetry());
      var observer = start.guardConnections(environment, file, messenger, zones, runner);
      // The observer may block, which only a task can do in a simulation.
      messenger.onRejection(
          each -> environment.tasks().fork("rejected", () -> observer.accept(each)));
    }
    LiveSettings settings =
        DatabaseBuilder.settings(
            region.storage(),
            region.partitions(),
            region.partitionBytesMax(),
            region.shardLifetime,
            region.scrub(),
            region.archived(),
            region.monitoring());
    StorageNode opened =
        StorageNode.open(
            new StorageNode.Setup(
                environment,
                region.telemetry(),
                store,
                messenger,
                file,
                zones,
                region.log(),
                SettingsWiring.storage(
                    settings,
                    region.storage().withRoles(hostsPartitionMap(), hostsPartitionMap()))));
    storage = opened;
    if (membership == null) {
      zones.zones().keySet().stream().filter(other -> other != number).forEach(messenger::connect);
    } else {
      if (!region.zones().zones().containsKey(number)) {
        opened.disableBootstrap();
      }
      membership.connect(zones, messenger, region.nodes());
    }
    try {
      Database database =
          Database.over(
              environment,
              List.of(opened),
              zones,
              options(environment, affiliation, archive, settings));
      start.onAccepted();
      started.accept(database);
      start.onServing(database.nodes()::replicas);
      region.opened(this, environment, database);
      return database;
    } catch (ApiException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private Database.Options options(
      Environment environment,
      Affiliation affiliation,
      ObjectStore archive,
      LiveSettings settings) {
    return new DatabaseBuilder(
            region.name(),
            new TableOperations.Endpoint(() -> "localhost", () -> false),
            region.telemetry(),
            region.log(),
            region.storage(),
            region.indexWait(),
            region.partitions(),
            region.partitionBytesMax())
        .withSettings(settings)
        .withCapacity(region.capacity())
        .withScrub(region.scrub())
        .withCrashPauses(region.crashPauses)
        .withVectors(region.vectorLimits())
        .withKeys(region.keys())
        .withMonitoring(monitoring(settings))
        .withAffiliation(affiliation)
        .withTriggers(region.functions().options(number, environment.tasks()))
        .withEpoch(epoch(environment))
        .withGlobal(region.global(environment))
        .withProtection(region.encryption.apply(number), environment.clock(), region.restoreSources)
        .withArchive(archive, region.archived(), ScratchStore::inMemory)
        .options();
  }

  private EpochOptions epoch(Environment environment) {
    int incarnation = machine.incarnations();
    Runnable kill =
        () -> {
          if (machine.isUp() && incarnation == machine.incarnations()) {
            machine.kill();
          }
        };
    return new EpochOptions(
        zone().isEmpty() ? null : environment.disk(),
        fingerprint + guards.archiveSetting(),
        "",
        false,
        reason -> waitingFor = reason,
        () -> region.simulator().after(0, "the epoch has changed", kill));
  }

  /// Returns what keeps the running process from its cluster's epoch, or an empty string.
  public String waitingFor() {
    return waitingFor;
  }

  /// The region's own receivers have no address, and apply while the cluster stores none.
  private MonitoringOptions monitoring(LiveSettings settings) {
    MonitoringOptions own = region.monitoring();
    Supplier<AlarmReceivers> stored =
        MonitoringWiring.receivers(settings, region.receiverAt, region.receiverAt);
    AlarmReceivers none = new AlarmReceivers(null, List.of());
    return new MonitoringOptions(
        own.rules(),
        own.retention(),
        own.tableLabelsMax(),
        own.mitigates(),
        () -> stored.get().equals(none) ? own.receivers().get() : stored.get(),
        own.logThreshold());
  }

  /// Like [ZonedRegion#whenReceived], but for this node only. Stays in effect until it is called
  /// again.
  public void whenReceived(UnaryOperator<NodeMessage> change) {
    received = change;
  }

  /// Replaces the last step of each startup.
  public void whenStarted(Consumer<Database> step) {
    started = step;
  }

  /// Whether this node hosts the partition map. A router queries the other nodes instead.
  private boolean hostsPartitionMap() {
    return !zone().isEmpty() && number <= region.mapServers();
  }

  void call(String operation, String body, Consumer<ClientResponse> reply) {
    call(null, operation, body, reply);
  }

  /// @param caller the access key ID and session token, or null for the root principal
  /// @param operation may be an action of IAM or STS, whose body is a form
  public void call(
      @Nullable Credentials caller, String operation, String body, Consumer<ClientResponse> reply) {
    Request request = new Request(operation, reply);
    Database database = closing ? null : machine.service();
    if (database == null) {
      region
          .simulator()
          .after(MILLI, "nobody listens", () -> reply.accept(ClientResponse.NEVER_SENT));
      return;
    }
    inFlight.add(request);
    machine.run(
        region.random().nextLong(ROUND_TRIP_NANOS_MAX),
        operation,
        () -> request.dispatch(database, caller, body));
  }

  /// Requests a fresh health verdict, as `GET /status` does.
  ///
  /// @param reply not called if the process exits first
  public void verdict(Consumer<HealthVerdict> reply) {
    Database database = machine.service();
    if (database == null) {
      reply.accept(HealthVerdict.unknown("the process is not running"));
    } else {
      machine.fork("verdict", () -> reply.accept(database.verdicts().fresh()));
    }
  }

  /// Restarts the node gracefully: transfers leadership, stops accepting requests, waits for those
  /// in flight and closes the database.
  public void restartGracefully() {
    Database database = machine.service();
    if (database == null || stopping) {
      return;
    }
    stopping = true;
    int incarnation = machine.incarnations();
    machine.fork("hand over", () -> handOver(database, incarnation));
  }

  /// Like [#restartGracefully()], but the node does not start before the given time has passed.
  public void restartGracefully(long downNanos) {
    offUntilNanos = region.simulator().nowNanos() + downNanos;
    restartGracefully();
  }

  private void handOver(Database database, int incarnation) {
    try {
      database.drainLeadership();
    } catch (InterruptedException _) {
      // The incarnation has ended.
      return;
    }
    region
        .simulator()
        .after(
            0,
            "handed over",
            () -> {
              closing = incarnation == machine.incarnations();
              closeWhenIdle(database, incarnation);
            });
  }

  private void closeWhenIdle(Database database, int incarnation) {
    if (incarnation != machine.incarnations() || !machine.isUp()) {
      return;
    }
    if (inFlight.isEmpty()) {
      machine.fork("close", () -> close(database));
    } else {
      region
          .simulator()
          .after(MILLI, "wait for requests", () -> closeWhenIdle(database, incarnation));
    }
  }

  private void close(Database database) {
    try {
      database.close();
      region.hit("simulation.closed-in-order");
    } catch (IOException e) {
      region.simulator().trace("node-" + number, "close failed", 0);
    }
    region.simulator().after(0, "exit", machine::kill);
  }

  /// Cuts the machine's power for at least the given time.
  public void losePower(CrashLoss loss, long offNanos) {
    long now = region.simulator().nowNanos();
    offUntilNanos = Math.max(offUntilNanos, now + offNanos);
    if (machine.isUp()) {
      machine.loss(loss);
      machine.crash();
    }
  }

  /// Cuts the machine's power and restarts it with an empty disk.
  public void loseDisk() {
    stop();
    resume(true);
  }

  /// Cuts the machine's power until [#resume] is called.
  public void stop() {
    stopped = true;
    if (machine.isUp()) {
      machine.crash();
    }
  }

  /// Begins a graceful shutdown. The node then stays down until [#resume] is called.
  public void stopGracefully() {
    if (machine.service() == null) {
      stop();
    }
    stopped = true;
    restartGracefully();
  }

  public boolean isStopped() {
    return stopped;
  }

  RegionCopy.Directory copyDirectory() {
    requireStopped();
    return new RegionCopy.Directory(
        machine.disk().durableCopy(),
        machine.store().copy(),
        cluster,
        membership == null ? null : new Membership(membership));
  }

  /// Copies the data directory to another disk, and continues from there.
  public void moveDirectory() {
    requireStopped();
    fingerprint = "copied at " + region.simulator().nowNanos();
  }

  void putBack(RegionCopy.Directory copy) {
    moveDirectory();
    machine.disk().putBack(copy.disk());
    machine.store().putBack(copy.store());
    cluster = copy.cluster();
    membership = copy.membership() == null ? null : new Membership(copy.membership());
  }

  private void requireStopped() {
    if (machine.isUp()) {
      throw new IllegalStateException("node " + number + " is running");
    }
  }

  public void resume(boolean withEmptyDisk) {
    if (withEmptyDisk) {
      machine.wipe();
      cluster = ClusterIdentity.NEW;
      if (membership != null) {
        membership.forget();
      }
    }
    stopped = false;
    region.restart(this);
  }

  private void startFailed(IOException reason) {
    if (!guards.stopReason().isEmpty()) {
      return;
    }
    if (!machine.hadStorageFailure()) {
      throw new AssertionError(
          "node %d refuses to start: %s".formatted(number, reason.getMessage()), reason);
    }
    region.hit("simulation.start-refused-for-a-fault");
    machine.kill();
  }

  private void down() {
    storage = null;
    waitingFor = "";
    closing = false;
    stopping = false;
    List<Request> lost = List.copyOf(inFlight);
    inFlight.clear();
    lost.forEach(request -> request.deliver(ClientResponse.LOST));
    if (!stopped) {
      region.restart(this);
    }
  }

  void start() {
    long off = offUntilNanos - region.simulator().nowNanos();
    if (off > 0) {
      region.simulator().after(off, "power is back", this::start);
    } else if (!machine.isUp() && !stopped) {
      region.starting(machine);
      machine.start();
    }
  }
}
