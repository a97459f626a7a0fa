package dev.evenkeel.cluster.message;

import dev.evenkeel.data.codec.GlobalTableCodec;
import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.ItemVersion;
import java.io.IOException;
import java.util.List;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/// The versions in a key range of a global table, as of one moment.
///
/// @param floor the floor at that moment; see [ReplicationState]
/// @param entries in key order
/// @param next the position at which the range continues; empty if the page reaches its end
public record VersionPage(long floor, List<Entry> entries, Bytes next) {
  public static final int ENTRIES_MAX = 8_192;

  /// An item or a tombstone, without its attributes.
  ///
  /// @param place the stored key without its table ID and kind, which is the same in every region
  /// @param checksum covers the item; 0 for a tombstone
  public record Entry(Bytes place, ItemVersion version, boolean isDeleted, long checksum) {
    public static Entry of(Bytes place, VersionedItem item) {
      return new Entry(
          place,
          item.version(),
          item.isDeleted(),
          item.isDeleted() ? 0 : checksum(item.attributes().bytes()));
    }

    private static long checksum(byte[] bytes) {
      CRC32C high = new CRC32C();
      CRC32 low = new CRC32();
      high.update(bytes);
      low.update(bytes);
      return high.getValue() << Integer.SIZE | low.getValue();
    }

    /// Whether this is a tombstone that any region may already have deleted.
    public boolean isCollectable(long floor) {
      return isDeleted && version.micros() <= floor;
    }

    public void write(WireWriter out) {
      GlobalTableCodec.write(version, out.bytes(place.array()));
      out.bool(isDeleted).int64(checksum);
    }

    static Entry read(WireReader in) throws IOException {
      return new Entry(new Bytes(in.bytes()), GlobalTableCodec.version(in), in.bool(), in.int64());
    }
  }

  public VersionPage {
    entries = List.copyOf(entries);
  }

  public WireWriter write(WireWriter out) {
    return out.int64(floor).list(entries, entry -> entry.write(out)).bytes(next.array());
  }

  public static VersionPage read(WireReader in) throws IOException {
    return new VersionPage(
        in.int64(), in.list(ENTRIES_MAX, () -> Entry.read(in)), new Bytes(in.bytes()));
  }
}
