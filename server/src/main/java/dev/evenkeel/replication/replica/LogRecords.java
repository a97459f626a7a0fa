package dev.evenkeel.replication.replica;

import dev.evenkeel.data.codec.PartitionCodec;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.paxos.AcceptorRecord;
import dev.evenkeel.engine.paxos.Ballot;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.RecordFormat;
import dev.evenkeel.engine.wal.AppendOutcome;
import dev.evenkeel.engine.wal.LogGroup;
import dev.evenkeel.engine.wal.LogRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// Maps an acceptor's durable state to records in the node's log. Entries are indexed by slot and
/// can be read back; promises and bases are only replayed during recovery. The payload uses the
/// Paxos record format.
final class LogRecords {
  /// The most bytes that a record's payload adds to its command.
  static final int OVERHEAD_BYTES_MAX = 64;

  private static final byte ACCEPTED = 1;
  private static final byte PROMISED = -1;
  private static final byte BASED = -2;

  /// Like `BASED`, but prefixed with the partition.
  private static final byte BASED_PARTITION = -3;

  /// The first record of a split child: the partition, the parent's group (8), the initial ballot's
  /// round (8) and node (8), and then a `BASED` payload for the slot of the split.
  private static final byte CHILD_START = -4;

  private LogRecords() {}

  /// A record in the form that the log accepts.
  @SuppressWarnings("ArrayRecordComponent")
  record Encoded(byte kind, long ballot, long slot, byte[] payload) {
    AppendOutcome appendTo(LogGroup log) {
      return log.append(kind, ballot, slot, payload);
    }

    AppendOutcome appendDeferredTo(LogGroup log) {
      return log.appendDeferred(kind, ballot, slot, payload);
    }
  }

  /// @param newestSlot the slot stored with a promise, so that it is retained as long as the
  ///   entries before it
  static Encoded encode(AcceptorRecord record, long newestSlot) {
    byte[] payload = RecordFormat.encode(record);
    return switch (record) {
      case AcceptorRecord.Accepted(var entry, _) ->
          new Encoded(ACCEPTED, entry.ballot().round(), entry.slot(), payload);
      case AcceptorRecord.Promised(var ballot) ->
          new Encoded(PROMISED, ballot.round(), newestSlot, payload);
      case AcceptorRecord.Based(var slot, _) -> new Encoded(BASED, 0, slot, payload);
    };
  }

  /// Returns the first record of a replica. It identifies the partition in case the store loses the
  /// replica's state.
  static Encoded first(Partition partition, AcceptorRecord.Based base) {
    Encoded based = encode(base, 0);
    if (partition.isWhole()) {
      return based;
    }
    byte[] part = PartitionCodec.encode(partition);
    byte[] payload =
        ByteBuffer.allocate(part.length + based.payload.length)
            .put(part)
            .put(based.payload)
            .array();
    return new Encoded(BASED_PARTITION, 0, based.slot, payload);
  }

  /// The starting point of a split child.
  ///
  /// @param first the ballot of the child's initial promise
  /// @param slot the slot of the split
  /// @param configuration the configuration in effect at that slot
  record ChildStart(
      Partition partition, long parent, Ballot first, long slot, Configuration configuration) {}

  /// Returns the first record of a split child.
  static Encoded firstOfChild(ChildStart childStart) {
    byte[] part = PartitionCodec.encode(childStart.partition);
    byte[] based =
        RecordFormat.encode(new AcceptorRecord.Based(childStart.slot, childStart.configuration));
    byte[] payload =
        ByteBuffer.allocate(part.length + 3 * Long.BYTES + based.length)
            .put(part)
            .putLong(childStart.parent)
            .putLong(childStart.first.round())
            .putLong(childStart.first.node())
            .put(based)
            .array();
    return new Encoded(CHILD_START, 0, childStart.slot, payload);
  }

  /// Decodes the first record of a split child, or returns null for any other kind.
  static @Nullable ChildStart childStart(long group, byte kind, ByteBuffer payload)
      throws IOException {
    if (kind != CHILD_START) {
      return null;
    }
    ByteBuffer in = payload.slice();
    Partition partition = PartitionCodec.decode(group, in);
    long parent = in.getLong();
    Ballot first = new Ballot(in.getLong(), in.getLong());
    if (decode(in) instanceof AcceptorRecord.Based(var slot, var configuration)) {
      return new ChildStart(partition, parent, first, slot, configuration);
    }
    throw new IOException("the log record of a split child has no configuration");
  }

  /// Returns the partition that a first record names, consuming it from the start of the payload.
  static Partition partition(long group, byte kind, ByteBuffer payload) {
    return kind == BASED_PARTITION ? PartitionCodec.decode(group, payload) : Partition.whole(group);
  }

  static AcceptorRecord decode(ByteBuffer payload) throws IOException {
    return RecordFormat.decode(payload);
  }

  static AcceptorRecord.Accepted accepted(LogRecord record) throws IOException {
    if (decode(ByteBuffer.wrap(record.payload())) instanceof AcceptorRecord.Accepted accepted) {
      return accepted;
    }
    throw new IOException("the log record is not an entry at slot " + record.slot());
  }
}
