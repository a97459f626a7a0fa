package dev.evenkeel.engine.paxos;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The disk state that other nodes report in their heartbeats. A leader uses it to decide whether
/// another member could do better; safety does not depend on it. Thread-safe.
public final class PeerDisks {
  private final Support support;
  private final Map<Long, State> others = new ConcurrentHashMap<>();

  /// Whether any node's latest report said that its log is full.
  private volatile boolean anyFull;

  /// The state of a node's disks.
  ///
  /// @param full the log is out of space, so the node cannot promise or accept
  /// @param stalled the store rejects writes, so the node cannot lead
  /// @param slow log writes are so slow that another node should lead
  public record State(boolean full, boolean stalled, boolean slow) {
    public static final State HEALTHY = new State(false, false);

    /// Creates a state in which the log is not slow.
    public State(boolean full, boolean stalled) {
      this(full, stalled, false);
    }
  }

  PeerDisks(Support support) {
    this.support = support;
  }

  /// Records the disk state reported by a node.
  public void onReport(long node, State state) {
    others.put(node, state);
    anyFull = others.values().stream().anyMatch(State::full);
  }

  boolean isAnyFull() {
    return anyFull;
  }

  /// Whether the node is reachable and its disks allow it to lead a group.
  public boolean acceptsWrites(long node, long now) {
    return hasSpace(node, now) && !state(node).stalled;
  }

  /// Whether the node is reachable and its log has free space.
  boolean hasSpace(long node, long now) {
    return !state(node).full && support.isGiven(node, now);
  }

  /// Whether the node is reachable and its log is full.
  boolean isFull(long node, long now) {
    return state(node).full && support.isGiven(node, now);
  }

  /// Returns the state that the node last reported.
  public State state(long node) {
    return others.getOrDefault(node, State.HEALTHY);
  }
}
