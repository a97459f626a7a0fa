package dev.evenkeel.engine.storage;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Records the values overwritten since the last flush, so that a simulated crash can restore them.
/// Guarded by the store's lock.
final class UndoLog {
  private final Deque<List<Replaced>> batches = new ArrayDeque<>();

  /// Starts recording a new batch.
  void begin() {
    batches.addLast(new ArrayList<>());
  }

  /// Records an overwritten value for the current batch.
  void replaced(byte[] key, byte @Nullable [] value) {
    batches.getLast().add(new Replaced(key, value));
  }

  void clear() {
    batches.clear();
  }

  int size() {
    return batches.size();
  }

  /// Passes overwritten values to `restore`, newest first, until only the `keep` oldest batches
  /// remain.
  void unwind(int keep, Consumer<Replaced> restore) {
    while (batches.size() > keep) {
      batches.removeLast().reversed().forEach(restore);
    }
  }

  /// A key's value before a change, or null if it had none.
  @SuppressWarnings("ArrayRecordComponent")
  record Replaced(byte[] key, byte @Nullable [] value) {}
}
