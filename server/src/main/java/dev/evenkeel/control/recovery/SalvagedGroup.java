package dev.evenkeel.control.recovery;

import dev.evenkeel.cluster.message.Transaction;
import dev.evenkeel.data.model.PartitionSchema;
import dev.evenkeel.replication.replica.ReplicaState;
import java.util.List;
import java.util.Map;

/// The best surviving state of one group.
///
/// @param members the numbers of the nodes that form the new group
/// @param origin where the state comes from, for the plan; empty if nothing has survived
/// @param isComplete whether the state provably has every acknowledged write
/// @param completeMicros the time up to which it has every write in any case
/// @param locks the bytes that each open transaction has locked
/// @param remnants what fills the group, if its state is empty
record SalvagedGroup(
    ReplicaState state,
    List<Integer> members,
    String origin,
    boolean isComplete,
    long completeMicros,
    PartitionSchema schema,
    Map<Transaction, Long> locks,
    List<Remnant> remnants) {
  long group() {
    return state.partition().group();
  }

  boolean isEmpty() {
    return origin.isEmpty();
  }

  SalvagedGroup filledFrom(List<Remnant> found) {
    return new SalvagedGroup(
        state,
        List.of(found.getFirst().source().node),
        origin,
        false,
        completeMicros,
        schema,
        locks,
        found);
  }

  /// Returns the approximate size of the data, without compression.
  long bytes() {
    return (state.isSplit()
            ? 0
            : state.totals().pairs().stream().mapToLong(each -> each.bytes()).sum())
        + remnants.stream().mapToLong(Remnant::bytes).sum();
  }
}
