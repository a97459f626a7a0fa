package dev.evenkeel.tools.gameday.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.random.RandomGenerator;

/// The changes to one file of a [VolatileDisk] since its last sync, as logged by the preloaded
/// library.
///
/// @param changes the changes in order
record UndoLog(List<Change> changes) {
  private static final int HEADER_BYTES = 40;
  private static final int MAGIC = 0x6b657631;
  private static final int SYNC = 2;
  private static final int SECTOR_BYTES = 512;

  /// A range of bytes that was overwritten, truncated or appended.
  ///
  /// @param position the offset of this record in the log
  /// @param offset the start of the range in the file
  /// @param formerSize the file size before the change
  /// @param former the previous contents of the range
  /// @param length the number of bytes affected
  record Change(int position, int offset, int formerSize, ByteBuffer former, int length) {}

  static UndoLog read(Path file) throws IOException {
    ByteBuffer log = ByteBuffer.wrap(Files.readAllBytes(file)).order(ByteOrder.nativeOrder());
    List<Change> changes = new ArrayList<>();
    while (log.remaining() >= HEADER_BYTES) {
      int position = log.position();
      if (log.getInt() != MAGIC) {
        throw new IOException(file + " has no record at " + position);
      }
      boolean isSync = log.getInt() == SYNC;
      int offset = Math.toIntExact(log.getLong());
      int formerSize = Math.toIntExact(log.getLong());
      int bytes = Math.toIntExact(log.getLong());
      int length = Math.toIntExact(log.getLong());
      if (log.remaining() < bytes) {
        // The process was killed while writing this record, so the change itself never happened.
        break;
      }
      ByteBuffer former = log.slice(log.position(), bytes);
      log.position(log.position() + bytes);
      if (isSync) {
        changes.removeIf(change -> change.position < offset);
      } else {
        changes.add(new Change(position, offset, formerSize, former, length));
      }
    }
    return new UndoLog(changes);
  }

  /// Simulates a power loss by undoing some or all of the changes.
  ///
  /// @return the number of unsynced changes
  int undo(Path file, CrashLoss loss, RandomGenerator random) throws IOException {
    if (!changes.isEmpty()) {
      Files.write(file, after(Files.readAllBytes(file), loss, random));
    }
    return changes.size();
  }

  /// Returns the file's contents after a power loss. Earlier changes may have reached the disk
  /// before later ones were made, so two crashes are simulated.
  private byte[] after(byte[] last, CrashLoss loss, RandomGenerator random) {
    int early = random.nextInt(changes.size() + 1);
    byte[] middle = before(last, changes.subList(early, changes.size()));
    byte[] durable = before(middle, changes.subList(0, early));
    if (last.length < durable.length && loss.survivors(1, random) == 1) {
      // The truncation reached the disk.
      durable = Arrays.copyOf(durable, last.length);
    }
    durable = crash(durable, middle, changes.subList(0, early), loss, random);
    return crash(durable, last, changes.subList(early, changes.size()), loss, random);
  }

  /// Returns what the disk holds if it loses power while the changes are in the page cache.
  private static byte[] crash(
      byte[] durable, byte[] cached, List<Change> changes, CrashLoss loss, RandomGenerator random) {
    BitSet sectors = new BitSet();
    int size = durable.length;
    for (Change change : changes) {
      int end = Math.min(change.offset + change.length, cached.length);
      if (change.offset < end) {
        sectors.set(change.offset / SECTOR_BYTES, Math.ceilDiv(end, SECTOR_BYTES));
        size = Math.max(size, end);
      }
    }
    byte[] disk = Arrays.copyOf(durable, size);
    int limit = Math.min(size, cached.length);
    sectors.stream()
        .map(sector -> sector * SECTOR_BYTES)
        .forEach(from ->
            crashSector(
                disk,
                cached,
                from,
                Math.min(from + SECTOR_BYTES, limit),
                loss.draw(random),
                random));
    int grown = Math.ceilDiv(size - durable.length, SECTOR_BYTES);
    return Arrays.copyOf(
        disk, Math.min(size, durable.length + SECTOR_BYTES * loss.survivors(grown, random)));
  }

  /// Changes only bytes that differ between the disk and the page cache.
  private static void crashSector(
      byte[] disk, byte[] cached, int from, int to, CrashLoss.Fate fate, RandomGenerator random) {
    int tear = random.nextInt(from, to + 1);
    boolean keepsFront = random.nextBoolean();
    for (int at = from; at < to; at++) {
      if (disk[at] != cached[at]) {
        disk[at] =
            switch (fate) {
              case KEPT -> cached[at];
              case DROPPED -> disk[at];
              case TORN -> (at < tear) == keepsFront ? cached[at] : disk[at];
              case GARBAGE -> (byte) random.nextInt();
            };
      }
    }
  }

  /// Returns the file's contents before the given changes.
  private static byte[] before(byte[] content, List<Change> changes) {
    int size = content.length;
    int maxSize = changes.stream().mapToInt(Change::formerSize).reduce(size, Math::max);
    byte[] bytes = Arrays.copyOf(content, maxSize);
    for (Change change : changes.reversed()) {
      size = change.formerSize;
      change.former.get(0, bytes, change.offset, change.former.remaining());
    }
    return Arrays.copyOf(bytes, size);
  }
}
