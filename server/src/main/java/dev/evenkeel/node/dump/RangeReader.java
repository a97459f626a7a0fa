package dev.evenkeel.node.dump;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.engine.storage.CorruptStoreException;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.storage.KeyRange;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Reads a key range from a replica, and the keys of its damaged blocks from the next replica.
///
/// @param replicas the replicas that hold the whole range, the most recent first

record RangeReader(
    List<DumpedReplicas.Replica> replicas, DumpedReplicas.Sink sink, Set<String> problems) {
  /// @param next the first key that has not been read
  @SuppressWarnings("ArrayRecordComponent")
  private record Failure(byte[] next, IOException cause) {}

  void read(KeyRange range, int index) throws IOException {
    ItemStore store = replicas.get(index).store();
    if (replicas.get(index).state().appliedSlot() < replicas.getFirst().state().appliedSlot()) {
      problems.add("some items come from an older replica, because a file is damaged");
    }
    @Nullable Failure failure = copy(store, range.from(), range.to());
    while (failure != null) {
      byte[] end = endOfDamage(store, failure, range.to());
      if (index + 1 < replicas.size()) {
        read(new KeyRange(failure.next, end), index + 1);
      } else {
        problems.add("some items are in a damaged or missing file");
      }
      failure = Arrays.equals(end, range.to()) ? null : copy(store, end, range.to());
    }
  }

  private @Nullable Failure copy(ItemStore store, byte[] from, byte[] to) throws IOException {
    byte[] next = from;
    try (Cursor cursor = store.scanOnce(from, to)) {
      while (true) {
        try {
          if (!cursor.next()) {
            return null;
          }
        } catch (IOException e) {
          return new Failure(next, e);
        }
        sink.accept(BinaryItem.wrap(cursor.value()));
        next = StoredKeys.successor(cursor.key());
      }
    }
  }

  /// Returns the key at which to retry, or the limit if there is none before it.
  private static byte[] endOfDamage(ItemStore store, Failure failure, byte[] limit) {
    try {
      List<KeyRange> gaps =
          failure.cause instanceof CorruptStoreException damage
              ? Objects.requireNonNull(store.files()).unreadable(damage)
              : List.of();
      return gaps.stream()
          .map(KeyRange::to)
          .filter(end ->
              Arrays.compareUnsigned(failure.next, end) < 0
                  && Arrays.compareUnsigned(end, limit) < 0)
          .min(Arrays::compareUnsigned)
          .orElse(limit);
    } catch (IOException _) {
      return limit;
    }
  }
}
