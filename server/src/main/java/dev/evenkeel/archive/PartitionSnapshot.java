package dev.evenkeel.archive;

import dev.evenkeel.environment.ObjectStore;
import dev.evenkeel.replica.ArchivedLog;
import dev.evenkeel.replica.Replay;
import dev.evenkeel.storage.Batch;
import dev.evenkeel.storage.Cursor;
import dev.evenkeel.storage.ItemStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/// An archived snapshot of a partition's stored data at one slot. Its manifest is written last and
/// marks the snapshot as complete. The manifest holds the number of key-value objects and the
/// replica's state.
///
/// @param micros the highest commit time up to the slot, in µs since the epoch
/// @param chance a random number that distinguishes snapshots taken at the same time
record PartitionSnapshot(long micros, long slot, int chance) {
  private static final int NUMBERS = 3;

  /// Writes a replica's data to the archive and returns the resulting snapshot.
  static PartitionSnapshot write(
      ArchivedLog.Snapshot snapshot, RegionFolder folder, Outlet archive, int chance)
      throws IOException {
    long group = snapshot.state().partition().group();
    PartitionSnapshot written =
        new PartitionSnapshot(
            snapshot.state().newestCommit(), snapshot.state().appliedSlot(), chance);
    int objects;
    try (Series pairs = new Series(archive, written.pairs(folder, group))) {
      for (Cursor part : snapshot.parts()) {
        while (part.next()) {
          pairs.add(part.key(), part.value());
        }
      }
      objects = pairs.finish();
    }
    Records whole = new Records();
    whole.add(ByteBuffer.allocate(Integer.BYTES).putInt(objects).array());
    whole.add(snapshot.state().encode());
    whole.write(archive, written.name(folder, group));
    return written;
  }

  private String text() {
    return RegionFolder.joined(micros, slot, Integer.toUnsignedLong(chance));
  }

  String name(RegionFolder folder, long group) {
    return folder.snapshots(group) + text();
  }

  /// Returns the directory of the key-value objects, without a trailing slash.
  String pairs(RegionFolder folder, long group) {
    return folder.pairs(group) + text();
  }

  /// Parses an object name.
  ///
  /// @throws IOException if the name is malformed
  static PartitionSnapshot named(String name) throws IOException {
    long[] numbers = RegionFolder.numbers(name, NUMBERS);
    return new PartitionSnapshot(numbers[0], numbers[1], (int) numbers[2]);
  }

  /// Loads the snapshot into a store.
  ///
  /// @return the partition as of the snapshot's slot
  /// @throws IOException if any of its objects is missing or corrupt
  Replay load(RegionFolder folder, long group, ObjectStore archive, ItemStore store)
      throws IOException {
    List<byte[]> whole = Records.read(archive, name(folder, group));
    int objects = ByteBuffer.wrap(whole.getFirst()).getInt();
    for (int object = 0; object < objects; object++) {
      List<byte[]> pairs = Series.read(archive, pairs(folder, group), object);
      try (Batch batch = store.batch()) {
        for (int i = 0; i < pairs.size(); i += 2) {
          batch.put(pairs.get(i), pairs.get(i + 1));
        }
        store.writeInTime(batch);
      }
    }
    return Replay.ofSnapshot(store, group, whole.getLast());
  }
}
