package dev.evenkeel.replication.replica;

import org.jspecify.annotations.Nullable;

/// The progress of copying a replica from other nodes, in bytes of items.
public record Rebuild(boolean isRunning, long doneBytes, long totalBytes, long sinceMillis) {
  /// Returns null unless the replica is being rebuilt, or was since it was opened. Thread-safe.
  public static @Nullable Rebuild of(StorageReplica replica) {
    return replica.snapshotInstaller().progress();
  }
}
