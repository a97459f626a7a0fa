package dev.evenkeel.node;

import dev.evenkeel.cluster.message.Roster;
import dev.evenkeel.config.CapacitySettings;
import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.MemberSettings;
import dev.evenkeel.config.SecuritySettings;
import dev.evenkeel.config.ServerSettings;
import dev.evenkeel.config.Settings;
import dev.evenkeel.config.TestSettings;
import dev.evenkeel.control.epoch.EpochOptions;
import dev.evenkeel.control.fleet.RegionFleet;
import dev.evenkeel.control.startup.StartSequence;
import dev.evenkeel.control.status.RegionStatus;
import dev.evenkeel.control.testing.TestSession;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.RetentionLimits;
import dev.evenkeel.data.monitoring.AlarmReceivers;
import dev.evenkeel.engine.rpc.Affiliation;
import dev.evenkeel.frontend.api.table.TableOperations;
import dev.evenkeel.frontend.auth.AccessKeys;
import dev.evenkeel.frontend.auth.ArchivedKeys;
import dev.evenkeel.frontend.http.Backend;
import dev.evenkeel.frontend.http.NodeState;
import dev.evenkeel.frontend.iam.Iam;
import dev.evenkeel.node.access.AccessRules;
import dev.evenkeel.node.access.KeyTasks;
import dev.evenkeel.node.diagnostics.Diagnostics;
import dev.evenkeel.node.directory.DataDirectory;
import dev.evenkeel.node.directory.DirectoryStart;
import dev.evenkeel.node.directory.PendingRestore;
import dev.evenkeel.node.directory.ReceiverFile;
import dev.evenkeel.node.endpoint.ClientPort;
import dev.evenkeel.node.endpoint.PeerGate;
import dev.evenkeel.node.endpoint.ServingState;
import dev.evenkeel.node.topology.MultiProcessTopology;
import dev.evenkeel.node.topology.SingleProcessTopology;
import dev.evenkeel.node.topology.Topology;
import dev.evenkeel.node.wiring.AccessWiring;
import dev.evenkeel.node.wiring.ArchiveWiring;
import dev.evenkeel.node.wiring.Buckets;
import dev.evenkeel.node.wiring.Database;
import dev.evenkeel.node.wiring.EpochWiring;
import dev.evenkeel.node.wiring.GlobalWiring;
import dev.evenkeel.node.wiring.LiveSettings;
import dev.evenkeel.node.wiring.MonitoringWiring;
import dev.evenkeel.node.wiring.NodeEncryption;
import dev.evenkeel.node.wiring.ScrubWiring;
import dev.evenkeel.node.wiring.SettingsWiring;
import dev.evenkeel.node.wiring.TriggerWiring;
import dev.evenkeel.platform.encryption.EncryptedStore;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.platform.runtime.IdleMemory;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.platform.runtime.S3ObjectStore;
import dev.evenkeel.platform.runtime.YieldingThreads;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.task.CrashGuard;
import dev.evenkeel.platform.task.Lifecycle;
import dev.evenkeel.platform.task.TaskRunner;
import dev.evenkeel.platform.telemetry.Logs;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.replication.storagenode.StorageOptions;
import dev.evenkeel.replication.vector.VectorMemory;
import dev.evenkeel.service.globaltable.GlobalTables;
import dev.evenkeel.testserver.InitDirectory;
import dev.evenkeel.testserver.LocalRegions;
import dev.evenkeel.testserver.ResettableServer;
import dev.evenkeel.tools.cli.server.Launcher;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A running node. Opens its components from the bottom up.
final class Node implements LocalRegions.Node {
  private static final System.Logger LOGGER = System.getLogger(Node.class.getName());

  private static final String STOPPED_EARLY = "the node was stopped during startup";

  private final Settings settings;
  private final NodeEncryption encryption;
  private final LiveSettings live;
  private final Supplier<AlarmReceivers> receivers;
  private final StorageOptions storage;
  private final ClientPort port;

