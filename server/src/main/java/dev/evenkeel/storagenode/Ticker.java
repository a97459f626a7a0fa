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

/// The one timer of a node: renews support, sees support lapse, ticks the replicas that are busy,
/// and has healing look. Where the clock seems to have stood still it has support renewed at once;
/// until then no lease holds.
///
/// A wake-up costs a process more than what is done in it. So where no replica is busy and nothing
/// is healed the next one is the next heartbeat, or the moment at which support lapses; who has
/// work for the ticker before that wakes it.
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

  /// Those that are busy put themselves in at each step: it has to cost little.
  private final Map<Long, StorageReplica> watched = new ConcurrentHashMap<>();

  /// Monotonic, and the serial executor's, as are the three below.
  private long nextBeat;

  private Tasks.@Nullable Timer timer;
  private long due;

  /// Wake-ups set so far: one that another has replaced may come nevertheless.
  private long wakeUps;

  /// When the log was last seen to have room. Monotonic; serial executor only.
  private long hadRoomAt;

  /// Whether the next wake-up may be further away than a tick.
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

  /// Ticks it from now on, until it is not busy any more.
  void watch(StorageReplica replica) {
    watched.put(replica.group(), replica);
    if (rests) {
      wake(TICK);
    }
  }

  /// Another node was heard: support of it may have ended before its time, or this node's clock has
  /// stood still.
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
      // Where the timer is late, as on a machine that was suspended, another one is set.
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
      // Whoever is silent for a lease answers no more, or too late: others may lead by now.
      // If this node loses packets, the silence is probably its own fault and responses may follow.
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
    // Taken out first: whoever is busy still puts itself in again.
    known.forEach(replica -> watched.remove(replica.group(), replica));
    known.stream()
        // Most are through with what made them busy.
        .filter(replica -> replica.isBusy() || lapsed.contains(replica.leader()))
        .sorted(Comparator.comparingLong(StorageReplica::group))
        .forEach(StorageReplica::tick);
    long next = Math.min(healing.look(now), nextBeat - now);
    if (watched.isEmpty()) {
      sleep(now + Math.min(next, parts.support().untilLapse(now)));
    }
    // Asked again: before it rested nobody woke it.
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

  /// An idle leader gets no ticks, so it would not resign from a full disk until a write failed.
  /// Leaders without a successor stay idle. The delay lets nodes that share the disk report it too.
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
