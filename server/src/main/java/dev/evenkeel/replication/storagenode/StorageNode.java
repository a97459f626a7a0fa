package dev.evenkeel.replication.storagenode;

import dev.evenkeel.cluster.admission.GlobalAdmission;
import dev.evenkeel.cluster.admission.NodeLimits;
import dev.evenkeel.cluster.message.LivenessMessage;
import dev.evenkeel.cluster.message.MessageDispatcher;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.cluster.message.PlacementMessage.Result;
import dev.evenkeel.cluster.routing.RouteMap;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.engine.paxos.Support;
import dev.evenkeel.engine.rpc.Messenger;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.wal.Log;
import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.platform.deletion.TrustedTime;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.memory.Heap;
import dev.evenkeel.platform.memory.HeapShare;
import dev.evenkeel.platform.task.BackgroundScheduler;
import dev.evenkeel.platform.task.TaskRunner;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.partition.Command;
import dev.evenkeel.replication.replica.ClockOffsets;
import dev.evenkeel.replication.replica.DiskReserve;
import dev.evenkeel.replication.replica.GroupRecovery;
import dev.evenkeel.replication.replica.PagePools;
import dev.evenkeel.replication.replica.ReplicaContext;
import dev.evenkeel.replication.replica.ReplicaJobs;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.replica.TimeCuts;
import dev.evenkeel.replication.vector.ReplicaVectors;
import dev.evenkeel.replication.vector.VectorMemory;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The replicas of one node, together with the log, store, messenger and support state that they
/// share.
///
/// Lookups are thread-safe. A replica has no thread, timer or file of its own; a single ticker
/// drives the busy ones.
public final class StorageNode implements AutoCloseable {
  /// How often to check whether the store can be closed.
  private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

  private static final double MILLIS_PER_SECOND = 1e3;

  private final ReplicaContext context;
  private final ReplicaRegistry replicas = new ReplicaRegistry();
  private final RouteMap routes = new RouteMap();
  private final Checkpointer checkpointer;
  private final SpaceReclaimer reclaimer;
  private final TaskRunner runner;
  private final Preloading preloading;

  /// Null until the replicas have been recovered.
  private volatile HeapShare.@Nullable Holder memory;

  private final Ticker ticker;
  private final ReplicaRemover replicaRemover;
  private final Healer healer;
  private final SplitChildOpener splitChildOpener;
  private final ReplicaLifecycle replicaLifecycle;
  private final SplitParentCopier splitParentCopier;
  private final NodeReporter reporter;
  private final Peers peers;
  private final RouteService routeService;
  private final GlobalAdmission admission = new GlobalAdmission();
  private final MessageDispatcher dispatcher;

  /// Dropped groups whose log records are kept until the store has durably recorded the removal.
  private final Set<Long> dropped = ConcurrentHashMap.newKeySet();

  private final ReplicaConditions conditions = new ReplicaConditions();

  private final List<Consumer<StorageReplica>> changeListeners = new CopyOnWriteArrayList<>();

  private volatile Consumer<IOException> corruptionListener = _ -> {};
  private volatile Consumer<List<Command.Mutation>> expiryListener = _ -> {};
  private volatile boolean mayBootstrap = true;

  private volatile @Nullable LeadershipDrain drain;
  private boolean hasLeft;

  /// Incremented whenever the node's groups or their members may have changed.
  private final AtomicLong changes = new AtomicLong();

  private final QuorumHealthCache quorumHealthCache = new QuorumHealthCache();

  private final AtomicBoolean isStopped = new AtomicBoolean();

  /// The dependencies of a node.
  ///
  /// @param messenger not started yet
  /// @param file the node's identity
  /// @param zones the zones of the region's nodes
  public record Setup(
      Environment environment,
      Telemetry telemetry,
      ItemStore store,
      Messenger<NodeMessage> messenger,
      NodeFile file,
      Zones zones,
      LogOptions log,
      StorageOptions storage) {}

