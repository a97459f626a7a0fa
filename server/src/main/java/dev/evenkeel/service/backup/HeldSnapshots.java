package dev.evenkeel.service.backup;

import dev.evenkeel.data.model.BackupPositions.Position;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.replication.replica.ArchivedLog;
import dev.evenkeel.replication.replica.StorageReplica;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The snapshots that this process keeps for backups in progress. They outlive a replica's
/// leadership, split and removal, but not the process. Thread-safe.
public final class HeldSnapshots implements AutoCloseable {
  private record Key(String backup, Position position) {}

  /// @param node the node whose replica has the items
  private record Held(long node, Cursor items) {}

  private final ReentrantLock lock = new ReentrantLock();

  /// Cursors over the items. This field and those below are guarded by `lock`.
  private final Map<Key, Held> cursors = new LinkedHashMap<>();

  /// The snapshot that is being written. If it is released meanwhile, the writer closes it.
  private @Nullable Held inUse;

  private boolean isClosed;

  /// Takes a snapshot on a leader. Holding the lease both before and after guarantees that it
  /// contains every acknowledged write.
  ///
  /// @return null if the replica does not serve the items
  static ArchivedLog.@Nullable Snapshot current(StorageReplica replica) throws IOException {
    if (!replica.serves()) {
      return null;
    }
    ArchivedLog.Snapshot snapshot = replica.progress().archived().snapshot();
    // The partition of a deleted table keeps its stream, but no longer has the items.
    if (replica.serves() && !replica.schema().isRetired()) {
      return snapshot;
    }
    snapshot.close();
    return null;
  }

  /// Takes ownership of the snapshot of a node's replica. Blocks.
  void add(String backup, Position position, long node, ArchivedLog.Snapshot snapshot)
      throws IOException {
    Held added = new Held(node, ResolvedItems.of(snapshot, position));
    if (locked(() -> isClosed || cursors.putIfAbsent(new Key(backup, position), added) != null)) {
      added.items.close();
    }
  }

  boolean has(String backup, Position position) {
    return locked(() -> cursors.containsKey(new Key(backup, position)));
  }

  /// Writes a snapshot, if it is held, and keeps it for a retry. Only one thread may call this.
  void write(String backup, Position position, BackupParts parts) throws IOException {
    Key key = new Key(backup, position);
    @Nullable Held found =
        locked(
                () -> {
                  inUse = cursors.get(key);
                  return Optional.ofNullable(inUse);
                })
            .orElse(null);
    if (found == null) {
      return;
    }
    try {
      found.items.rewind();
      parts.write(position.partition(), found.node, found.items, () -> !has(backup, position));
    } finally {
      boolean isReleased =
          locked(() -> {
            inUse = null;
            return !found.equals(cursors.get(key));
          });
      if (isReleased) {
        found.items.close();
      }
    }
  }

  /// Releases the snapshots whose backup ID and position match.
  void release(BiPredicate<String, Position> filter) {
    lock.lock();
    try {
      for (Key key : List.copyOf(cursors.keySet())) {
        @Nullable Held released =
            filter.test(key.backup, key.position) ? cursors.remove(key) : null;
        if (released != null && !released.equals(inUse)) {
          released.items.close();
        }
      }
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void close() {
    lock.lock();
    try {
      isClosed = true;
      release((_, _) -> true);
    } finally {
      lock.unlock();
    }
  }

  private <T> T locked(Supplier<T> work) {
    lock.lock();
    try {
      return work.get();
    } finally {
      lock.unlock();
    }
  }
}
