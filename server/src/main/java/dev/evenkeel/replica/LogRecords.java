package dev.evenkeel.replica;

import dev.evenkeel.codec.PartitionCodec;
import dev.evenkeel.model.Partition;
import dev.evenkeel.paxos.AcceptorRecord;
import dev.evenkeel.paxos.Ballot;
import dev.evenkeel.paxos.Configuration;
import dev.evenkeel.paxos.RecordFormat;
import dev.evenkeel.wal.AppendOutcome;
import dev.evenkeel.wal.LogGroup;
import dev.evenkeel.wal.LogRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// Maps an acceptor's durable state to records in the node's log. Entries are indexed by slot and
/// can be read back; promises and bases are only replayed during recovery. The payload uses the
/// Paxos record format.
final class LogRecords {
  private static final byte ACCEPTED = 1;
  private static final byte PROMISED = -1;
  private static final byte BASED = -2;

  /// Like `BASED`, but prefixed with the partition.
  private static final byte BASED_DIVIDED = -3;

  /// The first record of a split child: the partition, the parent's group (8), the initial ballot's
  /// round (8) and node (8), and then a `BASED` payload for the slot of the split.
  private static final byte BORN = -4;

  private LogRecords() {}

  /// A record in the form that the log accepts.
  @SuppressWarnings("ArrayRecordComponent")
  record Line(byte kind, long ballot, long slot, byte[] payload) {
    AppendOutcome appendTo(LogGroup log) {
      return log.append(kind, ballot, slot, payload);
    }
  }

  /// @param newestSlot the slot stored with a promise, so that it is retained as long as the
  ///     entries before it
  static Line line(AcceptorRecord record, long newestSlot) {
    byte[] payload = RecordFormat.encode(record);
    return switch (record) {
      case AcceptorRecord.Accepted(var entry, _) ->
          new Line(ACCEPTED, entry.ballot().round(), entry.slot(), payload);
      case AcceptorRecord.Promised(var ballot) ->
          new Line(PROMISED, ballot.round(), newestSlot, payload);
      case AcceptorRecord.Based(var slot, _) -> new Line(BASED, 0, slot, payload);
    };
  }

  /// Returns the first record of a replica. It identifies the partition in case the store loses the
  /// replica's state.
  static Line first(Partition partition, AcceptorRecord.Based base) {
    Line based = line(base, 0);
    if (partition.isWhole()) {
      return based;
    }
    byte[] part = PartitionCodec.encode(partition);
    byte[] payload =
        ByteBuffer.allocate(part.length + based.payload.length)
            .put(part)
            .put(based.payload)
            .array();
    return new Line(BASED_DIVIDED, 0, based.slot, payload);
  }

  /// The starting point of a split child.
  ///
  /// @param first the ballot of the child's initial promise
  /// @param slot the slot of the split
  /// @param configuration the configuration in effect at that slot
  record Birth(
      Partition partition, long parent, Ballot first, long slot, Configuration configuration) {}

  /// Returns the first record of a split child.
  static Line born(Birth birth) {
    byte[] part = PartitionCodec.encode(birth.partition);
    byte[] based = RecordFormat.encode(new AcceptorRecord.Based(birth.slot, birth.configuration));
    byte[] payload =
        ByteBuffer.allocate(part.length + 3 * Long.BYTES + based.length)
            .put(part)
            .putLong(birth.parent)
            .putLong(birth.first.round())
            .putLong(birth.first.node())
            .put(based)
            .array();
    return new Line(BORN, 0, birth.slot, payload);
  }

  /// Decodes the first record of a split child, or returns null for any other kind.
  static @Nullable Birth birth(long group, byte kind, ByteBuffer payload) throws IOException {
    if (kind != BORN) {
      return null;
    }
    ByteBuffer in = payload.slice();
    Partition partition = PartitionCodec.decode(group, in);
    long parent = in.getLong();
    Ballot first = new Ballot(in.getLong(), in.getLong());
    if (decode(in) instanceof AcceptorRecord.Based(var slot, var configuration)) {
      return new Birth(partition, parent, first, slot, configuration);
    }
    throw new IOException("the log record of a split child has no configuration");
  }

  /// Returns the partition that a first record names, consuming it from the start of the payload.
  static Partition partition(long group, byte kind, ByteBuffer payload) {
    return kind == BASED_DIVIDED ? PartitionCodec.decode(group, payload) : Partition.whole(group);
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