  private StorageNode(Setup setup, Log log) {
    this.context = newContext(setup, log);
    setup.telemetry.gauge(
        "clock.ahead.seconds",
        "How far this node's wall clock is ahead of the median of all nodes.",
        () -> context.clocks().ahead().toMillis() / MILLIS_PER_SECOND);
    setup.telemetry.gauge(
        "clock.deletion.lag.seconds",
        "By how much deletions are late, because the wall clock is ahead of the trusted time.",
        () -> context.trustedTime().read().lag().toSeconds());
    setup.telemetry.gauge(
        "disk.spare.bytes",
        "Free disk space beyond the reserve; negative while the reserve is in use.",
        context.reserve()::spareBytes);
    String zone = setup.zones.of(setup.messenger.self());
    this.reporter =
        new NodeReporter(
            context,
            replicas,
            zone.isEmpty() ? setup.zones.home() : zone,
            () -> routes.directory() != null,
            setup.storage,
            setup.telemetry);
    setup.telemetry.gauge(
        "network.lossy",
        "1 while this node avoids leadership because of packet loss, otherwise 0.",
        () -> reporter.isLossy() ? 1 : 0);
    this.runner = new TaskRunner(setup.environment, setup.telemetry);
    this.checkpointer = new Checkpointer(context, replicas.all(), dropped, setup.storage);
    this.preloading = new Preloading(setup.environment.tasks(), replicas, checkpointer);
    this.splitChildOpener = new SplitChildOpener(context, this::register);
    this.replicaLifecycle =
        new ReplicaLifecycle(
            context, replicas, splitChildOpener, dropped, new LifecycleCallbacks());
    this.splitParentCopier = new SplitParentCopier(context, replicaLifecycle);
    this.replicaRemover = new ReplicaRemover(this, context);
    this.healer =
        new Healer(context, replicas.view(), setup.zones, setup.storage, new HealerDelegate());
    this.peers = new Peers(context, healer, reporter);
    this.routeService =
        new RouteService(
            context,
            setup.telemetry,
            replicas,
            routes,
            healer.failureDetector(),
            setup.storage.retention());
    if (!setup.storage.queriesRoutes()) {
      routeService.keepMap();
    }
    this.reclaimer = new SpaceReclaimer(context, checkpointer, setup.storage.retention());
    this.ticker =
        new Ticker(
            context,
            replicas.view(),
            healer,
            reporter,
            routeService.routePublisher(),
            new ReplicaReconciler(this, context, replicas),
            reclaimer);
    this.dispatcher = new MessageDispatcher(new ReplicaHandler(this, context));
  }

  private ReplicaContext newContext(Setup setup, Log log) {
    Support support =
        new Support(
            setup.storage.protocol(),
            setup.file.startCount(),
            setup.file.awaitsEarlierSupport(),
            setup.environment.clock().monotonicNanos());
    ClockOffsets clocks = new ClockOffsets(setup.environment.clock());
    return new ReplicaContext(
        setup.environment,
        setup.store,
        PagePools.of(setup.environment.tasks()),
        log,
        setup.messenger,
        support,
        clocks,
        new TrustedTime(clocks),
        setup.storage.protocol(),
        setup.telemetry.probes(),
        setup.telemetry.bugs(),
        setup.telemetry.counter(
            "store.tombstones.skipped", "Deleted entries that queries and scans stepped over."),
        new ReplicaJobs(
            setup.environment, setup.storage.copyLimit(), setup.storage.protocol().roundTrip()),
        new ReplicaVectors(setup.store),
        setup.storage.backlog().isEnabled(),
        setup.storage.retention().streams(),
        new NodeLimits(setup.environment.clock()::monotonicNanos, this::pressure),
        new DiskReserve(
            setup.environment,
            log,
            setup.store,
            support,
            setup.messenger.self(),
            setup.log.reserveBytes()),
        new TimeCuts(),
        new NodeReplicaHost(this, conditions, changes));
  }