  /// Null unless the process runs several regions.
  private final @Nullable LocalRegions neighbours;

  /// Null unless the server can be reset.
  private final @Nullable ResettableServer resettable;

  private final Lifecycle lifecycle = new Lifecycle();
  private final Telemetry telemetry = new Telemetry();

  /// Completes when the node stops: empty after [#close], otherwise with the reason.
  private final CompletableFuture<Optional<String>> stopped = new CompletableFuture<>();

  /// The thread that is opening the node, or null once it has finished. The thread that clears this
  /// reference decides whether the node opens or stops.
  private final AtomicReference<@Nullable Thread> opener =
      new AtomicReference<>(Thread.currentThread());

  /// Counted down when a node that failed to open has closed all its components.
  private final CountDownLatch abandoned = new CountDownLatch(1);

  private volatile @Nullable RegionFleet fleet;
  private @Nullable String begunRestore;
  private @Nullable EncryptedStore encrypted;
  private volatile @Nullable AccessKeys keys;
  private volatile @Nullable AccessRules rules;

  private volatile @Nullable GlobalTables globalTables;
  private volatile @Nullable Iam identities;

  private Node(
      Settings settings,
      InetSocketAddress bind,
      @Nullable LocalRegions neighbours,
      @Nullable ResettableServer resettable)
      throws CommandException {
    this.encryption = new NodeEncryption(settings);
    this.resettable = resettable;
    this.neighbours = neighbours;
    this.settings = settings;
    this.port = new ClientPort(settings, bind, resettable, lifecycle);
    this.live = new LiveSettings(settings);
    this.storage = SettingsWiring.storage(live, ArchiveWiring.storage(settings));

    this.receivers = MonitoringWiring.receivers(live);
    live.compareLocal(encryption);
  }

  /// Opens all components and returns once the node serves requests.
  ///
  /// @param stoppable receives the action that stops the node, before anything is opened
  /// @throws CommandException if a component cannot be opened or the node is stopped meanwhile;
  ///   everything already opened is closed
  static Node open(
      Settings settings,
      InetAddress address,
      @Nullable LocalRegions neighbours,
      @Nullable ResettableServer resettable,
      Consumer<Runnable> stoppable)
      throws CommandException {
    InetSocketAddress bind = new InetSocketAddress(address, settings.port());
    Node node = new Node(settings, bind, neighbours, resettable);
    AutoCloseable flushLog = Logs::flush;
    node.lifecycle.add(flushLog);
    stoppable.accept(node::close);
    if (settings.get(TestSettings.SHORT_RETENTION)) {
      LOGGER.log(
          System.Logger.Level.WARNING,
          "--short-retention is for tests only: stream records, recovery history and final backups are deleted after "
              + RetentionLimits.SHORT.periodMax().toMinutes()
              + " minutes");
    }
    boolean opened = false;
    try {
      node.openComponents(bind);
      opened = node.opener.getAndSet(null) != null;
      if (!opened) {
        throw CommandException.failure(node.stopReason(STOPPED_EARLY));
      }
      return node;
    } catch (IOException e) {
      throw CommandException.failure(node.stopReason(String.valueOf(e.getMessage())));
    } finally {
      if (!opened) {
        node.abandon();
      }
    }
  }

  private void abandon() {
    opener.set(null);
    // Clear the interrupt caused by a stop request during startup.
    Thread.interrupted();
    lifecycle.close();
    abandoned.countDown();
  }

  private String stopReason(String otherwise) {
    return stopped.isDone() ? stopped.join().orElse(STOPPED_EARLY) : otherwise;
  }

