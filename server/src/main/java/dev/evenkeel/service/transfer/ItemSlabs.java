package dev.evenkeel.service.transfer;

import dev.evenkeel.data.codec.BinaryItem;
import java.nio.ByteBuffer;
import java.util.Arrays;

/// Packs items that wait for a sort into large arrays, which the garbage collector does not move.
/// It would pause all requests while it copied megabytes of separate items. Not thread-safe.
final class ItemSlabs {
  private final int slabBytes;
  private ByteBuffer slab = ByteBuffer.allocate(0);

  /// A slab is garbage once all its items are.
  @SuppressWarnings("ArrayRecordComponent")
  record Packed(byte[] slab, int from, int to) {
    BinaryItem unpack() {
      return BinaryItem.wrap(Arrays.copyOfRange(slab, from, to));
    }
  }

  ItemSlabs(int slabBytes) {
    this.slabBytes = slabBytes;
  }

  Packed pack(byte[] item) {
    if (slab.remaining() < item.length) {
      slab = ByteBuffer.allocate(Math.max(slabBytes, item.length));
    }
    slab.put(item);
    return new Packed(slab.array(), slab.position() - item.length, slab.position());
  }
}
