package dev.evenkeel.cluster.message;

import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Member;

/// A partition's leader and group members, as reported by the leader.
///
/// @param leader the leader's node ID
/// @param generation the round of the leader's ballot; the higher one wins
public record Route(
    Partition partition, long leader, long generation, Configuration configuration) {
  private static final long PRIME = 0x9e3779b97f4a7c15L;

  public long group() {
    return partition.group();
  }

  /// Whether this route supersedes another route of the same group.
  public boolean isNewerThan(Route other) {
    return generation > other.generation
        || (generation == other.generation
            && configuration.generation() > other.configuration.generation());
  }

  /// Returns a fingerprint that distinguishes this route from other routes of its group.
  public long stamp() {
    return stamp(group(), leader, generation, configuration.generation());
  }

  /// Computes [#stamp()] from its components.
  public static long stamp(long group, long leader, long generation, long configuration) {
    return mix(mix(mix(mix(0, group), leader), generation), configuration);
  }

  /// Returns a hash of all fields that is stable across nodes and releases.
  public long hash() {
    long hash = mix(stamp(), partition.table());
    hash = mix(mix(hash, partition.from()), partition.to());
    for (Member member : configuration.members()) {
      hash = mix(mix(hash, member.node()), member.kind() == Member.Kind.STORAGE ? 1 : 2);
    }
    return hash;
  }

  private static long mix(long hash, Bytes bytes) {
    long mixed = mix(hash, bytes.length());
    for (byte each : bytes.array()) {
      mixed = mix(mixed, each);
    }
    return mixed;
  }

  private static long mix(long hash, long value) {
    long mixed = (hash ^ value) * PRIME;
    return mixed ^ mixed >>> 29;
  }
}
