package dev.evenkeel.storagenode;

import dev.evenkeel.environment.Environment;
import dev.evenkeel.environment.Tasks;
import dev.evenkeel.message.NodeMessage;
import dev.evenkeel.paxos.Member;
import dev.evenkeel.paxos.Support;
import dev.evenkeel.replica.NodeParts;
import dev.evenkeel.replica.StorageReplica;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// A node's only timer. It renews support, detects lapsed support, ticks busy replicas and triggers
/// the healer. If the clock appears to have paused, it renews support immediately, and no lease is
/// valid until then.
///
/// A wake-up costs more than the work it does. While no replica is busy and nothing is being
/// healed, the ticker therefore sleeps until the next heartbeat or until support lapses. Callers
/// with earlier work wake it.
final class Ticker implements AutoCloseable {
  static final Duration TICK = Duration.ofMillis(50);

  private final Environment environment;
  private final Executor serial;
  private final NodeParts parts;
  private final Map<Long, StorageReplica> replicas;
  private final Healing healing;
  private final SelfReport report;
  private final Announcements announcements;
  private final Suspension suspension;

  /// The replicas to tick. Busy replicas add themselves at every step, so insertion must be cheap.
  private final Map<Long, StorageReplica> watched = new ConcurrentHashMap<>();

  /// A monotonic time. This and the next three fields are accessed only on the serial executor.
  private long nextBeat;

  private Tasks.@Nullable Timer timer;
  private long due;

  /// The number of wake-ups scheduled so far. Used to ignore a cancelled timer that fires anyway.
  private long wakeUps;

  /// When the log last had free space, on the monotonic clock. Accessed only on the serial
  /// executor.
  private long hadRoomAt;

  /// Whether the next wake-up may be more than one tick away.
  private volatile boolean rests;

  private volatile boolean closed;

  Ticker(
      NodeParts parts,
      Map<Long, StorageReplica> replicas,
      Healing healing,
      SelfReport report,
      Announcements announcements) {
    this.report = report;
    this.announcements = announcements;
    this.environment = parts.environment();
    this.serial = environment.tasks().serial("ticker");
    this.parts = parts;
    this.replicas = replicas;
    this.healing = healing;
    this.suspension = new Suspension(environment.clock(), parts.protocol().lossMax());
  }

  void start() {
    serial.execute(() -> {
      nextBeat = environment.clock().monotonicNanos();
      hadRoomAt = nextBeat;
      tick();
    });
  }

  /// Ticks the replica until it is idle.
  void watch(StorageReplica replica) {
    watched.put(replica.group(), replica);
    if (rests) {
      wake(TICK);
    }
  }

  /// Called when a peer reports. Its support may have ended early, or this node's clock may have
  /// paused.
  void heard() {
    Support support = parts.support();
    if (support.isInDoubt()
        || (rests && support.untilLapse(environment.clock().monotonicNanos()) == 0)) {
      wake(Duration.ZERO);
    }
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
        sleep(at);
      }
    });
  }

  private void sleep(long until) {
    if (timer != null) {
      timer.cancel();
    }
    due = until;
    long wakeUp = ++wakeUps;
    long nanos = Math.max(0, until - environment.clock().monotonicNanos());
    rests = nanos > TICK.toNanos();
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
    rests = false;
    long now = environment.clock().monotonicNanos();
    renew(now);
    Set<Long> lapsed = new HashSet<>(parts.support().lapsed(now));
    if (!lapsed.isEmpty()) {
      parts.probes().hit("replica.support-lapsed");
      // A peer that is silent for a whole lease will respond too late or never, and others may lead
      // by now. If this node is losing packets, the silence is probably its own fault and responses
      // may still arrive.
      if (!report.isLossy()) {
        lapsed.forEach(parts.messenger()::giveUp);
      }
      for (StorageReplica replica : replicas.values()) {
        if (lapsed.contains(replica.leader())) {
          watch(replica);
        }
      }
    }
    List<StorageReplica> known = List.copyOf(watched.values());
    // Remove them first. Replicas that are still busy add themselves again.
    known.forEach(replica -> watched.remove(replica.group(), replica));
    known.stream()
        // Most have already finished the work that made them busy.
        .filter(replica -> replica.isBusy() || lapsed.contains(replica.leader()))
        .sorted(Comparator.comparingLong(StorageReplica::group))
        .forEach(StorageReplica::tick);
    long next = Math.min(healing.look(now), nextBeat - now);
    if (watched.isEmpty()) {
      sleep(now + Math.min(next, parts.support().untilLapse(now)));
    }
    // Check again, because callers do not wake the ticker until it is marked as idle.
    if (!watched.isEmpty() || parts.support().untilLapse(now) == 0) {
      sleep(now + TICK.toNanos());
    }
  }

  private void renew(long now) {
    Support support = parts.support();
    if (suspension.isSeen()) {
      support.doubt();
    }
    if (support.isInDoubt()) {
      parts.probes().hit("replica.support-doubted");
    }
    if (now - nextBeat >= 0 || support.isInDoubt()) {
      nextBeat = now + parts.protocol().heartbeat().toNanos();
      parts.limits().poll();
      if (report.look()) {
        healing.paceChanged();
      }
      NodeMessage beat = parts.beat();
      parts.messenger().connected().forEach(peer -> parts.messenger().send(peer, beat));
      announcements.repeat(now);
      wakeLeadersOnFullDisk(now);
    }
  }

  /// An idle leader gets no ticks, so with a full disk it would not resign until a write failed.
  /// Leaders without a successor stay idle. The delay gives nodes that share the disk time to
  /// report it too.
  private void wakeLeadersOnFullDisk(long now) {
    if (parts.log().hasRoom()) {
      hadRoomAt = now;
    } else if (now - hadRoomAt >= parts.protocol().lease().toNanos()) {
      replicas.values().stream()
          .filter(replica -> !replica.isBusy() && replica.serves() && hasSuccessor(replica, now))
          .sorted(Comparator.comparingLong(StorageReplica::group))
          .forEach(StorageReplica::tick);
    }
  }

  private boolean hasSuccessor(StorageReplica leader, long now) {
    return leader.configuration().members().stream()
        .map(Member::node)
        .anyMatch(node -> node != parts.self() && parts.support().disks().takeWrites(node, now));
  }
}
