package dev.evenkeel.service.archive;

import dev.evenkeel.engine.storage.Batch;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.replication.replica.ArchivedLog;
import dev.evenkeel.replication.replica.Replay;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/// An archived snapshot of a partition's stored data at one slot. Its manifest is written last and
/// marks the snapshot as complete. The manifest holds the number of key-value objects and the
/// replica's state.
///
/// @param micros the highest commit time up to the slot, in µs since the epoch
/// @param nonce a random number that distinguishes snapshots taken at the same time
record PartitionSnapshot(long micros, long slot, int nonce) {
  private static final int NAME_FIELDS = 3;

  /// Writes a replica's data to the archive and returns the resulting snapshot.
  static PartitionSnapshot write(
      ArchivedLog.Snapshot snapshot, ArchiveLayout layout, ObjectSink archive, int nonce)
      throws IOException {
    long group = snapshot.state().partition().group();
    PartitionSnapshot written =
        new PartitionSnapshot(
            snapshot.state().newestCommit(), snapshot.state().appliedSlot(), nonce);
    int objects;
    try (ChunkedObject pairs = new ChunkedObject(archive, written.pairs(layout, group))) {
      for (Cursor part : snapshot.parts()) {
        while (part.next()) {
          pairs.add(part.key(), part.value());
        }
      }
      objects = pairs.finish();
    }
    Records manifest = new Records();
    manifest.add(ByteBuffer.allocate(Integer.BYTES).putInt(objects).array());
    manifest.add(snapshot.state().encode());
    manifest.write(archive, written.name(layout, group));
    return written;
  }

  private String text() {
    return ArchiveLayout.joined(micros, slot, Integer.toUnsignedLong(nonce));
  }

  String name(ArchiveLayout layout, long group) {
    return layout.snapshots(group) + text();
  }

  /// Returns the directory of the key-value objects, without a trailing slash.
  String pairs(ArchiveLayout layout, long group) {
    return layout.pairs(group) + text();
  }

  /// Parses an object name.
  ///
  /// @throws IOException if the name is malformed
  static PartitionSnapshot parse(String name) throws IOException {
    long[] numbers = ArchiveLayout.numbers(name, NAME_FIELDS);
    return new PartitionSnapshot(numbers[0], numbers[1], (int) numbers[2]);
  }

  /// Loads the snapshot into a store.
  ///
  /// @return the partition as of the snapshot's slot
  /// @throws IOException if any of its objects is missing or corrupt
  Replay load(ArchiveLayout layout, long group, ObjectStore archive, ItemStore store)
      throws IOException {
    List<byte[]> manifest = Records.read(archive, name(layout, group));
    int objects = ByteBuffer.wrap(manifest.getFirst()).getInt();
    for (int object = 0; object < objects; object++) {
      List<byte[]> pairs = ChunkedObject.read(archive, pairs(layout, group), object);
      try (Batch batch = store.batch()) {
        for (int i = 0; i < pairs.size(); i += 2) {
          batch.put(pairs.get(i), pairs.get(i + 1));
        }
        store.writeBlocking(batch);
      }
    }
    return Replay.ofSnapshot(store, group, manifest.getLast());
  }
}