  /// Opens the components in an order on which the following depends:
  ///
  /// 1. The directory may be a copy that must stay unchanged. Its lock and the decision of the
  ///    [StartSequence] therefore come before the first write, including that of the key file.
  /// 2. A recovery may have replaced this node's cluster. The archive is fenced before its first
  ///    use, and the affiliation is watched before the first peer connects.
  /// 3. Opening the database waits for a quorum, and gives a new cluster its identity. Only before
  ///    that can the node tell whether the cluster is new, and only after it has it been accepted.
  /// 4. A node without access keys accepts any credentials. Keys come from the peers and from a
  ///    pending restore, and the catalogue may remove some, so the last check follows all three.
  ///    The archive may remove keys of a new directory, so no port opens until it has been read.
  /// 5. Clients must find the restored and initial tables, so the endpoint serves only after them.
  /// 6. A rollout stops the next node once this one counts as healthy. The node therefore announces
  ///    that it serves only when its endpoint does.
  private void openComponents(InetSocketAddress bind) throws IOException, CommandException {
    boolean isNew = DataDirectory.hasNoData(settings.dataDirectory());
    @Nullable DataDirectory locked =
        settings.usesDisk() ? lifecycle.add(DataDirectory.open(settings.dataDirectory())) : null;
    Path directory = locked == null ? settings.dataDirectory().toAbsolutePath() : locked.path();
    @Nullable DirectoryStart files = locked == null ? null : new DirectoryStart(locked, settings);
    StartSequence start =
        files == null
            ? new StartSequence(null, null, Roster.NONE, Thread::startVirtualThread, this::mustStop)
            : files.begin(this::mustStop);
    @Nullable PendingRestore pending = files == null ? null : files.prepare();
    MemberSettings member = settings.member();
    AccessRules access = checkAccess(bind, directory, pending != null);
    port.loadCertificate();
    AccessKeys accessKeys = openKeys();
    // Opened before all its users, so that it is closed after them.
    @Nullable ObjectStore objects = ArchiveWiring.open(settings, lifecycle);
    @Nullable ObjectStore archive = objects == null ? null : protect(objects, start);
    @Nullable ArchivedKeys archivedKeys = KeyTasks.archived(settings, accessKeys, archive, isNew);
    Topology topology = topology(directory, start);
    StartupWatch watch = startWatch(locked, topology);
    Diagnostics diagnostics = new Diagnostics(settings, telemetry, topology.zones(), accessKeys);
    // A cluster member may wait a long time for a quorum and must pass liveness probes meanwhile. A
    // single process opens its port last, because scripts wait for the port.
    if (member != null) {
      port.openStarting(access.starting(accessKeys, watch::waitingFor, diagnostics), telemetry);
    }
    Iam.Options iam =
        AccessWiring.options(
            settings, directory, accessKeys, iamSecrets(accessKeys), topology, neighbours);
    Rejoin rejoin = lifecycle.add(new Rejoin(topology));
    Topology.Opened opened =
        topology.open(hasData ->
            start.watch(locked == null ? Affiliation.inMemory() : locked.affiliation(hasData)));
    // By now, a node with join addresses has the identity of any existing cluster.
    boolean isNewCluster =
        member != null && !member.joins().isEmpty() && opened.affiliation().identity().isEmpty();
    // Keys may have been added while the node waited for its peers.
    accessKeys.refresh();
    keys = accessKeys;
    EpochOptions epoch =
        EpochWiring.options(settings, locked, neighbours != null, watch::onWait, this::restart);
    Database database = openDatabase(topology, opened, options(archive, opened, iam, epoch));
    RealEnvironment environment = opened.environment();

    TaskRunner runner = lifecycle.add(new TaskRunner(environment, telemetry));
    watchForOwnCluster(rejoin, database, opened, runner);
    topology.shareKeys(accessKeys, environment.tasks(), runner);
    access.provideKeys(accessKeys, topology, environment.tasks(), isNewCluster);
    topology.ready();
    onAccepted(start, files);
    NodeState state = startHealthMonitor(database, topology, environment, runner);
    tuneProcess(database, runner);
    Backend started = newBackend(database, opened, diagnostics, access, state);
    boolean warmsUp = member != null && database.monitoring().needsWarmUp();
    database.nodes().peers().setWarmingUp(warmsUp);
    begunRestore = pending == null ? null : pending.complete(this::restore);
    KeyTasks keyTasks = new KeyTasks(settings, accessKeys, topology, database);
    keyTasks.applyRecordedRemovals(environment.tasks());
    access.requireKeysIfEverUsed(accessKeys, topology, environment.tasks());
    loadInitialTables(database);
    port.serve(started, locked == null ? null : directory);
    database.announceServing();
    start.onServing(database.nodes()::replicas);
    watch.started();
    keyTasks.start(runner, archivedKeys, encrypted);
    finishStart(database, opened, runner, objects, warmsUp);
  }

