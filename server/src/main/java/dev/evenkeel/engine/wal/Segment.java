package dev.evenkeel.engine.wal;

import dev.evenkeel.platform.environment.Disk;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A log segment: its file (open while it is being written), its write position, and the groups
/// that pin it.
final class Segment {
  private final SegmentFormat.Identity identity;
  private Disk.File file;
  private final RecordFormat records;

  /// The highest unreleased slot in this segment, by group.
  private final Map<Long, Long> pins = new HashMap<>();

  /// The offset of the next batch. Invariant: a multiple of the block size.
  private int end = SegmentFormat.BLOCK_BYTES;

  /// The number of batches in the segment.
  private int batches;

  Segment(SegmentFormat.Identity identity, Disk.File file) {
    this.identity = identity;
    this.file = file;
    this.records = new RecordFormat(identity);
  }

  SegmentFormat.Identity identity() {
    return identity;
  }

  long number() {
    return identity.number();
  }

  int bytes() {
    return identity.bytes();
  }

  Disk.File file() {
    return file;
  }

  RecordFormat records() {
    return records;
  }

  int end() {
    return end;
  }

  int freeBytes() {
    return identity.bytes() - end;
  }

  int batches() {
    return batches;
  }

  /// Advances the write position past a newly written batch of `bytes` bytes.
  void grow(int bytes) {
    end += SegmentFormat.blocks(bytes);
    batches++;
  }

  void pin(long group, long slot) {
    pins.merge(group, slot, Math::max);
  }

  void unpin(long group) {
    pins.remove(group);
  }

  /// Unpins the group if all its records in this segment are at or below `slot`.
  void release(long group, long slot) {
    @Nullable Long highest = pins.get(group);
    if (highest != null && highest <= slot) {
      pins.remove(group);
    }
  }

  void release(Map<Long, Long> released) {
    pins.entrySet().removeIf(pin -> released.getOrDefault(pin.getKey(), -1L) >= pin.getValue());
  }

  /// Returns the groups that pin this segment.
  Set<Long> pinning() {
    return pins.keySet();
  }

  boolean isPinned() {
    return !pins.isEmpty();
  }

  /// Writes the header. Its new salt invalidates any records left from the file's previous use.
  void writeHeader() throws IOException {
    file.write(0, SegmentFormat.header(identity));
  }

  /// Switches to another file handle, either for the same file after a rename or for a copy.
  void moveTo(Disk.File other) throws IOException {
    Disk.File before = file;
    file = other;
    before.close();
  }

  void close() throws IOException {
    file.close();
  }
}
