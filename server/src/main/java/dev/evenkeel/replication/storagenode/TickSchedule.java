package dev.evenkeel.replication.storagenode;

import dev.evenkeel.cluster.catalogue.SystemPartition;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Decides which busy replicas the [Ticker] ticks next. It bounds the work of one tick and the
/// number of concurrent elections. Without these bounds, the elections of thousands of groups delay
/// the heartbeats, more leases lapse, and the node never recovers. Not thread-safe.
final class TickSchedule {
  /// The maximum number of replicas that take part in an election, and of other replicas per tick.
  static final int REPLICAS_MAX = 1_000;

  private final long turnNanos;

  /// When each replica's turn in an election began, by group.
  private Map<Long, Long> turns = Map.of();

  private final SequencedSet<Long> awaitingTurn = new LinkedHashSet<>();
  private final SequencedSet<Long> awaitingTick = new LinkedHashSet<>();

  /// @param turn how long a replica may try to find a leader before it lets others try
  TickSchedule(Duration turn) {
    this.turnNanos = turn.toNanos();
  }

  /// Returns the groups to tick now. The others are remembered for later calls.
  ///
  /// @param leaderless the groups that have reported since the last call that they need a leader
  /// @param busy the other groups that have requested a tick since then
  SortedSet<Long> next(Collection<Long> leaderless, Collection<Long> busy, long now) {
    Map<Long, Long> next = new HashMap<>();
    for (long group : leaderless) {
      @Nullable Long since = turns.get(group);
      if (since != null && now - since < turnNanos) {
        next.put(group, since);
      } else if (group == SystemPartition.ID) {
        awaitingTurn.addFirst(group);
      } else {
        awaitingTurn.add(group);
      }
    }
    while (next.size() < REPLICAS_MAX && !awaitingTurn.isEmpty()) {
      next.put(awaitingTurn.removeFirst(), now);
    }
    turns = next;

    SortedSet<Long> due = new TreeSet<>(turns.keySet());
    awaitingTick.addAll(busy);
    for (int i = 0; i < REPLICAS_MAX && !awaitingTick.isEmpty(); i++) {
      due.add(awaitingTick.removeFirst());
    }
    return due;
  }

  boolean isEmpty() {
    return awaitingTurn.isEmpty() && awaitingTick.isEmpty();
  }
}
