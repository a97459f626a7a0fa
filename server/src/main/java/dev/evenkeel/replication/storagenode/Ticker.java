package dev.evenkeel.replication.storagenode;

import dev.evenkeel.cluster.message.LivenessMessage;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.paxos.Support;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.replication.replica.Activity;
import dev.evenkeel.replication.replica.ReplicaContext;
import dev.evenkeel.replication.replica.StorageReplica;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// A node's only timer. It renews support, detects lapsed support, ticks busy replicas and triggers
/// the healer and the reconciler. If the clock appears to have paused, it renews support
/// immediately, and no lease is valid until then.
///
/// A wake-up costs more than the work it does. While no replica is busy and nothing is being
/// healed, the ticker therefore sleeps until the next heartbeat or until support lapses. Callers
/// with earlier work wake it.
final class Ticker implements AutoCloseable {
  static final Duration TICK = Duration.ofMillis(50);

  private final Environment environment;
  private final Executor serial;
  private final ReplicaContext context;
  private final Map<Long, StorageReplica> replicas;
  private final Healer healer;
  private final NodeReporter reporter;
  private final RoutePublisher routePublisher;
  private final ReplicaReconciler reconciler;
  private final SuspendDetector suspendDetector;
  private final TickSchedule schedule;
  private final SpaceReclaimer reclaimer;

  /// The replicas to tick. Busy replicas add themselves at every step, so insertion must be cheap.
  private final Map<Long, StorageReplica> watched = new ConcurrentHashMap<>();

  /// The connected peers that have announced their shutdown.
  private final Set<Long> leaving = ConcurrentHashMap.newKeySet();

  /// A monotonic time. This and the next three fields are accessed only on the serial executor.
  private long nextHeartbeatAt;

  private Tasks.@Nullable Timer timer;
  private long due;

  /// The number of wake-ups scheduled so far. Used to ignore a cancelled timer that fires anyway.
  private long wakeUps;

  /// When the log last had free space, on the monotonic clock. Accessed only on the serial
  /// executor.
  private long hadSpaceAt;

  /// Whether the next wake-up may be more than one tick away.
  private volatile boolean isIdle;

  private volatile boolean closed;

  Ticker(
      ReplicaContext context,
      Map<Long, StorageReplica> replicas,
      Healer healer,
      NodeReporter reporter,
      RoutePublisher routePublisher,
      ReplicaReconciler reconciler,
      SpaceReclaimer reclaimer) {
    this.reconciler = reconciler;
    this.reclaimer = reclaimer;
    this.reporter = reporter;
    this.routePublisher = routePublisher;
    this.environment = context.environment();
    this.serial = environment.tasks().serial("ticker");
    this.context = context;
    this.replicas = replicas;
    this.healer = healer;
    this.suspendDetector = new SuspendDetector(environment.clock(), context.protocol().lossMax());
    this.schedule = new TickSchedule(context.protocol().lease().multipliedBy(2));
  }

  void start() {
    serial.execute(() -> {
      nextHeartbeatAt = environment.clock().monotonicNanos();
      hadSpaceAt = nextHeartbeatAt;
      tick();
    });
  }

  /// Ticks the replica until it is idle.
  void watch(StorageReplica replica) {
    watched.put(replica.group(), replica);
    if (isIdle) {
      wake(TICK);
    }
  }

  /// Called when a peer reports. Its support may have ended early, or this node's clock may have
  /// paused.
  void onPeerReport(long peer) {
    Support support = context.support();
    if (support.isInDoubt()
        || (isIdle && support.hasLapsed(peer, environment.clock().monotonicNanos()))) {
      wake(Duration.ZERO);
    }
  }

  /// Withdraws support from a peer that is shutting down. Calls to it stay pending, because it
  /// still responds to them; see [LeadershipDrain#linger].
  void onPeerShutdown(long peer) {
    leaving.add(peer);
    context.support().withdraw(peer);
    onPeerReport(peer);
  }

  void onDisconnected(long peer) {
    leaving.remove(peer);
  }

  @Override
  public void close() {
    closed = true;
  }

  private void wake(Duration within) {
    serial.execute(() -> {
      long now = environment.clock().monotonicNanos();
      long at = now + within.toNanos();
      // Reschedule an overdue timer too, which happens after the machine was suspended.
      if (at - due < 0 || due - now < 0) {
        noteLateness(now);
        sleep(at);
      }
    });
  }

  private void noteLateness(long now) {
    if (timer != null && now - due >= 0) {
      reporter.delays().onTimer(now - due, now);
    }
  }

