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
record SalvagedGroup(
    ReplicaState state,
    List<Integer> members,
    String origin,
    boolean isComplete,
    long completeMicros,
    PartitionSchema schema,
    Map<Transaction, Long> locks) {
  long group() {
    return state.partition().group();
  }

  boolean isEmpty() {
    return origin.isEmpty();
  }
}
