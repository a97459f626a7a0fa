package dev.evenkeel.replication.partition;

import dev.evenkeel.cluster.message.ChangeRecord;
import dev.evenkeel.data.codec.ItemDelta;
import dev.evenkeel.data.codec.SizedBytes;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.engine.storage.Batch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// The payload of one log entry: a list of mutations to the ordered store. The package
/// documentation describes the format.
///
/// @param commitMicros the commit time in epoch microseconds; taken from the leader's wall clock,
///   but greater than that of every earlier command
/// @param barrier the slot of the entry that started the proposer's leadership. The command was
///   evaluated against the entries since then, so it has no effect if another leader took over in
///   between
/// @param statsDelta the change to the group's totals
public record Command(
    long commitMicros, long barrier, PartitionStats statsDelta, List<Mutation> mutations) {

  /// The step between commit times while they are far ahead of the clock, in µs. Every other step
  /// is larger, so that the log itself shows that the clock was set back.
  public static final long FROZEN_STEP = 1;

  private static final byte VERSION = 0x03;
  private static final byte PUT = 0x01;
  private static final byte DELETE = 0x02;
  private static final byte DELETE_RANGE = 0x03;
  private static final byte RECORD_CHANGE = 0x04;
  private static final byte STAMP = 0x05;
  private static final byte DIGEST = 0x06;
  private static final int HEADER_BYTES = 1 + 2 * Long.BYTES + Integer.BYTES;

  /// One change to the ordered store.
  public sealed interface Mutation {
    @SuppressWarnings("ArrayRecordComponent")
    record Put(byte[] key, byte[] value) implements Mutation {}

    @SuppressWarnings("ArrayRecordComponent")
    record Delete(byte[] key) implements Mutation {}

    @SuppressWarnings("ArrayRecordComponent")
    record DeleteRange(byte[] from, byte[] to) implements Mutation {}

    /// Stores a change record for an item that another mutation of this command changes.
    ///
    /// @param change the index of that mutation, which is a put or a delete
    /// @param before the encoded old item, its [ItemDelta] to the new one, or null
    /// @param byService see [ChangeRecord]
    @SuppressWarnings("ArrayRecordComponent")
    record RecordChange(
        int change,
        byte @Nullable [] before,
        boolean byService,
        ChangeRecord.@Nullable Outgoing outgoing)
        implements Mutation {}

    /// Stores the value, prefixed with this command's slot (8 bytes) and commit time (8 bytes).
    @SuppressWarnings("ArrayRecordComponent")
    record Stamp(byte[] key, byte[] value) implements Mutation {}

    /// Changes nothing, but makes every storage replica keep a snapshot of this slot for scrub. It
    /// is the only mutation of its command.
    record Digest(long id) implements Mutation {}
  }

  /// Adds the mutations to a write batch.
  ///
  /// @param slot the slot for which the command was chosen
  public void applyTo(Batch batch, long group, long slot) {
    int records = 0;
    for (Mutation mutation : mutations) {
      switch (mutation) {
        case Mutation.RecordChange(int change, var before, boolean byService, var outgoing) ->
            batch.put(
                StoredKeys.changeRecord(group, slot, records++),
                ChangeRecord.encode(commitMicros, before, after(change), byService, outgoing));
        case Mutation.Stamp(var key, var value) -> batch.put(key, stamped(slot, value));
        case Mutation.Put(var key, var value) -> batch.put(key, value);
        case Mutation.Delete(var key) -> batch.delete(key);
        case Mutation.DeleteRange(var from, var to) -> batch.deleteRange(from, to);
        case Mutation.Digest _ -> {}
      }
    }
  }

  /// Returns an equivalent command in which large old images are deltas. A small update of a large
  /// item then takes half the space in the log and the store.
  public Command withDeltas() {
    if (mutations.size() < 2) {
      return this;
    }
    return new Command(
        commitMicros, barrier, statsDelta, mutations.stream().map(this::withDelta).toList());
  }

  private Mutation withDelta(Mutation mutation) {
    return mutation
                instanceof
                Mutation.RecordChange(int change, var before, boolean byService, var outgoing)
            && before != null
            && mutations.get(change) instanceof Mutation.Put(_, var after)
        ? new Mutation.RecordChange(change, ItemDelta.shrink(before, after), byService, outgoing)
        : mutation;
  }

  /// Whether the command puts or deletes an item.
  public boolean changesItems() {
    for (Mutation mutation : mutations) {
      if ((mutation instanceof Mutation.Put put && StoredKeys.isItem(put.key))
          || (mutation instanceof Mutation.Delete delete && StoredKeys.isItem(delete.key))) {
        return true;
      }
    }
    return false;
  }

  private byte[] stamped(long slot, byte[] value) {
    return ByteBuffer.allocate(2 * Long.BYTES + value.length)
        .putLong(slot)
        .putLong(commitMicros)
        .put(value)
        .array();
  }

  private byte @Nullable [] after(int change) {
    return switch (mutations.get(change)) {
      case Mutation.Put(_, var value) -> value;
      case Mutation.Delete _ -> null;
      default -> throw new IllegalStateException("change record does not refer to a put or delete");
    };
  }

  /// Returns the length of a command with these contents.
  static int encodedBytes(PartitionStats statsDelta, List<Mutation> mutations) {
    int length = HEADER_BYTES + statsDelta.encodedBytes();
    for (Mutation mutation : mutations) {
      length += bytes(mutation);
    }
    return length;
  }

  public byte[] encode() {
    ByteBuffer out = ByteBuffer.allocate(encodedBytes(statsDelta, mutations));
    out.put(VERSION).putLong(commitMicros).putLong(barrier);
    statsDelta.encode(out);
    out.putInt(mutations.size());
    for (Mutation mutation : mutations) {
      switch (mutation) {
        case Mutation.Put(var key, var value) -> part(part(out.put(PUT), key), value);
        case Mutation.Stamp(var key, var value) -> part(part(out.put(STAMP), key), value);
        case Mutation.Delete(var key) -> part(out.put(DELETE), key);
        case Mutation.Digest(long id) -> out.put(DIGEST).putLong(id);
        case Mutation.DeleteRange(var from, var to) -> part(part(out.put(DELETE_RANGE), from), to);
        case Mutation.RecordChange(int change, var before, boolean byService, var outgoing) -> {
          out.put(RECORD_CHANGE).putInt(change).put((byte) ChangeRecord.flags(byService, outgoing));
          out.put((byte) (before == null ? 0 : 1));
          if (before != null) {
            part(out, before);
          }
          if (outgoing != null) {
            outgoing.write(out);
          }
        }
      }
    }
    return out.array();
  }

  /// Returns the ID of the [Mutation.Digest] in an encoded command, if it holds one.
  public static OptionalLong digestId(byte[] encoded) {
    int kindAt = HEADER_BYTES + PartitionStats.NONE.encodedBytes();
    return encoded.length == kindAt + 1 + Long.BYTES && encoded[kindAt] == DIGEST
        ? OptionalLong.of(ByteBuffer.wrap(encoded).getLong(kindAt + 1))
        : OptionalLong.empty();
  }

  /// Returns the commit time of an encoded command without decoding the rest.
  public static long commitMicros(ByteBuffer encoded) {
    return encoded.getLong(encoded.position() + 1);
  }

  /// @throws IllegalStateException if the format version or a mutation type is unknown
  public static Command decode(ByteBuffer in) {
    byte version = in.get();
    if (version != VERSION) {
      throw new IllegalStateException("unknown entry format version " + version);
    }
    long commitMicros = in.getLong();
    long barrier = in.getLong();
    PartitionStats statsDelta = PartitionStats.decode(in);
    int count = in.getInt();
    List<Mutation> mutations = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      byte kind = in.get();
      mutations.add(
          switch (kind) {
            case PUT -> new Mutation.Put(SizedBytes.read(in), SizedBytes.read(in));
            case DELETE -> new Mutation.Delete(SizedBytes.read(in));
            case DELETE_RANGE -> new Mutation.DeleteRange(SizedBytes.read(in), SizedBytes.read(in));
            case RECORD_CHANGE -> recordChange(in);
            case STAMP -> new Mutation.Stamp(SizedBytes.read(in), SizedBytes.read(in));
            case DIGEST -> new Mutation.Digest(in.getLong());
            default -> throw new IllegalStateException("unknown mutation " + kind);
          });
    }
    return new Command(commitMicros, barrier, statsDelta, mutations);
  }

  private static Mutation.RecordChange recordChange(ByteBuffer in) {
    int change = in.getInt();
    int flags = in.get();
    return new Mutation.RecordChange(
        change,
        in.get() == 0 ? null : SizedBytes.read(in),
        ChangeRecord.isByService(flags),
        ChangeRecord.Outgoing.read(flags, in));
  }

  private static int bytes(Mutation mutation) {
    return switch (mutation) {
      case Mutation.Put(var key, var value) -> 1 + 2 * Integer.BYTES + key.length + value.length;
      case Mutation.Stamp(var key, var value) -> 1 + 2 * Integer.BYTES + key.length + value.length;
      case Mutation.Delete(var key) -> 1 + Integer.BYTES + key.length;
      case Mutation.Digest _ -> 1 + Long.BYTES;
      case Mutation.DeleteRange(var from, var to) ->
          1 + 2 * Integer.BYTES + from.length + to.length;
      case Mutation.RecordChange(_, var before, _, var outgoing) ->
          3
              + Integer.BYTES
              + (before == null ? 0 : Integer.BYTES + before.length)
              + (outgoing == null ? 0 : ChangeRecord.Outgoing.BYTES);
    };
  }

  private static ByteBuffer part(ByteBuffer out, byte[] bytes) {
    return out.putInt(bytes.length).put(bytes);
  }

  /// Whether the command ends with the position of a bulk put.
  public boolean isOfBulkPut() {
    return !mutations.isEmpty()
        && mutations.getLast() instanceof Mutation.Put(var key, _)
        && StoredKeys.isOf(StoredKeys.Kind.BULK_POSITION, key);
  }
}
