package dev.evenkeel.service.index;

import dev.evenkeel.cluster.message.IndexPosition;
import dev.evenkeel.data.model.Partition;

/// One index partition's progress on one table partition; see [Targets]. Not thread-safe.
final class Target {
  enum State {
    READY,
    /// A request is in flight.
    BUSY,
    /// The last request failed, and the next one is due at `pausedUntil`.
    PAUSED
  }

  final Partition partition;

  /// A position up to which nothing remains to be sent. It is ahead of the stored position if the
  /// changes and items in between do not affect this index partition.
  IndexPosition position;

  /// Whether the index partition must report its position before it receives changes.
  boolean needsProbe;

  State state = State.READY;

  /// On the monotonic clock.
  long pausedUntil;

  /// The approximate number of undelivered changes when the last batch was planned.
  long backlog;

  Target(Partition partition, IndexPosition position, boolean needsProbe) {
    this.partition = partition;
    this.position = position;
    this.needsProbe = needsProbe;
  }

  /// Records the position that the index partition has stored.
  void onStored(IndexPosition reported) {
    // A later position replaces the known one entirely. Its sender may have had a lower backfill
    // cursor, and then skipped changes above that cursor.
    position = reported.upTo().compareTo(position.upTo()) > 0 ? reported : position.max(reported);
    needsProbe = false;
    state = State.READY;
  }

  void pause(long until) {
    state = State.PAUSED;
    pausedUntil = until;
  }
}
