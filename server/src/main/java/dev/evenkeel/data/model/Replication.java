package dev.evenkeel.data.model;

import java.util.List;

/// The part of a [GlobalTable] that each of its partitions stores.
///
/// @param id see [GlobalDefinition]
/// @param self the number of the local replica
/// @param membership the generation that last changed the set of replicas
/// @param peers the numbers of the other replicas, in ascending order
public record Replication(long id, int self, long membership, List<Integer> peers, Mode mode) {
  /// Whether clients can write to the replica. It accepts replicated writes in every mode.
  public enum Mode {
    /// The replica is new and incomplete.
    FILLING,
    WRITABLE,
    /// The replica is outdated, is leaving its global table, or has been removed from it.
    READ_ONLY
  }

  public Replication {
    peers = List.copyOf(peers);
  }

  /// Whether this region deletes the table's expired items.
  public boolean sweeps() {
    return mode == Mode.WRITABLE && (peers.isEmpty() || self < peers.getFirst());
  }
}
