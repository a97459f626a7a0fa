package dev.evenkeel.engine.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import org.rocksdb.Checkpoint;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/// Creates a copy of a closed store that lacks only the keys of its damaged blocks. The original is
/// not changed.
///
/// RocksDB can drop only whole files, and dropping one brings back older values and deleted keys.
/// The copy therefore starts as hard links to the original's files, drops the damaged ones, and
/// rewrites their key ranges from the original. A file in level 0 cannot be dropped, so the copy
/// then starts empty.
public final class StoreSalvage {
  private static final long BATCH_BYTES = 1 << 20;

  private final RocksDB original;
  private final RocksFailure failure;
  private final List<KeyRange> lost = new ArrayList<>();

  /// What a salvage found.
  ///
  /// @param files the damaged files; if there are none, no copy was created
  /// @param lost the keys that the copy lacks
  public record Result(List<Path> files, List<KeyRange> lost) {}

  /// Decides whether a copy without some keys is usable, and records the loss in it.
  public interface Loss {
    /// Whether the store is useless without the keys.
    boolean isFatal(KeyRange lost);

    void record(KeyRange lost, Batch batch);
  }

  private StoreSalvage(RocksDB original, RocksFailure failure) {
    this.original = original;
    this.failure = failure;
  }

  /// Creates the copy. It is durable on return.
  ///
  /// @param copy must not exist
  /// @param message the error that reported the damage
  /// @throws CorruptStoreException if the store's metadata is damaged, or the loss is fatal
  public static Result run(Path directory, Path copy, StoreMemory memory, String message, Loss loss)
      throws IOException {
    RocksFailure failure = new RocksFailure(directory, _ -> {});
    try (RocksTuning tuning = new RocksTuning(RocksSettings.of(directory), memory);
        RocksDB original = new ClosedStore(directory).open(tuning.lenient().options())) {
      List<TableFile> damaged = RocksFiles.damaged(TableFile.all(original), message);
      StoreSalvage salvage = new StoreSalvage(original, failure);
      if (!damaged.isEmpty()) {
        salvage.lost.addAll(RocksFiles.gaps(damaged));
        salvage.requireUsable(loss);
        List<KeyRange> ranges = salvage.startCopy(damaged, copy, tuning.options());
        try (ItemStore store = RocksItemStore.open(RocksSettings.of(copy), memory, _ -> {})) {
          salvage.rewrite(ranges, store, loss);
        }
      }
      return new Result(damaged.stream().map(TableFile::path).toList(), List.copyOf(salvage.lost));
    } catch (RocksDBException e) {
      throw failure.of("salvage", e);
    }
  }

  private void requireUsable(Loss loss) throws CorruptStoreException {
    if (lost.stream().anyMatch(loss::isFatal)) {
      throw failure.ofMetadata("the damaged block holds the state of the replicas");
    }
  }

  /// Returns the key ranges to rewrite.
  private List<KeyRange> startCopy(List<TableFile> damaged, Path copy, Options options)
      throws IOException, RocksDBException {
    if (damaged.stream().anyMatch(file -> file.level() == 0)) {
      return List.of(RocksFiles.ALL_KEYS);
    }
    try (Checkpoint checkpoint = Checkpoint.create(original)) {
      checkpoint.createCheckpoint(copy.toString());
    }
    try (RocksDB linked = new ClosedStore(copy).open(options)) {
      for (TableFile file : damaged) {
        linked.deleteFilesInRanges(
            linked.getDefaultColumnFamily(), List.of(file.keys().from(), file.keys().to()), false);
      }
    }
    return damaged.stream().map(TableFile::keys).toList();
  }

  private void rewrite(List<KeyRange> ranges, ItemStore store, Loss loss) throws IOException {
    write(store, batch -> ranges.forEach(range -> batch.deleteRange(range.from(), range.to())));
    List<KeyRange> gaps =
        lost.stream()
            .sorted(Comparator.comparing(KeyRange::from, Arrays::compareUnsigned))
            .toList();
    for (KeyRange range : ranges) {
      byte[] from = range.from();
      for (KeyRange gap : gaps) {
        if (gap.overlaps(from, range.to())) {
          copy(new KeyRange(from, gap.from()), store);
          from = gap.to();
        }
      }
      copy(new KeyRange(from, range.to()), store);
    }
    requireUsable(loss);
    write(store, batch -> lost.forEach(range -> loss.record(range, batch)));
    store.flush();
  }

  /// Copies a range. If the original cannot be read to the end of the range, the rest is lost.
  private void copy(KeyRange range, ItemStore store) throws IOException {
    if (range.isEmpty()) {
      return;
    }
    byte[] next = range.from();
    try (Batch batch = store.batch()) {
      try (Cursor cursor =
          new RocksCursor(
              new RocksCursor.RocksStoreHandle(original, failure, () -> {}),
              new ReadOptions().setFillCache(false),
              new RocksCursor.ScanRange(range.from(), range.to(), false),
              null,
              false)) {
        long bytes = 0;
        while (hasNext(cursor, new KeyRange(next, range.to()))) {
          byte[] key = cursor.key();
          byte[] value = cursor.value();
          batch.put(key, value);
          next = KeyRange.successor(key);
          bytes += (long) key.length + value.length;
          if (bytes >= BATCH_BYTES) {
            store.writeBlocking(batch);
            batch.clear();
            bytes = 0;
          }
        }
      }
      store.writeBlocking(batch);
    }
  }

  private boolean hasNext(Cursor cursor, KeyRange rest) throws IOException {
    try {
      return !rest.isEmpty() && cursor.next();
    } catch (CorruptStoreException _) {
      lost.add(rest);
      return false;
    }
  }

  private static void write(ItemStore store, Consumer<Batch> changes) throws IOException {
    try (Batch batch = store.batch()) {
      changes.accept(batch);
      store.writeBlocking(batch);
    }
  }
}