  private static void onAccepted(StartSequence start, @Nullable DirectoryStart files)
      throws IOException {
    start.onAccepted();
    if (files != null) {
      files.onAccepted();
    }
  }

  private StartupWatch startWatch(@Nullable DataDirectory locked, Topology topology) {
    if (locked != null) {
      live.keepReceiversIn(new ReceiverFile(locked.path()));
    }
    StartupWatch watch =
        lifecycle.add(new StartupWatch(settings, receivers.get(), topology, telemetry));
    watch.start();
    return watch;
  }

  private AccessRules checkAccess(InetSocketAddress bind, Path directory, boolean isRestoring)
      throws IOException, CommandException {
    AccessRules checked =
        AccessRules.check(
            settings,
            bind.getAddress(),
            keyDirectory(directory),
            encryption.current(),
            isRestoring);
    rules = checked;
    return checked;
  }

  private ObjectStore protect(ObjectStore objects, StartSequence start) {
    ArchiveWiring.makePrivate(settings);
    encrypted = encryption.wrap(objects);
    return settings.member() == null
        ? encrypted
        : start.guardArchive(encrypted, RealEnvironment.CLOCK);
  }

  private void watchForOwnCluster(
      Rejoin rejoin, Database database, Topology.Opened opened, TaskRunner runner) {
    @Nullable MemberSettings member = settings.member();
    if (member != null && !member.isMultiNode()) {
      lifecycle.add(
          rejoin.watch(database, opened.affiliation(), runner, () -> mustStop(Topology.RESTART)));
    }
  }

  private Backend newBackend(
      Database database,
      Topology.Opened opened,
      Diagnostics diagnostics,
      AccessRules access,
      NodeState state) {
    Clock time = agreedTime(opened);
    return new Backend(
        diagnostics.addTo(database.dispatcher(), database.iam().authorizer(), state::status),
        access.gate(Objects.requireNonNull(keys), database, time),
        telemetry,
        state,
        time,
        opened.environment().tasks()::registerEventLoop,
        new PeerGate(database.globalTables(), time, neighbours));
  }

  /// Starts the tasks that need a serving node, and registers the first steps of its shutdown.
  private void finishStart(
      Database database,
      Topology.Opened opened,
      TaskRunner runner,
      @Nullable ObjectStore objects,
      boolean warmsUp)
      throws IOException {
    RealEnvironment environment = opened.environment();
    AccessKeys accessKeys = Objects.requireNonNull(keys);
    Clock time = agreedTime(opened);
    MonitoringWiring monitoring =
        new MonitoringWiring(settings, environment, address(), port.tls());
    monitoring.start(database, runner, telemetry);
    encryption.start(runner, encrypted, accessKeys);
    if (objects instanceof S3ObjectStore bucket) {
      environment.tasks().fork("archive-check", () -> ArchiveWiring.probe(bucket, environment));
    }
    // Added last so that they run first on shutdown, while the node still serves requests.
    AutoCloseable drainLeadership = database::drainLeadership;
    lifecycle.add(drainLeadership);
    lifecycle.add(monitoring.startCanary(database.monitoring(), accessKeys, time, runner));
    if (warmsUp) {
      lifecycle.add(monitoring.startWarmUp(database, accessKeys, time));
    }
  }

