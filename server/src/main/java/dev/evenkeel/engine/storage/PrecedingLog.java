package dev.evenkeel.engine.storage;

import java.util.concurrent.CompletableFuture;

/// The log whose entries a store applies. Positions count its records. Thread-safe.
///
/// An entry can be applied before the local log has it, because the other members have chosen it. A
/// store that became durable first would restart with a state that its log does not lead to. As the
/// leader, that replica could update its peers only by copying all items, which discards their logs
/// before they are archived. A flush therefore waits for the log.
public interface PrecedingLog {
  /// Returns the position after all records that have been appended.
  long appended();

  /// Returns the position up to which the records are durable, or never will be.
  long durable();

  /// Completes once [#durable] has reached the position.
  CompletableFuture<Void> sync(long position);
}
