package dev.evenkeel.cluster.message;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.ItemDelta;
import dev.evenkeel.data.codec.SizedBytes;
import dev.evenkeel.data.model.ItemVersion;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// One change to an item, stored in partitions that have a global index or a stream. The
/// documentation of the partition package describes the format.
///
/// @param position the position in the partition's log
/// @param commitMicros the entry's commit time in epoch microseconds
/// @param before the old item, or null if there was none
/// @param after the new item, or null for a deletion
/// @param byService whether the service made the change, because the item expired
/// @param outgoing null unless other regions must receive the change
public record ChangeRecord(
    ChangePosition position,
    long commitMicros,
    @Nullable BinaryItem before,
    @Nullable BinaryItem after,
    boolean byService,
    @Nullable Outgoing outgoing) {
  private static final byte VERSION = 0x01;
  private static final int BEFORE = 0x01;
  private static final int AFTER = 0x02;
  private static final int HEADER_BYTES = 2 + Long.BYTES;

  // The flags that commands and messages have too. A stored record has them after its own two.
  private static final int BY_SERVICE = 0x01;
  private static final int OUTGOING = 0x02;
  private static final int UNCHANGED = 0x04;
  static final int FLAGS = BY_SERVICE | OUTGOING | UNCHANGED;
  private static final int FLAGS_SHIFT = 2;

  /// Marks a write that this region of a global table has accepted.
  ///
  /// @param isUnchanged whether the write changed only the version. The record then has only the
  ///   item in `after`, or the key of an absent item in `before`.
  public record Outgoing(ItemVersion version, boolean isUnchanged) {
    public static final int BYTES = Long.BYTES + Integer.BYTES;

    public void write(ByteBuffer out) {
      out.putLong(version.micros()).putInt(version.replica());
    }

    /// Reads what [#write] has written, or returns null if the flags show that nothing was written.
    public static @Nullable Outgoing read(int flags, ByteBuffer in) {
      return isOutgoing(flags) ? outgoing(flags, new ItemVersion(in.getLong(), in.getInt())) : null;
    }
  }

  /// Creates a record that stays in its region.
  public ChangeRecord(
      ChangePosition position,
      long commitMicros,
      @Nullable BinaryItem before,
      @Nullable BinaryItem after,
      boolean byService) {
    this(position, commitMicros, before, after, byService, null);
  }

  /// Whether the item has changed. Streams and indexes skip all other records.
  public boolean isChange() {
    return outgoing == null || !outgoing.isUnchanged;
  }

  public static int flags(boolean byService, @Nullable Outgoing outgoing) {
    int ofOutgoing = outgoing == null ? 0 : OUTGOING | (outgoing.isUnchanged ? UNCHANGED : 0);
    return (byService ? BY_SERVICE : 0) | ofOutgoing;
  }

  int flags() {
    return flags(byService, outgoing);
  }

  public static boolean isByService(int flags) {
    return (flags & BY_SERVICE) != 0;
  }

  static boolean isOutgoing(int flags) {
    return (flags & OUTGOING) != 0;
  }

  static Outgoing outgoing(int flags, ItemVersion version) {
    return new Outgoing(version, (flags & UNCHANGED) != 0);
  }

  /// @param before the encoded old item, its [ItemDelta] to the new one, or null
  /// @param after the encoded new item, or null
  public static byte[] encode(
      long commitMicros,
      byte @Nullable [] before,
      byte @Nullable [] after,
      boolean byService,
      @Nullable Outgoing outgoing) {
    int flags =
        (before == null ? 0 : BEFORE)
            | (after == null ? 0 : AFTER)
            | flags(byService, outgoing) << FLAGS_SHIFT;
    ByteBuffer out =
        ByteBuffer.allocate(
            HEADER_BYTES + bytes(before) + bytes(after) + (outgoing == null ? 0 : Outgoing.BYTES));
    out.put(VERSION).put((byte) flags).putLong(commitMicros);
    put(before, out);
    put(after, out);
    if (outgoing != null) {
      outgoing.write(out);
    }
    return out.array();
  }

  /// @throws IllegalStateException if the format version is unknown
  public static ChangeRecord decode(ChangePosition position, byte[] value) {
    ByteBuffer in = ByteBuffer.wrap(value);
    byte version = in.get();
    if (version != VERSION) {
      throw new IllegalStateException("unknown change record format version " + version);
    }
    int flags = in.get();
    long commitMicros = in.getLong();
    byte[] old = (flags & BEFORE) == 0 ? null : SizedBytes.read(in);
    BinaryItem after = (flags & AFTER) == 0 ? null : BinaryItem.wrap(SizedBytes.read(in));
    BinaryItem before =
        old == null
            ? null
            : BinaryItem.wrap(after == null ? old : ItemDelta.expand(old, after.bytes()));
    return new ChangeRecord(
        position,
        commitMicros,
        before,
        after,
        isByService(flags >> FLAGS_SHIFT),
        Outgoing.read(flags >> FLAGS_SHIFT, in));
  }

  /// Returns the commit time of an encoded record.
  public static long commitMicros(byte[] value) {
    return ByteBuffer.wrap(value).getLong(2);
  }

  /// Returns the length of [#encode], which may exceed that of the record in the store.
  public int encodedBytes() {
    return HEADER_BYTES
        + bytes(before == null ? null : before.bytes())
        + bytes(after == null ? null : after.bytes())
        + (outgoing == null ? 0 : Outgoing.BYTES);
  }

  /// Returns the record in its stored format, without a delta.
  public byte[] encode() {
    return encode(
        commitMicros,
        before == null ? null : before.bytes(),
        after == null ? null : after.bytes(),
        byService,
        outgoing);
  }

  private static int bytes(byte @Nullable [] item) {
    return item == null ? 0 : Integer.BYTES + item.length;
  }

  private static void put(byte @Nullable [] item, ByteBuffer out) {
    if (item != null) {
      out.putInt(item.length).put(item);
    }
  }
}
