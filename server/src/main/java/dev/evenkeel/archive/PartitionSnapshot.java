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

/// All that a node stored of a partition, as of one slot, in the archive. The object of that name
/// is written last, and counts for the rest: it holds how many objects with pairs there are, and
/// the replica's state.
///
/// @param micros the greatest commit time up to its slot, µs since 1970
/// @param chance tells it from others that were taken at the same time
record PartitionSnapshot(long micros, long slot, int chance) {
  private static final int NUMBERS = 3;

  /// Writes what a replica stores into the archive.
  ///
  /// @return what is written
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

  /// The folder of its pairs, without a slash.
  String pairs(RegionFolder folder, long group) {
    return folder.pairs(group) + text();
  }

  /// @throws IOException when it is no such name
  static PartitionSnapshot named(String name) throws IOException {
    long[] numbers = RegionFolder.numbers(name, NUMBERS);
    return new PartitionSnapshot(numbers[0], numbers[1], (int) numbers[2]);
  }

  /// Fills a store with it.
  ///
  /// @return the partition as of its slot
  /// @throws IOException when something of it is missing or damaged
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
