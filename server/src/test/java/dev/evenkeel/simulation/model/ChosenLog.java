package dev.evenkeel.simulation.model;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The log that the group has agreed on, and how much of it each node knows.
final class ChosenLog {
  /// Element `i` is the digest of the entry in slot `i + 1`.
  private long[] digests = new long[64];

  /// Element `i` is the lowest ballot that counted a quorum for slot `i + 1`.
  private final List<AbstractBallot> counted = new ArrayList<>();

  /// The last chosen slot. A leader has counted a quorum for every slot up to it.
  private long last;

  private final Map<Long, Long> known = new HashMap<>();
  private final Map<Long, Long> stored = new HashMap<>();

  /// Maps the slot of each configuration change to the configuration in effect after it.
  private final TreeMap<Long, AbstractConfiguration> history = new TreeMap<>();

  /// Maps the digest of each configuration entry to the new configuration.
  private final Map<Long, AbstractConfiguration> changes = new HashMap<>();

  private long archived;
  private long safe;

  ChosenLog(AbstractConfiguration first) {
    history.put(0L, first);
  }

  long last() {
    return last;
  }

  boolean isChosen(long slot) {
    return slot <= last;
  }

  long digest(long slot) {
    return digests[Math.toIntExact(slot - 1)];
  }

  /// Records the next slot as chosen.
  void choose(long slot, long digest) {
    if (slot > digests.length) {
      digests = Arrays.copyOf(digests, digests.length * 2);
    }
    digests[Math.toIntExact(slot - 1)] = digest;
    last = slot;
    AbstractConfiguration next = changes.get(digest);
    if (next != null) {
      history.put(slot, next);
      settle();
    }
  }

  /// Records that the ballot has counted a quorum for the slot.
  void count(long slot, AbstractBallot ballot) {
    int at = Math.toIntExact(slot - 1);
    if (at == counted.size()) {
      counted.add(ballot);
    } else if (ballot.isBelow(counted.get(at))) {
      counted.set(at, ballot);
    }
  }

  /// Returns the lowest ballot that counted a quorum for a chosen slot.
  AbstractBallot counted(long slot) {
    return counted.get(Math.toIntExact(slot - 1));
  }

  /// Returns the configuration in effect at a slot, which is set by the latest configuration entry
  /// before it.
  AbstractConfiguration configuration(long slot) {
    return history.lowerEntry(slot).getValue();
  }

  /// Returns the configuration in effect after the last chosen slot.
  AbstractConfiguration current() {
    return history.lastEntry().getValue();
  }

  /// Returns the slot of the entry that introduced the current configuration, or 0 for the initial
  /// one.
  long configurationSlot() {
    return history.lastKey();
  }

  void change(long digest, AbstractConfiguration next) {
    changes.put(digest, next);
  }

  @Nullable AbstractConfiguration change(long digest) {
    return changes.get(digest);
  }

  long known(long node) {
    return known.getOrDefault(node, 0L);
  }

  void know(long node, long slot) {
    known.put(node, slot);
  }

  long archived() {
    return archived;
  }

  void archive(long slot) {
    archived = slot;
  }

  void store(long node, long slot) {
    stored.merge(node, slot, Math::max);
    settle();
  }

  private void settle() {
    long everywhere = current().storage().stream().mapToLong(this::stored).min().orElse(0);
    safe = Math.max(safe, everywhere);
  }

  long stored(long node) {
    return stored.getOrDefault(node, 0L);
  }

  /// Returns the slot up to which entries can be recovered without the members' logs. They are
  /// either archived or were once in the store of every storage replica, and any replica added
  /// since started with them.
  long safe() {
    return Math.max(archived, safe);
  }
}
