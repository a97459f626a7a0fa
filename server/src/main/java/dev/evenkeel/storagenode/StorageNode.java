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

/// The replicas of one node, and what they share: log, store, messages, support.
///
/// Look-ups come from any thread. A replica costs no thread, timer or file: one tick looks after
/// those that are busy.
public final class StorageNode implements AutoCloseable {
  /// How often a store is looked at that is to be closed, or is behind.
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

  /// Groups that are no more here, whose records the log keeps until the store has that for good.
  private final Set<Long> ended = ConcurrentHashMap.newKeySet();

  private final Map<Long, StorageReplica> tended = new ConcurrentSkipListMap<>();

  /// Groups whose writes the store refuses at present.
  private final Set<Long> stalled = ConcurrentHashMap.newKeySet();

  private final List<Consumer<StorageReplica>> followers = new CopyOnWriteArrayList<>();

  private volatile Consumer<IOException> damage = _ -> {};
  private volatile boolean founds = true;

  private boolean left;

  /// Raised when the members of a group, or the groups here, may be others than before.
  private final AtomicLong changes = new AtomicLong();

  private final OutlookCache outlooks = new OutlookCache();

  private final AtomicBoolean shut = new AtomicBoolean();

  /// What a node is made of.
  ///
  /// @param messenger not started yet
  /// @param file who the node is
  /// @param zones in which zone the nodes of the region are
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
        "By how much the wall clock is ahead of the middle one of those of all nodes.",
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
        "1 while this node avoids leadership because it loses packets, else 0.",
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

  /// Opens the log, brings the store up to it, opens the replicas that were here before, and takes
  /// up their part in their groups.
  ///
  /// @throws IOException when log or store cannot be read or are damaged; the store is closed then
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
    // No replica releases these records, so they would keep every later segment for ever.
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

  /// Identity of this node.
  public long self() {
    return parts.self();
  }

  /// The replica of that group on this node, or null.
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

  /// Those that have more to do than requests: changes that somebody follows, items that expire,
  /// transactions to be finished. Of very many most have not, and cost nothing to whoever looks at
  /// these again and again.
  public Collection<StorageReplica> tended() {
    return Collections.unmodifiableCollection(tended.values());
  }

  /// Calls `listener` when the log is found damaged; any thread, perhaps more than once.
  public void onDamage(Consumer<IOException> listener) {
    damage = listener;
  }

  /// This node had a part in a region once: it waits for that, and founds no other.
  public void foundsNothing() {
    founds = false;
  }

  public boolean founds() {
    return founds;
  }

  /// Calls `follower` when a replica of this node has applied change records, and when it begins to
  /// lead; it must not block.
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

  /// What clients may use of the partitions here.
  public NodeLimits limits() {
    return parts.limits();
  }

  /// What a router may admit of the tables that this node follows, as a server of global admission
  /// control.
  ///
  /// @param uses what it has let them be used
  public List<Grant> admission(long router, List<Use> uses) {
    return admission.heard(router, uses, parts.environment().clock().monotonicNanos());
  }

  /// How far tables on demand have grown that this node follows: see [GlobalAdmission#grown].
  public Map<Long, Long> grown() {
    return admission.grown();
  }

  /// What was consumed of provisioned tables that this node follows: see
  /// [GlobalAdmission#consumed].
  public Map<Long, Long> consumed() {
    return admission.consumed();
  }

  /// Where the region's partitions are.
  public Whereabouts whereabouts() {
    return whereabouts;
  }

  /// How the groups are that have a replica here. Any thread; costs little while nothing changes.
  public Outlook outlook(Zones zones) {
    return outlooks.get(this, zones, changes.get() + routes.changes());
  }

  public Messenger<NodeMessage> messenger() {
    return parts.messenger();
  }

  /// Whether that node was heard so lately that it may be expected to answer.
  public boolean hears(long node) {
    return parts.support().isGiven(node, parts.environment().clock().monotonicNanos());
  }

  public Healing healing() {
    return healing;
  }

  /// What this node knows of the others.
  public Peers peers() {
    return peers;
  }

  Copies copies() {
    return copies;
  }

  Departures departures() {
    return departures;
  }

  /// Opens a replica of a group, once.
  ///
  /// @return empty, or why it cannot be opened now
  public String open(NodeMessage.Open request) {
    return openings.open(request);
  }

  private void register(StorageReplica replica) {
    replicas.add(replica);
    changes.incrementAndGet();
  }

  /// Whether this node may still lead a group of which it has no replica: it has proposed the split
  /// that makes it (R9).
  boolean mayLead(long group) {
    return births.mayLead(group);
  }

  /// See [Openings#drop].
  public String drop(long group) {
    StorageReplica replica = replicas.get(group);
    String problem = replica == null ? "" : openings.drop(replica);
    // Not where only this node's replica goes: others lead the group then.
    routes.forget(group);
    return problem;
  }

  /// The same of that very replica: another one that the group has here by now stays.
  String drop(StorageReplica replica) {
    return openings.drop(replica);
  }

  public ItemStore store() {
    return parts.store();
  }

  public Log log() {
    return parts.log();
  }

  /// Has what the store keeps in memory written to its files soon, for a node that has come to
  /// rest.
  public void writeOut() {
    checkpoints.want();
  }

  /// Hands the leadership of all groups over to other nodes, as far as that goes, before a planned
  /// stop; requests are served or passed on as before. Blocks, for [HandOver#AT_MOST].
  public void handOver() throws InterruptedException {
    openings.close();
    healing.close();
    new HandOver(this, parts).run();
  }

  /// Says to the others that this node leads nothing any more; from here on nothing is answered.
  /// Blocks until that is so: a lease ends before those who stand in for it are told.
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

  /// Finishes what is in the log's queue and makes the store durable, so that the next start is
  /// quick.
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

  /// The same for a node whose store takes no writes any more: what that lacks is in the log.
  public void abandon() {
    if (ended()) {
      closeStore();
    }
  }

  /// @return false when that was done before
  private boolean ended() {
    if (shut.getAndSet(true)) {
      return false;
    }
    leave();
    checkpoints.close();
    whereabouts.close();
    parts.messenger().close();
    // Nobody is told any more that a group is not here: now nobody need find it either.
    replicas.clear();
    parts.log().close();
    return true;
  }

  /// Reads that began when the node was open may still go on.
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

  /// This node takes the place of another that was here: who followed that follows this one.
  public void succeed(StorageNode former) {
    followers.addAll(former.followers);
    limits().beginLike(former.limits());
    preloading.succeed(former.preloading);
    replicas.all().stream().filter(StorageReplica::serves).forEach(parts.watch()::recorded);
  }
}
