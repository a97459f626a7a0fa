package dev.evenkeel.replication.replica;

import java.util.List;

/// The commit times at which a node's replicas take a snapshot. Thread-safe.
///
/// Snapshots at unrelated slots of two partitions can hold half of a transaction. At one commit
/// time, each of its parts is either applied or locked. Commit times rise with every command, so a
/// replica takes the snapshot when it meets the first later command. A replica that receives a cut
/// after that has no snapshot.
public final class TimeCuts {
  /// @param id identifies the snapshot, like that of a digest entry; see [ScrubAccess#take]
  /// @param micros the last commit time that the snapshot includes
  /// @param isAwaited whether snapshots must stay until they are taken
  public record Cut(long id, long table, long micros, boolean isAwaited) {}

  private volatile List<Cut> cuts = List.of();

  public void set(List<Cut> next) {
    cuts = List.copyOf(next);
  }

  /// Returns the cuts that a replica has not passed yet.
  List<Cut> ahead(ReplicaState state) {
    List<Cut> all = cuts;
    return all.isEmpty()
        ? all
        : all.stream()
            .filter(
                cut -> cut.table == state.partition().table() && state.newestCommit() <= cut.micros)
            .toList();
  }

  boolean isAwaited(long id) {
    return cuts.stream().anyMatch(cut -> cut.id == id && cut.isAwaited);
  }
}