  private final class LifecycleCallbacks implements ReplicaLifecycle.Callbacks {
    @Override
    public void onOpened(StorageReplica replica) {
      register(replica);
    }

    @Override
    public void onDropped(long group) {
      conditions.onDropped(group);
      changes.incrementAndGet();
    }

    @Override
    public void checkpoint() {
      checkpointer.request();
    }

    @Override
    public boolean flush() {
      return checkpointer.flushUnlessClosed();
    }
  }

  private final class HealerDelegate implements Healer.Delegate {
    @Override
    public void checkpoint() {
      checkpointer.request();
    }

    @Override
    public void copy(StorageReplica parent, long to) {
      splitParentCopier.offer(parent, to);
    }
  }

  /// Opens the log, replays it into the store, and reopens and starts the node's replicas.
  ///
  /// @throws IOException if the log or the store is unreadable or corrupt; the store is then closed
  public static StorageNode open(Setup setup) throws IOException {
    boolean opened = false;
    try {
      StorageNode node = opened(setup);
      opened = true;
      return node;
    } finally {
      if (!opened) {
        setup.store.close();
      }
    }
  }

  private static StorageNode opened(Setup setup) throws IOException {
    GroupRecovery recovery = GroupRecovery.of(setup.store);
    Log log =
        Log.open(setup.environment, setup.telemetry, setup.log, setup.file.expected(), recovery);
    setup.file.markInitialized(setup.environment);
    StorageNode node = new StorageNode(setup, log);
    try {
      node.recover(recovery, setup.zones);
    } catch (IOException e) {
      log.close();
      throw e;
    }
    setup.store.follow(new StoreLog(log));
    node.start(setup.zones);
    return node;
  }

  private void recover(GroupRecovery recovery, Zones zones) throws IOException {
    List<GroupRecovery.RecoveredReplica> recovered = recovery.finish(self());
    Heap heap = context.environment().memory().heap();
    ReplicaMemory.requireRoomToStart(heap, recovered.size(), zones);
    TrustedTimeFile.load(
        context.environment().disk(),
        recovered.stream().mapToLong(found -> found.state().newestCommit()).max().orElse(0),
        context.trustedTime());
    for (GroupRecovery.RecoveredReplica found : recovered) {
      StorageReplica replica = new StorageReplica(context, found.state(), found.recovered());
      if (!found.hasFirstRecord()) {
        replica.beginAsChild();
      }
      replicas.add(replica);
    }
    // No replica would release these records, so they would pin every later segment forever.
    if (dropped.addAll(recovery.removedWithRecords())) {
      checkpointer.request();
    }
    memory = heap.openReplicas().track(() -> (long) replicaCount() * Heap.REPLICA_BYTES);
  }

  private void start(Zones zones) throws IOException {
    NodeHandlers.install(this, context, zones);
    context.messenger().start();
    replicas.all().forEach(StorageReplica::start);
    ticker.start();
    runner.start(checkpointer.task());
    runner.start(routeService.task());
  }

  /// Returns this node's ID.
  public long self() {
    return context.self();
  }

  /// Returns this node's replica of the group, or null.
  public @Nullable StorageReplica replica(long group) {
    return replicas.get(group);
  }

  /// Whether the group has a leader, as far as this node knows.
  public boolean knowsLeader(long group) {
    StorageReplica replica = replicas.get(group);
    return routes.find(group) != null || (replica != null && replica.serves());
  }

  public int replicaCount() {
    return replicas.size();
  }

  public Collection<StorageReplica> replicas() {
    return replicas.all();
  }

  /// Returns the replicas that need background maintenance, such as delivering changes, expiring
  /// items or finishing transactions. Most replicas do not, so periodic tasks can skip them at no
  /// cost.
  public Collection<StorageReplica> needingMaintenance() {
    return conditions.needingMaintenance();
  }

