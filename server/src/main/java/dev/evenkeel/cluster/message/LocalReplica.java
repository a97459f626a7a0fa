package dev.evenkeel.cluster.message;

import dev.evenkeel.platform.telemetry.CallTimer;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A replica in this process, which receives requests as objects instead of messages. Thread-safe.
///
/// Deadlines are on the node's monotonic clock and are accurate to about 50 ms. Each `done`
/// callback is called exactly once. The replica times its waits, and the caller assigns the time
/// after the last one to storage.
public interface LocalReplica {
  /// Returns the ID of the replication group.
  long group();

  /// Whether the replica is currently serving as its group's leader.
  boolean serves();

  /// Handles a request of any kind.
  ///
  /// @param deadline the deadline, at which a pending write completes with an unknown outcome
  /// @param done called on any thread
  void handle(Request request, long deadline, CallTimer timer, Consumer<Outcome> done);

  // Fast paths for the most common requests. They avoid the request wrapper or run on the caller's
  // thread.

  /// @param done called on any thread
  void write(ItemWrite write, long deadline, CallTimer timer, Consumer<WriteOutcome> done);

  /// Reads an item from the applied state.
  ///
  /// @param key the stored key
  /// @param consistent whether the read must reflect all acknowledged writes, which requires this
  ///   replica to be the leader
  /// @param done called on the calling thread if the item is in memory
  void read(byte[] key, boolean consistent, CallTimer timer, Consumer<ReadOutcome> done);

  /// Reads a small page from memory. Never blocks.
  ///
  /// @return null if the page is large or not in memory, or if this replica cannot serve it; the
  ///   caller then falls back to the blocking read
  @Nullable Page readMemory(PageRead read, boolean consistent, CallTimer timer);

  /// Reads a page. Blocks on disk I/O.
  ///
  /// @param abandoned once this returns true, the page may end early
  PageOutcome read(PageRead read, boolean consistent, BooleanSupplier abandoned, CallTimer timer);

  /// Reads change records. Blocks on disk I/O.
  ChangesOutcome read(Request.ReadChanges request, CallTimer timer);

  /// Lists the transactions in the applied state that have been pending since `micros` (epoch
  /// microseconds) or earlier.
  ///
  /// @param done called on any thread
  void pendingTransactions(long micros, Consumer<List<PendingTransaction>> done);
}
