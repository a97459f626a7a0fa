package dev.evenkeel.replication.replica;

import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.storage.Batch;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.storage.KeyRange;
import dev.evenkeel.engine.storage.StoreSalvage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The key ranges that a salvaged store lacks. They are recorded in the store until [GroupRecovery]
/// has discarded the data of the replicas that they overlap.
///
/// ```
/// key = table 0 ‖ kind ‖ from ‖ to      value = to
/// ```
public final class LostRanges {
  private static final StoredKeys.Range RECORDS = StoredKeys.all(0, StoredKeys.Kind.LOST_RANGE);

  /// A node that loses the states of its replicas has lost promises, so it needs a new identity.
  public static final StoreSalvage.Loss LOSS =
      new StoreSalvage.Loss() {
        @Override
        public boolean isFatal(KeyRange lost) {
          StoredKeys.Range states = StoredKeys.all(0, StoredKeys.Kind.REPLICA_STATE);
          return lost.overlaps(states.from(), states.to());
        }

        @Override
        public void record(KeyRange lost, Batch batch) {
          byte[] prefix = RECORDS.from();
          int length = prefix.length + lost.from().length + lost.to().length;
          batch.put(
              ByteBuffer.allocate(length).put(prefix).put(lost.from()).put(lost.to()).array(),
              lost.to());
        }
      };

  private final List<KeyRange> ranges;

  public LostRanges(List<KeyRange> ranges) {
    this.ranges = new ArrayList<>(ranges);
  }

  static LostRanges load(ItemStore store) throws IOException {
    List<KeyRange> ranges = new ArrayList<>();
    try (Cursor cursor = store.scan(RECORDS.from(), RECORDS.to(), false)) {
      while (cursor.next()) {
        byte[] key = cursor.key();
        byte[] to = cursor.value();
        ranges.add(
            new KeyRange(
                Arrays.copyOfRange(key, RECORDS.from().length, key.length - to.length), to));
      }
    }
    return new LostRanges(ranges);
  }

  boolean isEmpty() {
    return ranges.isEmpty();
  }

  /// Whether any of the replica's data is lost.
  public boolean affects(ReplicaState state) {
    Partition partition = state.partition();
    return overlaps(
        state.isSplit() ? PartitionKeys.ofGroup(partition) : PartitionKeys.everything(partition));
  }

  private boolean overlaps(List<StoredKeys.Range> keys) {
    return keys.stream()
        .anyMatch(each -> ranges.stream().anyMatch(lost -> lost.overlaps(each.from(), each.to())));
  }

  /// Treats a partition's items as lost if its per-group data is. The log may hold a split, whose
  /// children would copy that data.
  void extendToItems(ReplicaState state, ItemStore store) throws IOException {
    if (state.hasItems() && overlaps(PartitionKeys.ofGroup(state.partition()))) {
      StoredKeys.Range items = PartitionKeys.items(state.partition());
      KeyRange lost = new KeyRange(items.from(), items.to());
      ranges.add(lost);
      try (Batch batch = store.batch()) {
        LOSS.record(lost, batch);
        store.writeBlocking(batch);
      }
    }
  }

  /// Deletes the records.
  void clear(Batch batch) {
    batch.deleteRange(RECORDS.from(), RECORDS.to());
  }
}