  private static void tuneProcess(Database database, TaskRunner runner) {
    IdleMemory memory = IdleMemory.ofProcess(() -> database.nodes().forEach(StorageNode::shrink));
    runner.start(BackgroundTask.every("malloc-trimmer", IdleMemory.POLL_INTERVAL, memory::poll));
    runner.start(
        BackgroundTask.every(
            "yielding-threads", YieldingThreads.POLL_INTERVAL, new YieldingThreads()::poll));
  }

  private AccessKeys openKeys() throws IOException {
    return neighbours != null
        ? neighbours.keys()
        : settings.isRouterOnly()
            ? AccessKeys.inMemory(RealEnvironment.CLOCK)
            : encryption.openAccessKeys();
  }

  /// A server in memory reads its access keys from disk, but must not write there.
  private AccessKeys iamSecrets(AccessKeys accessKeys) {
    if (!settings.inMemory()) {
      return accessKeys;
    }
    return resettable == null
        ? AccessKeys.inMemory(RealEnvironment.CLOCK)
        : resettable.iamSecrets(settings.region());
  }

  private Database openDatabase(Topology topology, Topology.Opened opened, Database.Options options)
      throws IOException {
    Database database =
        lifecycle.add(
            Database.over(opened.environment(), opened.nodes(), topology.zones(), options));
    lifecycle.add(topology);
    fleet = database.fleet();
    globalTables = database.globalTables();
    identities = database.iam();
    if (settings.member() == null && !settings.get(ServerSettings.KEEP_VERSION)) {
      finalizeUpgrade(database);
    }
    return database;
  }

  private NodeState startHealthMonitor(
      Database database, Topology topology, RealEnvironment environment, TaskRunner runner) {
    RegionStatus status = database.status(settings.region(), topology.zones());
    return new ServingState(
        status,
        ServingState.startMonitor(status, database, environment, runner, telemetry),
        database,
        settings.get(SecuritySettings.PRIVATE_MONITORING),
        resettable != null,
        stopped,
        this::needsSignature);
  }

  private @Nullable TestSession testSession() {
    return resettable == null ? null : resettable.session(settings.region());
  }

  private void loadInitialTables(Database database) throws CommandException {
    try {
      InitDirectory.load(settings, database.dispatcher(), testSession());
    } catch (CommandException e) {
      if (resettable == null) {
        throw e;
      }
      resettable.onInitFailure(e);
    }
    database.onInitialized();
  }

  /// A failure, such as a full disk, must not keep the data from being read.
  private static void finalizeUpgrade(Database database) {
    try {
      database.upgrades().finalizeUpgrade(false);
    } catch (ApiException e) {
      LOGGER.log(System.Logger.Level.WARNING, "cannot finalize the upgrade: " + e.getMessage());
    }
  }

  private Topology topology(Path directory, StartSequence start) throws IOException {
    MemberSettings member = settings.member();
    Topology.StopHandlers stopHandlers = new Topology.StopHandlers(this::fatal, this::mustStop);
    return member == null
        ? new SingleProcessTopology(
            settings,
            ArchiveWiring.log(settings),
            storage,
            directory,
            telemetry,
            stopHandlers,
            lifecycle)
        : new MultiProcessTopology(
            new MultiProcessTopology.Setup(
                settings.region(),
                member,
                directory,
                telemetry,
                ArchiveWiring.log(settings),
                storage,
                start),
            stopHandlers,
            lifecycle);
  }

  /// One of several regions in a process cannot restart alone.
  private void restart() {
    mustStop(
        neighbours == null
            ? Topology.RESTART
            : "region " + settings.region() + " runs on an earlier copy; start again to fork it");
  }

  /// Stops the node with a reason that is shown to the operator.
  private void mustStop(String reason) {
    if (stopped.complete(Optional.of(reason))) {
      interruptOpener();
    }
  }

  /// Interrupts startup if it is still in progress.
  ///
  /// @return whether startup was in progress
  private boolean interruptOpener() {
    Thread opening = opener.getAndSet(null);
    if (opening != null) {
      opening.interrupt();
    }
    return opening != null;
  }