  /// Sets the listener for log corruption. It may be called on any thread, and more than once.
  public void onCorruption(Consumer<IOException> listener) {
    corruptionListener = listener;
  }

  void reportCorruption(IOException cause) {
    corruptionListener.accept(cause);
  }

  /// Prevents this node from bootstrapping a new region. It has belonged to a region before and
  /// must wait for that one.
  public void disableBootstrap() {
    mayBootstrap = false;
  }

  public boolean mayBootstrap() {
    return mayBootstrap;
  }

  /// Adds a listener that is called when a replica applies change records, a schema or a split, or
  /// becomes leader. The listener must not block.
  public void addChangeListener(Consumer<StorageReplica> listener) {
    changeListeners.add(listener);
  }

  void notifyChangeListeners(StorageReplica replica) {
    changeListeners.forEach(listener -> listener.accept(replica));
  }

  /// See [ReplicaContext.ReplicaHost#onExpiringWrites].
  public void setExpiryListener(Consumer<List<Command.Mutation>> listener) {
    expiryListener = listener;
  }

  Consumer<List<Command.Mutation>> expiryListener() {
    return expiryListener;
  }

  public RouteMap routes() {
    return routes;
  }

  private double pressure() {
    return conditions.isAnyStalled() ? 1 : NodeLoad.of(context);
  }

  /// Connects the node to what all nodes of its process share.
  public void shareWith(BackgroundScheduler scheduler, VectorMemory vectors) {
    jobs().scheduleWith(scheduler);
    context.vectors().keepIn(vectors);
  }

  public ReplicaJobs jobs() {
    return context.jobs();
  }

  public Preloading preloading() {
    return preloading;
  }

  /// Returns the admission limits for this node's partitions.
  public NodeLimits limits() {
    return context.limits();
  }

  /// Returns this node's global admission control server.
  public GlobalAdmission admission() {
    return admission;
  }

  /// Returns the dispatcher with which features register the handlers of their messages.
  public MessageDispatcher dispatcher() {
    return dispatcher;
  }

  /// Returns the service that locates the region's partitions.
  public RouteService routeService() {
    return routeService;
  }

  /// Returns the quorum health of this node's groups. Thread-safe, and cheap while nothing changes.
  public QuorumHealth quorumHealth(Zones zones) {
    return quorumHealthCache.get(this, zones, changes.get() + routes.changes());
  }

  public Messenger<NodeMessage> messenger() {
    return context.messenger();
  }

  /// Whether a heartbeat from the node arrived recently enough to expect it to respond.
  public boolean isReachable(long node) {
    return context.support().isGiven(node, context.environment().clock().monotonicNanos());
  }

  NodeReporter reporter() {
    return reporter;
  }

  Checkpointer checkpointer() {
    return checkpointer;
  }

  SplitChildOpener splitChildOpener() {
    return splitChildOpener;
  }

  Ticker ticker() {
    return ticker;
  }

  public Healer healer() {
    return healer;
  }

  /// Returns this node's view of its peers.
  public Peers peers() {
    return peers;
  }

  SplitParentCopier splitParentCopier() {
    return splitParentCopier;
  }

  ReplicaRemover replicaRemover() {
    return replicaRemover;
  }

  /// Opens a replica of a group unless one already exists.
  public Result open(PlacementMessage.Open request) {
    return replicaLifecycle.open(request);
  }

  private void register(StorageReplica replica) {
    replicas.add(replica);
    changes.incrementAndGet();
  }

  /// Whether this node may still lead a group of which it has no replica, because it proposed the
  /// split that creates the group (R9).
  boolean mayLead(long group) {
    // Another thread may have registered the child since the caller found no replica.
    return splitChildOpener.mayLead(group) || replicas.has(group);
  }

