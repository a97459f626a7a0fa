package dev.evenkeel.node.dump;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.engine.storage.KeyRange;
import dev.evenkeel.engine.storage.ReadableScan;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/// Reads a key range from a replica, and the keys of its damaged blocks from the next replica.
///
/// @param replicas the replicas that hold the whole range, the most recent first
record RangeReader(
    List<DumpedReplicas.Replica> replicas, DumpedReplicas.Sink sink, Set<String> problems) {

  void read(KeyRange range, int index) throws IOException {
    DumpedReplicas.Replica replica = replicas.get(index);
    if (!replica.state().hasItems()) {
      problems.add("some items are missing or outdated, because their replica was being rebuilt");
    } else if (replica.state().appliedSlot() < replicas.getFirst().state().appliedSlot()) {
      problems.add("some items come from an older replica, because a file is damaged");
    }
    new ReadableScan(
            replica.store(),
            (_, value) -> sink.accept(BinaryItem.wrap(value)),
            gap -> {
              if (index + 1 < replicas.size()) {
                read(gap, index + 1);
              } else {
                problems.add("some items are in a damaged or missing file");
              }
            })
        .run(range.from(), range.to());
  }
}