  private Database.Options options(
      @Nullable ObjectStore archive, Topology.Opened opened, Iam.Options iam, EpochOptions epoch)
      throws IOException {

    return new Database.Options(
        settings.region(),
        new TableOperations.Endpoint(port::hostAndPort, this::needsSignature),
        telemetry,
        ArchiveWiring.log(settings),
        storage,
        settings.get(CapacitySettings.INDEX_WAIT),
        settings.get(CapacitySettings.CAPACITY),
        archive == null
            ? null
            : ArchiveWiring.options(
                settings,
                archive,
                Buckets.open(settings.buckets(), lifecycle),
                encryption.openSources(lifecycle)),
        encryption.status(encrypted),
        opened.affiliation(),
        ScrubWiring.options(settings),
        opened.repairs(),
        MonitoringWiring.options(live, receivers, Logs.THRESHOLD),
        iam,
        GlobalWiring.options(settings, neighbours, agreedTime(opened), lifecycle),
        TriggerWiring.options(settings, lifecycle),
        epoch,
        VectorMemory.Limits.of(RealEnvironment.heap().vectors().capacity()),
        CrashGuard.PAUSES,
        testSession(),
        settings.get(TestSettings.LIKE_AWS),
        live);
  }

  private static Clock agreedTime(Topology.Opened opened) {
    return opened.nodes().getFirst().peers().agreedTime();
  }

  /// The regions of one process keep their access keys in the directory that contains them all.
  private Path keyDirectory(Path directory) {
    return neighbours == null ? directory : directory.resolve("../..").normalize();
  }

  @Override
  public GlobalTables globalTables() {
    return Objects.requireNonNull(globalTables);
  }

  @Override
  public Iam iam() {
    return Objects.requireNonNull(identities);
  }

  @Override
  public CompletableFuture<Optional<String>> stopped() {
    return stopped;
  }

  /// Stops the node after an unexpected exception. In-memory state cannot be trusted, so there is
  /// no graceful shutdown.
  private void fatal(Throwable bug) {
    LOGGER.log(System.Logger.Level.ERROR, "internal error (this is a bug); stopping the node", bug);
    mustStop(bug.toString());
  }

  @Override
  public InetSocketAddress address() {
    return port.address();
  }

  @Override
  public @Nullable String certifiedHost() {
    return port.certifiedHost();
  }

  @Override
  public Backend backend() {
    return port.backend();
  }

  @Override
  public int accessKeys() {
    AccessKeys open = keys;
    return open == null ? 0 : open.list().size();
  }

  @Override
  public boolean needsSignature() {
    AccessKeys open = keys;
    return open != null && Objects.requireNonNull(rules).needsSignature(open);
  }

  @Override
  public String restore(String region, @Nullable Instant at) throws CommandException {
    if (begunRestore != null) {
      return begunRestore;
    }
    try {
      return Objects.requireNonNull(fleet)
          .restore(region, at == null ? null : at.toEpochMilli(), new byte[0], false)
          .message();
    } catch (ApiException e) {
      throw CommandException.failure(String.valueOf(e.getMessage()));
    }
  }

  @Override
  public Optional<String> reserveStop() {
    MemberSettings member = settings.member();
    return member == null || member.isRouterOnly() || stopped.isDone()
        ? Optional.empty()
        : Optional.ofNullable(
            Objects.requireNonNull(fleet).reserveStop(member.number(), Launcher.STOP_PERMIT));
  }

  @Override
  public Optional<String> await() throws InterruptedException {
    try {
      return stopped.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("this future should never complete exceptionally", e);
    }
  }

  @Override
  public void close() {
    if (stopped.complete(Optional.empty())) {
      if (interruptOpener()) {
        awaitAbandoned();
      } else {
        lifecycle.close();
      }
    }
  }

  /// Closes a node that has stopped with [Topology#RESTART].
  void closeForRestart() {
    lifecycle.close();
  }

  private void awaitAbandoned() {
    try {
      abandoned.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
