package dev.evenkeel.engine.wal;

import org.jspecify.annotations.Nullable;

/// A record waiting to be written. Also serves as a list node in [AppendQueue].
final class PendingRecord {
  final LogGroup group;
  final byte kind;
  final long ballot;
  final long slot;
  final byte[] payload;

  /// The record's append number within its group; 0 until it is appended.
  long sequence;

  @Nullable PendingRecord next;

  PendingRecord(LogGroup group, byte kind, long ballot, long slot, byte[] payload) {
    this.group = group;
    this.kind = kind;
    this.ballot = ballot;
    this.slot = slot;
    this.payload = payload;
  }

  /// Returns the record's size within a batch.
  int bytes() {
    return RecordFormat.bytes(payload.length);
  }

  /// Returns the record's worst-case size on disk, which applies when it is alone in its batch.
  int cost() {
    return SegmentFormat.blocks(bytes());
  }
}
