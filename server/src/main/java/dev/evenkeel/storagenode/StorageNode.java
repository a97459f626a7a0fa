package dev.evenkeel.storagenode;

import dev.evenkeel.admission.GlobalAdmission;
import dev.evenkeel.admission.NodeLimits;
import dev.evenkeel.environment.Environment;
import dev.evenkeel.message.About;
import dev.evenkeel.message.Grant;
import dev.evenkeel.message.NodeMessage;
import dev.evenkeel.message.Use;
import dev.evenkeel.paxos.Support;
import dev.evenkeel.replica.CopyPace;
import dev.evenkeel.replica.GroupRecovery;
import dev.evenkeel.replica.NodeParts;
import dev.evenkeel.replica.ReplicaState;
import dev.evenkeel.replica.StorageReplica;
import dev.evenkeel.replica.WallClocks;
import dev.evenkeel.routing.RouteMap;
import dev.evenkeel.routing.Zones;
import dev.evenkeel.rpc.Messenger;
import dev.evenkeel.storage.ItemStore;
import dev.evenkeel.telemetry.Telemetry;
import dev.evenkeel.wal.Log;
import dev.evenkeel.wal.LogOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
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
  private static final Duration LOOK = Duration.ofMillis(5);

  private static final double MILLIS_PER_SECOND = 1e3;

  private final NodeParts parts;
  private final ReplicaRegister replicas = new ReplicaRegister();
  private final RouteMap routes = new RouteMap();
  private final Checkpoints checkpoints;
  private final Preloading preloading;
  private final Ticker ticker;
  private final Departures departures;
  private final Healing healing;
  private final Births births;
  private final Openings openings;
  private final Copies copies;
  private final SelfReport report;
  private final Peers peers;
  private final Whereabouts whereabouts;
  private final GlobalAdmission admission = new GlobalAdmission();

  /// Dropped groups whose log records are kept until the store has durably recorded the removal.
  private final Set<Long> ended = ConcurrentHashMap.newKeySet();

  private final Map<Long, StorageReplica> tended = new ConcurrentSkipListMap<>();

  /// The groups whose writes the store is currently rejecting.
  private final Set<Long> stalled = ConcurrentHashMap.newKeySet();

  private final List<Consumer<StorageReplica>> followers = new CopyOnWriteArrayList<>();

  private volatile Consumer<IOException> damage = _ -> {};
  private volatile boolean founds = true;

  private boolean left;

  /// Incremented whenever the node's groups or their members may have changed.
  private final AtomicLong changes = new AtomicLong();

  private final OutlookCache outlooks = new OutlookCache();

  private final AtomicBoolean shut = new AtomicBoolean();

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
    Support support =
        new Support(
            setup.storage.protocol(),
            setup.file.life(),
            setup.file.waits(),
            setup.environment.clock().monotonicNanos());
    this.parts =
        new NodeParts(
            setup.environment,
            setup.store,
            log,
            setup.messenger,
            support,
            new WallClocks(setup.environment.clock()),
            setup.storage.protocol(),
            setup.telemetry.probes(),
            new CopyPace(setup.environment, setup.storage.copiedPerSecond()),
            setup.storage.backlog().isThere(),
            new NodeLimits(setup.environment.clock()::monotonicNanos, this::pressure),
            new NodeParts.Watch() {
              @Override
              public About about() {
                return StorageNode.this.report.about();
              }

              @Override
              public boolean isSlow() {
                return StorageNode.this.report.isSlow();
              }

              @Override
              public boolean isLossy() {
                return StorageNode.this.report.isLossy();
              }

              @Override
              public void busy(StorageReplica replica) {
                StorageNode.this.ticker.watch(replica);
              }

              @Override
              public void heard() {
                StorageNode.this.ticker.heard();
              }

              @Override
              public void changed(StorageReplica replica) {
                changes.incrementAndGet();
                StorageNode.this.healing.changed(replica);
              }

              @Override
              public void leads(StorageReplica replica) {
                whereabouts.announcements().tell(replica);
                recorded(replica);
              }

              @Override
              public void recorded(StorageReplica replica) {
                followers.forEach(follower -> follower.accept(replica));
              }

              @Override
              public void tended(StorageReplica replica, boolean isTended) {
                if (isTended) {
                  tended.put(replica.group(), replica);
                } else {
                  tended.remove(replica.group());
                }
              }

              @Override
              public void divided(List<ReplicaState> children, boolean inherits) {
                StorageNode.this.births.open(children, inherits);
              }

              @Override
              public void expect(long first, boolean mayLead) {
                StorageNode.this.births.expect(first, mayLead);
              }

              @Override
              public void outlived(StorageReplica replica) {
                StorageNode.this.departures.outlived(replica);
              }

              @Override
              public void stalled(StorageReplica replica, boolean isStalled) {
                if (isStalled) {
                  stalled.add(replica.group());
                } else {
                  stalled.remove(replica.group());
                }
              }

              @Override
              public void damaged(IOException damage) {
                StorageNode.this.damage.accept(damage);
              }

              @Override
              public boolean isStalled() {
                return !stalled.isEmpty();
              }

              @Override
              public boolean waitsForArchive() {
                return StorageNode.this.checkpoints.waitForArchive();
              }
            });
    setup.telemetry.gauge(
        "clock.ahead.seconds",
        "How far this node's wall clock is ahead of the median of all nodes.",
        () -> parts.clocks().ahead().toMillis() / MILLIS_PER_SECOND);
    String zone = setup.zones.of(setup.messenger.self());
    this.report =
        new SelfReport(
            parts,
            replicas,
            zone.isEmpty() ? setup.zones.home() : zone,
            () -> routes.directory() != null,
            setup.storage);
    setup.telemetry.gauge(
        "network.lossy",
        "1 while this node avoids leadership because of packet loss, otherwise 0.",
        () -> report.isLossy() ? 1 : 0);
    this.checkpoints = new Checkpoints(parts, replicas.all(), ended, setup.storage);
    this.preloading = new Preloading(setup.environment.tasks(), replicas, checkpoints);
    this.births = new Births(parts, this::register);
    this.openings =
        new Openings(
            parts,
            replicas,
            births,
            ended,
            new Openings.Around() {
              @Override
              public void opened(StorageReplica replica) {
                register(replica);
              }

              @Override
              public void dropped(long group) {
                tended.remove(group);
                changes.incrementAndGet();
              }

              @Override
              public void checkpoint() {
                checkpoints.want();
              }

              @Override
              public boolean flush() {
                return checkpoints.flushUnlessClosed();
              }
            });
    this.copies = new Copies(parts, openings);
    this.departures = new Departures(this, parts);
    this.healing =
        new Healing(
            parts,
            replicas.view(),
            setup.zones,
            setup.storage,
            new Healing.Nearby() {
              @Override
              public void checkpoint() {
                checkpoints.want();
              }

              @Override
              public void former(List<StorageReplica> all) {
                departures.look(all);
              }

              @Override
              public void copy(StorageReplica ended, long to) {
                copies.offer(ended, to);
              }
            });
    this.peers = new Peers(parts, healing, report);
    this.whereabouts =
        new Whereabouts(parts, setup.telemetry, replicas, routes, healing.presence());
    if (!setup.storage.asksForRoutes()) {
      whereabouts.keepMap();
    }
    this.ticker = new Ticker(parts, replicas.view(), healing, report, whereabouts.announcements());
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
    setup.file.begun(setup.environment);
    StorageNode node = new StorageNode(setup, log);
    for (GroupRecovery.Found found : recovery.found(setup.messenger.self())) {
      StorageReplica replica = new StorageReplica(node.parts, found.state(), found.recovered());
      if (!found.begun()) {
        replica.beginAsChild();
      }
      node.replicas.add(replica);
    }
    // No replica would release these records, so they would pin every later segment forever.
    if (node.ended.addAll(recovery.removedWithRecords())) {
      node.checkpoints.want();
    }
    node.start(setup.zones);
    return node;
  }

  private void start(Zones zones) throws IOException {
    NodeReceiver receiver = new NodeReceiver(this, parts, routes, zones);
    parts.messenger().receive(receiver);
    parts.messenger().onPeer(receiver);
    parts.messenger().start();
    replicas.all().forEach(StorageReplica::start);
    ticker.start();
    checkpoints.start();
    whereabouts.start();
  }

  /// Returns this node's ID.
  public long self() {
    return parts.self();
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

  public Collection<StorageReplica> replicas() {
    return replicas.all();
  }

  /// Returns the replicas that need background maintenance, such as delivering changes, expiring
  /// items or finishing transactions. Most replicas do not, so periodic tasks can skip them at no
  /// cost.
  public Collection<StorageReplica> tended() {
    return Collections.unmodifiableCollection(tended.values());
  }

  /// Sets the listener for log corruption. It may be called on any thread, and more than once.
  public void onDamage(Consumer<IOException> listener) {
    damage = listener;
  }

  /// Prevents this node from bootstrapping a new region. It has belonged to a region before and
  /// must wait for that one.
  public void foundsNothing() {
    founds = false;
  }

  public boolean founds() {
    return founds;
  }

  /// Adds a listener that is called when a replica applies change records or becomes leader. The
  /// listener must not block.
  public void onRecords(Consumer<StorageReplica> follower) {
    followers.add(follower);
  }

  public RouteMap routes() {
    return routes;
  }

  private double pressure() {
    return stalled.isEmpty() ? NodeLoad.of(parts) : 1;
  }

  public Preloading preloading() {
    return preloading;
  }

  /// Returns the admission limits for this node's partitions.
  public NodeLimits limits() {
    return parts.limits();
  }

  /// Handles a router's usage report as a global admission control server, and returns its grants.
  ///
  /// @param uses the router's usage since its previous report
  public List<Grant> admission(long router, List<Use> uses) {
    return admission.heard(router, uses, parts.environment().clock().monotonicNanos());
  }

  /// Returns the grown rates of the on-demand tables assigned to this node; see
  /// [GlobalAdmission#grown].
  public Map<Long, Long> grown() {
    return admission.grown();
  }

  /// Returns the consumption of the provisioned tables assigned to this node; see
  /// [GlobalAdmission#consumed].
  public Map<Long, Long> consumed() {
    return admission.consumed();
  }

  /// Returns the service that locates the region's partitions.
  public Whereabouts whereabouts() {
    return whereabouts;
  }

  /// Returns the quorum health of this node's groups. Thread-safe, and cheap while nothing changes.
  public Outlook outlook(Zones zones) {
    return outlooks.get(this, zones, changes.get() + routes.changes());
  }

  public Messenger<NodeMessage> messenger() {
    return parts.messenger();
  }

  /// Whether a heartbeat from the node arrived recently enough to expect it to respond.
  public boolean hears(long node) {
    return parts.support().isGiven(node, parts.environment().clock().monotonicNanos());
  }

  public Healing healing() {
    return healing;
  }

  /// Returns this node's view of its peers.
  public Peers peers() {
    return peers;
  }

  Copies copies() {
    return copies;
  }

  Departures departures() {
    return departures;
  }

  /// Opens a replica of a group unless one already exists.
  ///
  /// @return an empty string on success, otherwise why it cannot be opened now
  public String open(NodeMessage.Open request) {
    return openings.open(request);
  }

  private void register(StorageReplica replica) {
    replicas.add(replica);
    changes.incrementAndGet();
  }

  /// Whether this node may still lead a group of which it has no replica, because it proposed the
  /// split that creates the group (R9).
  boolean mayLead(long group) {
    return births.mayLead(group);
  }

  /// Drops the replica and the route of a deleted group; see [Openings#drop].
  public String drop(long group) {
    StorageReplica replica = replicas.get(group);
    String problem = replica == null ? "" : openings.drop(replica);
    // The whole group is gone. When only the local replica is removed, the route stays.
    routes.forget(group);
    return problem;
  }

  /// Drops this specific replica. A newer replica of the same group is not affected.
  String drop(StorageReplica replica) {
    return openings.drop(replica);
  }

  public ItemStore store() {
    return parts.store();
  }

  public Log log() {
    return parts.log();
  }

  /// Requests that the store's in-memory data be flushed to disk soon, for example when the node
  /// has become idle.
  public void writeOut() {
    checkpoints.want();
  }

  /// Transfers leadership of as many groups as possible before a planned shutdown. Requests are
  /// still served or forwarded. Blocks for up to [HandOver#AT_MOST].
  public void handOver() throws InterruptedException {
    openings.close();
    healing.close();
    new HandOver(this, parts).run();
  }

  /// Stops all replicas and then notifies peers that this node leads nothing. Blocks until the
  /// replicas have stopped, because leases must end before other nodes take over.
  public void leave() {
    if (left) {
      return;
    }
    left = true;
    openings.close();
    healing.close();
    ticker.close();
    replicas.all().stream().map(StorageReplica::end).toList().forEach(CompletableFuture::join);
    parts
        .messenger()
        .connected()
        .forEach(peer -> parts.messenger().send(peer, new NodeMessage.Farewell()));
  }

  /// Drains the log's queue and flushes the store, so that the next start is fast.
  @Override
  public void close() throws IOException {
    if (!ended()) {
      return;
    }
    try {
      parts.store().flush();
    } finally {
      closeStore();
    }
  }

  /// Closes a node whose store rejects writes, without flushing. The log holds everything that the
  /// store is missing.
  public void abandon() {
    if (ended()) {
      closeStore();
    }
  }

  /// Stops everything except the store.
  ///
  /// @return false if the node was already stopped
  private boolean ended() {
    if (shut.getAndSet(true)) {
      return false;
    }
    leave();
    checkpoints.close();
    whereabouts.close();
    parts.messenger().close();
    // The messenger is closed, so clearing the replicas cannot make peers think that they are
    // missing.
    replicas.clear();
    parts.log().close();
    return true;
  }

  /// Closes the store once the reads still in progress have finished.
  private void closeStore() {
    try {
      while (!parts.store().retire()) {
        parts.environment().tasks().pause(LOOK);
      }
      parts.store().close();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /// Takes over the listeners, limits and loader of this node's previous instance.
  public void succeed(StorageNode former) {
    followers.addAll(former.followers);
    limits().beginLike(former.limits());
    preloading.succeed(former.preloading);
    replicas.all().stream().filter(StorageReplica::serves).forEach(parts.watch()::recorded);
  }
}
