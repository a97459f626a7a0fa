package dev.evenkeel.engine.paxos.world;

import dev.evenkeel.engine.paxos.Ballot;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Entry;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.paxos.Value;
import java.util.Arrays;

/// A replica's simulated store, represented by a hash of all applied entries. A crash loses
/// unflushed state.
final class Store {
  /// @param applied the last applied slot, or −1 if there is no state
  /// @param hash the hash of all applied entries
  /// @param ballot the ballot in which the entry at `applied` was accepted
  /// @param configurationSlot the slot of the entry that introduced the configuration
  record State(
      long applied,
      Ballot ballot,
      long hash,
      long configurationSlot,
      Configuration configuration) {}

  private State durable;
  private State state;

  Store(State state) {
    this.state = state;
    this.durable = state;
  }

  static State initial(Configuration first) {
    return new State(0, Ballot.NONE, 0, 0, first);
  }

  static State empty(Configuration first) {
    return new State(-1, Ballot.NONE, 0, 0, first);
  }

  static long hash(long before, Entry entry) {
    long mixed = (before ^ entry.slot()) * 0x9E3779B97F4A7C15L + digest(entry.value());
    return mixed ^ mixed >>> 29;
  }

  /// Returns a hash of the value that is stable across runs.
  static long digest(Value value) {
    return switch (value) {
      case Value.Noop _ -> 1;
      case Value.Command(var bytes) -> 31L * Arrays.hashCode(bytes) + 2;
      case Value.Reconfigure(var next) -> {
        long digest = 3 + next.generation();
        for (Member member : next.members()) {
          digest =
              1_000_003 * digest + 2 * member.node() + (member.kind() == Member.Kind.LOG ? 1 : 0);
        }
        yield digest;
      }
      case Value.Split _ -> throw new AssertionError("nobody splits this group");
    };
  }

  State state() {
    return state;
  }

  State durable() {
    return durable;
  }

  void apply(Entry entry) {
    boolean changes = entry.value() instanceof Value.Reconfigure;
    state =
        new State(
            entry.slot(),
            entry.ballot(),
            hash(state.hash, entry),
            changes ? entry.slot() : state.configurationSlot,
            entry.value() instanceof Value.Reconfigure(var next) ? next : state.configuration);
  }

  void flush() {
    durable = state;
  }

  /// Durably installs a copy of another replica's state.
  void install(State other) {
    state = other;
    durable = other;
  }

  void crash() {
    state = durable;
  }
}