  private void sleep(long deadline) {
    if (timer != null) {
      timer.cancel();
    }
    due = deadline;
    long wakeUp = ++wakeUps;
    long nanos = Math.max(0, deadline - environment.clock().monotonicNanos());
    isIdle = nanos > TICK.toNanos();
    timer =
        environment
            .tasks()
            .after(
                Duration.ofNanos(nanos),
                () ->
                    serial.execute(() -> {
                      if (wakeUp == wakeUps) {
                        tick();
                      }
                    }));
  }

  private void tick() {
    if (closed) {
      return;
    }
    isIdle = false;
    long now = environment.clock().monotonicNanos();
    noteLateness(now);
    renew(now);
    Set<Long> lapsed = new HashSet<>(context.support().lapsed(now));
    if (!lapsed.isEmpty()) {
      context.probes().hit("replica.support-lapsed");
      // A peer that is silent for a whole lease will respond too late or never, and others may lead
      // by now. If this node is losing packets, the silence is probably its own fault and responses
      // may still arrive.
      if (!reporter.isLossy()) {
        lapsed.stream()
            .filter(peer -> !leaving.contains(peer))
            .forEach(context.messenger()::abandonCalls);
      }
    }
    tickReplicas(lapsed, now);
    long next = Math.min(healer.poll(now), nextHeartbeatAt - now);
    if (!hasBusyReplicas()) {
      sleep(now + Math.min(next, context.support().untilLapse(now)));
    }
    // Check again, because callers do not wake the ticker until it is marked as idle.
    if (hasBusyReplicas() || context.support().untilLapse(now) == 0) {
      sleep(now + TICK.toNanos());
    }
  }

  private boolean hasBusyReplicas() {
    return !watched.isEmpty() || !schedule.isEmpty();
  }

  /// @param lapsed the nodes that this node has stopped supporting
  private void tickReplicas(Set<Long> lapsed, long now) {
    SortedSet<Long> leaderless = new TreeSet<>();
    SortedSet<Long> busy = new TreeSet<>();
    if (!lapsed.isEmpty()) {
      replicas.values().stream()
          .filter(replica -> lapsed.contains(replica.leader()))
          .forEach(replica -> leaderless.add(replica.group()));
    }
    for (StorageReplica replica : List.copyOf(watched.values())) {
      // Remove it first. A replica that is still busy adds itself again.
      watched.remove(replica.group(), replica);
      if (replica.activity() == Activity.ELECTING) {
        leaderless.add(replica.group());
      } else if (replica.activity() == Activity.BUSY) {
        busy.add(replica.group());
      }
    }
    for (long group : schedule.next(leaderless, busy, now)) {
      @Nullable StorageReplica replica = replicas.get(group);
      if (replica != null) {
        replica.tick();
      }
    }
  }

  private void renew(long now) {
    Support support = context.support();
    if (suspendDetector.detect()) {
      support.doubt();
    }
    if (support.isInDoubt()) {
      context.probes().hit("replica.support-doubted");
    }
    if (now - nextHeartbeatAt >= 0 || support.isInDoubt()) {
      nextHeartbeatAt = now + context.protocol().heartbeat().toNanos();
      context.limits().poll();
      context.reserve().poll();
      if (reporter.poll()) {
        healer.onConditionChanged();
      }
      LivenessMessage.Heartbeat heartbeat = context.heartbeat();
      context.messenger().connected().forEach(peer -> context.messenger().send(peer, heartbeat));
      routePublisher.republish(now);
      reconciler.poll(now);
      wakeLeadersOnFullDisk(now);
      reclaimer.poll(heartbeat.report().bytes(), now);
    }
  }

  /// An idle leader gets no ticks, so with a full disk it would not resign until a write failed.
  /// Leaders without a successor stay idle. The delay gives nodes that share the disk time to
  /// report it too.
  private void wakeLeadersOnFullDisk(long now) {
    if (context.log().hasSpace()) {
      hadSpaceAt = now;
    } else if (now - hadSpaceAt >= context.protocol().lease().toNanos()) {
      replicas.values().stream()
          .filter(replica -> replica.activity() == Activity.IDLE && replica.serves())
          .filter(replica -> hasSuccessor(replica, now))
          .limit(TickSchedule.REPLICAS_MAX)
          .forEach(StorageReplica::tick);
    }
  }

  private boolean hasSuccessor(StorageReplica leader, long now) {
    return leader.configuration().members().stream()
        .map(Member::node)
        .anyMatch(
            node -> node != context.self() && context.support().disks().acceptsWrites(node, now));
  }
}
