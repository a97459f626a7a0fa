package dev.evenkeel.engine.paxos;

import java.util.List;

/// Tracks the latest chosen configuration, which applies to every slot after its own.
///
/// Nothing is proposed after a configuration entry until that entry is chosen (R6), so all open
/// slots share this configuration.
final class Configurations {
  private long slot;
  private Configuration current;

  /// @param slot the slot of the configuration's entry; 0 for a group's initial configuration
  Configurations(long slot, Configuration current) {
    this.slot = slot;
    this.current = current;
  }

  Configuration current() {
    return current;
  }

  /// Returns the slot of the entry that introduced the current configuration.
  long slot() {
    return slot;
  }

  /// Switches to a configuration whose entry has been chosen.
  void chosen(long at, Configuration next) {
    if (at <= slot || !current.mayBecome(next)) {
      throw new AssertionError(next + " at " + at + " does not follow " + current + " at " + slot);
    }
    slot = at;
    current = next;
  }

  /// Switches to the configuration in effect at the slot after which the log restarts.
  void based(long at, Configuration configuration) {
    slot = at;
    current = configuration;
  }

  /// Returns a member's zero-based position in the group's campaign order. The lost leader is left
  /// out of the order.
  long turn(long member, long lostLeader, long group) {
    List<Long> turns =
        current().members().stream()
            .map(Member::node)
            .filter(node -> node == member || node != lostLeader)
            .toList();
    int index = turns.indexOf(member);
    return index < 0 ? turns.size() : Math.floorMod(index - group, turns.size());
  }
}
