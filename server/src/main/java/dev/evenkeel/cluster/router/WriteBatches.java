package dev.evenkeel.cluster.router;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.WriteOutcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/// Groups writes into requests by partition. Each request is limited to what fits in one log entry
/// and in one message between nodes.
final class WriteBatches {
  private final List<Batch> batches = new ArrayList<>();
  private final int writes;

  /// @param indexes the indexes of this batch's writes in the original list
  record Batch(Request.BatchWrite request, List<Integer> indexes) {}

  /// @param groups returns the destination group of a write
  WriteBatches(List<ItemWrite> writes, ToLongFunction<ItemWrite> groups) {
    this.writes = writes.size();
    Map<Long, Batch> open = new LinkedHashMap<>();
    Map<Long, Long> bytes = new LinkedHashMap<>();
    for (int index = 0; index < writes.size(); index++) {
      ItemWrite write = writes.get(index);
      long group = groups.applyAsLong(write);
      Batch batch = open.get(group);
      if (batch == null
          || batch.indexes.size() == Request.WRITES_MAX
          || bytes.getOrDefault(group, 0L) >= Request.BATCH_BYTES) {
        batch = new Batch(new Request.BatchWrite(group, new ArrayList<>()), new ArrayList<>());
        batches.add(batch);
        open.put(group, batch);
        bytes.put(group, 0L);
      }
      batch.request.writes().add(write);
      batch.indexes.add(index);
      bytes.merge(group, (long) write.bytes(), Long::sum);
    }
  }

  List<Request.BatchWrite> requests() {
    return batches.stream().map(Batch::request).toList();
  }

  /// Returns the outcome of each write, in the original order.
  ///
  /// @param outcomes one outcome per request
  List<WriteOutcome.Part> parts(List<WriteOutcome> outcomes) {
    WriteOutcome.Part[] parts = new WriteOutcome.Part[writes];
    for (int i = 0; i < batches.size(); i++) {
      List<Integer> indexes = batches.get(i).indexes;
      for (int j = 0; j < indexes.size(); j++) {
        parts[indexes.get(j)] =
            outcomes.get(i) instanceof WriteOutcome.Batch(var done)
                ? done.get(j)
                : new WriteOutcome.Part.NotDone(outcomes.get(i));
      }
    }
    return List.of(parts);
  }
}
