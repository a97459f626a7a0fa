package dev.evenkeel.archive;

import dev.evenkeel.codec.PartitionKeys;
import dev.evenkeel.codec.StoredKeys;
import dev.evenkeel.environment.ObjectStore;
import dev.evenkeel.message.ItemWrite;
import dev.evenkeel.model.Backup;
import dev.evenkeel.model.Partition;
import dev.evenkeel.model.TableSchema;
import dev.evenkeel.partition.Command;
import dev.evenkeel.partition.FirstItems;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Reads from a backup what falls into one partition of a new table, however its source was
/// divided. After a failure it goes on where it stood. One thread at a time; blocks.
final class BackupRange {
  /// Of one write to the store: those of clients wait behind it.
  private static final int COMMAND_BYTES = 256 << 10;

  private final ObjectStore archive;
  private final TableSchema table;
  private final StoredKeys.Range range;
  private final FirstItems items;
  private final List<Pieces.Piece> pieces;

  /// The next piece; negative while the first has to be looked for.
  private int next;

  BackupRange(
      ObjectStore archive, List<Backup.Part> backup, TableSchema table, Partition partition) {
    this.archive = archive;
    this.table = table;
    this.range = PartitionKeys.items(partition);
    this.items = new FirstItems(partition.group());
    List<Backup.Part> parts =
        backup.stream().filter(part -> overlap(part.partition(), partition)).toList();
    this.pieces = Pieces.of(parts);
    this.next =
        pieces.isEmpty() || parts.getFirst().partition().from().equals(partition.from()) ? 0 : -1;
  }

  private static boolean overlap(Partition saved, Partition wanted) {
    return PartitionKeys.overlap(
        saved, new Partition(saved.group(), saved.table(), wanted.from(), wanted.to()));
  }

  boolean hasNext() {
    return next < pieces.size();
  }

  /// What the partition is to store of the next piece.
  List<Command> next() throws IOException {
    if (next < 0) {
      next = first();
    }
    List<Command> commands = new ArrayList<>();
    int following = next + 1;
    long bytes = 0;
    for (ItemWrite put : pieces.get(next).read(archive, table)) {
      byte[] key = put.storedKey();
      if (Arrays.compareUnsigned(key, range.to()) >= 0) {
        following = pieces.size();
        break;
      }
      if (!isBefore(key)) {
        items.add(put, key);
        bytes += put.bytes();
      }
      if (bytes >= COMMAND_BYTES) {
        commands.add(items.take());
        bytes = 0;
      }
    }
    commands.add(items.take());
    next = following;
    return commands;
  }

  /// The first piece that does not end before the partition, or the last; by bisection.
  private int first() throws IOException {
    int low = 0;
    int high = pieces.size() - 1;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (isBefore(pieces.get(middle).read(archive, table).getLast().storedKey())) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  private boolean isBefore(byte[] key) {
    return Arrays.compareUnsigned(key, range.from()) < 0;
  }
}
