package dev.evenkeel.engine.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/// Converts RocksDB errors into an [IOException] that names the location and the remedy.
///
/// @param onFailure see [RocksItemStore#open]
record RocksFailure(Path directory, Consumer<IOException> onFailure) {
  /// Converts a read error.
  IOException of(String operation, RocksDBException cause) {
    return of(operation, cause, CorruptStoreException.Scope.BLOCKS);
  }

  private IOException of(
      String operation, RocksDBException cause, CorruptStoreException.Scope scope) {
    String message = message(operation, cause);
    return isCorruption(cause)
        ? report(new CorruptStoreException(message, scope, cause))
        : new IOException(message, cause);
  }

  /// Reports damage to a part of the store without which no key can be used.
  CorruptStoreException ofMetadata(String problem) {
    return report(
        new CorruptStoreException(
            "ordered store " + directory + ": " + problem,
            CorruptStoreException.Scope.METADATA,
            null));
  }

  private CorruptStoreException report(CorruptStoreException damage) {
    onFailure.accept(damage);
    return damage;
  }

  /// Converts a write or flush error. After any I/O error other than a full disk, including an
  /// earlier one in the background, RocksDB rejects all further writes.
  IOException ofWrite(String operation, RocksDBException cause) {
    if (isStall(cause)) {
      return new StalledStoreException(message(operation, cause));
    }
    if (!is(cause, Status.Code.IOError) || isFull(cause)) {
      return of(operation, cause, CorruptStoreException.Scope.WRITES);
    }
    StoppedStoreException stopped = new StoppedStoreException(message(operation, cause));
    stopped.initCause(cause);
    onFailure.accept(stopped);
    return stopped;
  }

  private String message(String operation, RocksDBException cause) {
    return "ordered store "
        + directory
        + ": "
        + operation
        + " failed: "
        + text(cause)
        + advice(cause);
  }

  private static String advice(RocksDBException cause) {
    if (isCorruption(cause)) {
      return ". This file is corrupt: check the device; if there are no"
          + " peers to rebuild the node, restore a backup; do not delete individual files";
    }
    if (isFull(cause)) {
      return ". The disk is full: free some space; the store resumes automatically within seconds";
    }
    return "";
  }

  static boolean isCorruption(RocksDBException cause) {
    return is(cause, Status.Code.Corruption);
  }

  static boolean isFull(RocksDBException cause) {
    @Nullable Status status = cause.getStatus();
    return status != null && status.getSubCode() == Status.SubCode.NoSpace;
  }

  /// Whether a write was rejected because it would have had to wait.
  static boolean isStall(RocksDBException cause) {
    return is(cause, Status.Code.Incomplete);
  }

  /// Whether an iterator stopped because one step skipped too many entries.
  static boolean isInterruptedStep(RocksDBException cause) {
    return is(cause, Status.Code.Incomplete) && text(cause).contains("Too many internal keys");
  }

  /// Whether a memory-only read failed because it needs the disk.
  static boolean isOutsideMemory(RocksDBException cause) {
    return is(cause, Status.Code.Incomplete);
  }

  private static boolean is(RocksDBException cause, Status.Code code) {
    @Nullable Status status = cause.getStatus();
    return status != null && status.getCode() == code;
  }

  private static String text(RocksDBException cause) {
    @Nullable Status status = cause.getStatus();
    if (status == null) {
      return String.valueOf(cause.getMessage());
    }
    @Nullable String state = status.getState();
    return status.getCode() + (state == null || state.isBlank() ? "" : ": " + state);
  }
}
