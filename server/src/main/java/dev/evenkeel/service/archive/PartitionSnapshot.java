package dev.evenkeel.service.archive;

import dev.evenkeel.cluster.message.HashChain;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.platform.environment.DamagedObjectException;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.replication.replica.ArchivedLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// An archived snapshot of a partition's stored data at one slot. Its manifest is written last and
/// marks the snapshot as complete.
///
/// @param micros the highest commit time up to the slot, in µs since the epoch
/// @param id the time at which it was taken, so that it supersedes an earlier snapshot of the same
///   slot; an arbitrary number in cluster version 2
/// @param chain the chain at the slot; null in cluster version 2
record PartitionSnapshot(long micros, long slot, long id, @Nullable HashChain chain) {
  private static final int FIELDS = 5;
  private static final int UNCHAINED_FIELDS = 3;

  /// @param objects the number of objects with key-value pairs
  /// @param state the encoded replica state
  @SuppressWarnings("ArrayRecordComponent")
  record Manifest(int objects, byte[] state) {}

  /// Writes a replica's data to the archive and returns the resulting snapshot.
  static PartitionSnapshot write(
      ArchivedLog.Snapshot snapshot,
      ArchiveLayout layout,
      ObjectStore archive,
      long id,
      @Nullable HashChain chain,
      Progress progress)
      throws IOException {
    long group = snapshot.state().partition().group();
    PartitionSnapshot written =
        new PartitionSnapshot(
            snapshot.state().newestCommit(), snapshot.state().appliedSlot(), id, chain);
    int objects;
    try (ChunkedObject pairs = new ChunkedObject(archive, written.pairs(layout, group))) {
      for (Cursor part : snapshot.parts()) {
        while (part.next()) {
          byte[] key = part.key();
          byte[] value = part.value();
          pairs.add(key, value);
          progress.onRead((long) key.length + value.length);
        }
      }
      objects = pairs.finish();
    }
    Records manifest = new Records();
    manifest.add(ByteBuffer.allocate(Integer.BYTES).putInt(objects).array());
    manifest.add(snapshot.state().encode());
    if (chain != null) {
      manifest.write(archive, written.manifestCopy(layout, group));
    }
    manifest.write(archive, written.name(layout, group));
    return written;
  }

  /// Returns the time at which it was taken, or an earlier time in cluster version 2.
  long takenMicros() {
    return chain == null ? micros : Math.max(micros, id);
  }

  private String text() {
    return chain == null
        ? ArchiveLayout.joined(micros, slot, id)
        : ArchiveLayout.joined(micros, slot, id, chain.origin(), chain.hash());
  }

  String name(ArchiveLayout layout, long group) {
    return layout.snapshots(group) + text();
  }

  /// Returns the directory of the key-value objects, without a trailing slash.
  String pairs(ArchiveLayout layout, long group) {
    return layout.pairs(group) + text();
  }

  private String manifestCopy(ArchiveLayout layout, long group) {
    return pairs(layout, group) + "/manifest";
  }

  /// Returns null if the numbers are not those of a snapshot.
  static @Nullable PartitionSnapshot of(long[] numbers) {
    boolean isChained = numbers.length == FIELDS;
    return isChained || numbers.length == UNCHAINED_FIELDS
        ? new PartitionSnapshot(
            numbers[0],
            numbers[1],
            numbers[2],
            isChained ? new HashChain(numbers[3], numbers[4]) : null)
        : null;
  }

  Manifest manifest(ObjectStore archive, ArchiveLayout layout, long group) throws IOException {
    List<byte[]> records;
    try {
      records = Records.read(archive, name(layout, group));
    } catch (DamagedObjectException e) {
      if (chain == null) {
        throw e;
      }
      records = Records.read(archive, manifestCopy(layout, group));
    }
    return new Manifest(ByteBuffer.wrap(records.getFirst()).getInt(), records.getLast());
  }
}