  /// Drops the replica and the route of a deleted group; see [ReplicaLifecycle#drop].
  public Result drop(long group) {
    replicaLifecycle.onGroupDeleted(group);
    StorageReplica replica = replicas.get(group);
    Result result = replica == null ? Result.CONFIRMED : replicaLifecycle.drop(replica);
    // The whole group is gone. When only the local replica is removed, the route stays.
    routes.forget(group);
    return result;
  }

  /// Drops this specific replica. A newer replica of the same group is not affected.
  public Result drop(StorageReplica replica) {
    return replicaLifecycle.drop(replica);
  }

  /// Returns this node's own environment, which includes its disk.
  public Environment environment() {
    return context.environment();
  }

  public ItemStore store() {
    return context.store();
  }

  public TimeCuts cuts() {
    return context.cuts();
  }

  public DiskReserve reserve() {
    return context.reserve();
  }

  public Log log() {
    return context.log();
  }

  /// Requests that the store's in-memory data be flushed to disk soon, for example when the node
  /// has become idle.
  public void requestFlush() {
    checkpointer.request();
  }

  /// Transfers leadership of as many groups as possible before a planned shutdown. Requests are
  /// still served or forwarded. Blocks for up to [LeadershipDrain#TIMEOUT].
  public void drainLeadership() throws InterruptedException {
    replicaLifecycle.close();
    healer.close();
    drain = new LeadershipDrain(this, context);
    drain.run();
  }

  /// Stops all replicas and then notifies peers that this node leads nothing. Blocks until the
  /// replicas have stopped, because leases must end before other nodes take over.
  public void leave() {
    if (hasLeft) {
      return;
    }
    hasLeft = true;
    replicaLifecycle.close();
    healer.close();
    ticker.close();
    replicas.all().stream().map(StorageReplica::end).toList().forEach(CompletableFuture::join);
    context
        .messenger()
        .connected()
        .forEach(peer -> context.messenger().send(peer, new LivenessMessage.ShuttingDown()));
    if (drain != null) {
      drain.linger();
    }
  }

  /// Drains the log's queue and flushes the store, so that the next start is fast.
  @Override
  public void close() throws IOException {
    if (!stop()) {
      return;
    }
    try {
      context.store().flush();
    } finally {
      closeStore();
    }
  }

  /// Closes a node whose store rejects writes, without flushing. The log holds everything that the
  /// store is missing.
  public void abandon() {
    if (stop()) {
      closeStore();
    }
  }

  /// Stops everything except the store.
  ///
  /// @return false if the node was already stopped
  private boolean stop() {
    if (isStopped.getAndSet(true)) {
      return false;
    }
    leave();
    context.store().stopPacing();
    checkpointer.close();
    runner.close();
    context.messenger().close();
    replicas().forEach(replica -> replica.scrub().close());
    // The messenger is closed, so clearing the replicas cannot make peers think that they are
    // missing.
    replicas.clear();
    Objects.requireNonNull(memory).close();
    context.log().close();
    return true;
  }

  /// Closes the store once the reads still in progress have finished.
  private void closeStore() {
    try {
      while (!context.store().retire()) {
        context.environment().tasks().pause(POLL_INTERVAL);
      }
      context.store().close();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /// Takes over everything that the process has connected to this node's previous instance.
  public void takeOverFrom(StorageNode previous) {
    changeListeners.addAll(previous.changeListeners);
    dispatcher.takeOverFrom(previous.dispatcher);
    limits().enableLike(previous.limits());
    preloading.takeOverFrom(previous.preloading);
    jobs().takeOverFrom(previous.jobs());
    context.vectors().takeOverFrom(previous.context.vectors());
    expiryListener = previous.expiryListener;
    replicas.all().stream().filter(StorageReplica::serves).forEach(this::notifyChangeListeners);
  }

  /// Returns the disk space that an idle node does not need. Does not block.
  public void shrink() {
    checkpointer.shrink();
    reclaimer.onIdle();
  }

  /// Whether requests wait for the disk, the network or other nodes.
  public boolean isCongested() {
    return NodeLoad.isCongested(context);
  }
}
