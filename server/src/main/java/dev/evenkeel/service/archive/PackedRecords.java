package dev.evenkeel.service.archive;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/// A queue of the records of one archive object. Not thread-safe.
///
/// An object can hold half a million tiny records, which would need several times its size as
/// separate arrays. They are therefore packed into a few large arrays, which the garbage collector
/// also does not move.
public final class PackedRecords {
  private static final int SLAB_BYTES_MAX = 1_000_000;

  /// The position of each slab is at its next record, and the limit after its last.
  private final Deque<ByteBuffer> slabs = new ArrayDeque<>();

  private int bytes;

  void add(byte[] record) {
    int size = Integer.BYTES + record.length;
    bytes += size;
    if (slabs.isEmpty() || slabs.getLast().capacity() - slabs.getLast().limit() < size) {
      slabs.add(ByteBuffer.allocate(Math.max(size, Math.min(bytes, SLAB_BYTES_MAX))).limit(0));
    }
    ByteBuffer slab = slabs.getLast();
    int at = slab.limit();
    slab.limit(at + size).putInt(at, record.length).put(at + Integer.BYTES, record);
  }

  /// Removes the next record. Returns null at the end.
  public byte @Nullable [] poll() {
    @Nullable ByteBuffer slab = slabs.peek();
    if (slab == null) {
      return null;
    }
    byte[] record = new byte[slab.getInt()];
    if (!slab.get(record).hasRemaining()) {
      slabs.remove();
    }
    return record;
  }
}
