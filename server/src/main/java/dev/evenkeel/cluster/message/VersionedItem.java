package dev.evenkeel.cluster.message;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.GlobalTableCodec;
import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import dev.evenkeel.data.model.ItemVersion;
import dev.evenkeel.data.model.KeySchema;
import java.io.IOException;
import java.util.stream.Collectors;

/// An item of a global table, or its tombstone, with its version.
///
/// @param attributes the item, or only its key attributes for a tombstone
public record VersionedItem(BinaryItem attributes, ItemVersion version, boolean isDeleted) {
  private static final int OVERHEAD_BYTES = 20;

  /// Returns an item's key attributes.
  public static BinaryItem key(KeySchema keys, BinaryItem item) {
    return item.only(
        keys.attributes().stream().map(KeySchema.KeyAttribute::name).collect(Collectors.toSet()));
  }

  /// Returns an upper bound on the encoded size.
  public int bytes() {
    return OVERHEAD_BYTES + attributes.bytes().length;
  }

  public void write(WireWriter out) {
    GlobalTableCodec.write(version, out.item(attributes));
    out.bool(isDeleted);
  }

  public static VersionedItem read(WireReader in) throws IOException {
    return new VersionedItem(in.item(), GlobalTableCodec.version(in), in.bool());
  }
}
