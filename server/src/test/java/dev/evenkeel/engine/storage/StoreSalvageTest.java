package dev.evenkeel.engine.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.CompactionOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;

/// Damages the files of a real store, and checks what verification finds and a salvage keeps.
class StoreSalvageTest {
  private static final int KEYS = 2_000;

  @TempDir private Path root;
  private final StoreMemory memory = StoreMemory.of(64 << 20);
  private final List<IOException> reported = new ArrayList<>();

  @AfterEach
  void closeMemory() {
    memory.close();
  }

  private Path directory() {
    return root.resolve("store");
  }

  private ItemStore open(Path directory) throws IOException {
    return RocksItemStore.open(RocksSettings.of(directory), memory, reported::add);
  }

  private static byte[] key(int number) {
    return "key-%05d".formatted(number).getBytes(UTF_8);
  }

  private static byte[] value(int number, int version) {
    byte[] value = new byte[200];
    new Random(31L * number + version).nextBytes(value);
    return value;
  }

  /// Writes a first version of every key to the last level. A second file overwrites the even keys
  /// and deletes the odd ones.
  ///
  /// @return the second file
  private Path fill(boolean inLevel0) throws Exception {
    try (ItemStore store = open(directory());
        BulkWriter bulk = store.bulkWriter()) {
      for (int i = 0; i < KEYS; i++) {
        bulk.put(key(i), value(i, 1));
      }
      bulk.seal();
      bulk.commit();
    }
    try (ItemStore store = open(directory());
        Batch batch = store.batch()) {
      for (int i = 0; i < KEYS; i += 2) {
        batch.put(key(i), value(i, 2));
        batch.delete(key(i + 1));
      }
      store.write(batch);
      store.flush();
    }
    try (Options options = new Options().setDisableAutoCompactions(true);
        RocksDB database = RocksDB.open(options, directory().toString())) {
      if (!inLevel0) {
        try (CompactionOptions move = new CompactionOptions()) {
          database.compactFiles(
              move, List.of(TableFile.all(database).getFirst().path().toString()), 5, -1, null);
        }
      }
      return TableFile.all(database).stream()
          .min(Comparator.comparingInt(TableFile::level))
          .orElseThrow()
          .path();
    }
  }

  private static void flip(Path file, double share) throws IOException {
    try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
      long at = (long) (share * (open.length() - 1));
      open.seek(at);
      int old = open.read();
      open.seek(at);
      open.write(old ^ 1);
    }
  }

  private StoreSalvage.Result salvage(String message, boolean isFatal) throws IOException {
    return StoreSalvage.run(
        directory(),
        root.resolve("copy"),
        memory,
        message,
        new StoreSalvage.Loss() {
          @Override
          public boolean isFatal(KeyRange lost) {
            return isFatal;
          }

          @Override
          public void record(KeyRange lost, Batch batch) {
            batch.put(new byte[] {0}, lost.from());
          }
        });
  }

  private void verifyAll(ItemStore store, Path directory) throws IOException {
    StoreFiles files = Objects.requireNonNull(store.files());
    for (String name : files.list().keySet()) {
      files.verify(name, (file, _) -> Files.readAllBytes(directory.resolve(file)));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void salvageLosesOnlyTheBlockAndRevivesNothing(boolean inLevel0) throws Exception {
    Path file = fill(inLevel0);
    flip(file, 0.5);

    StoreSalvage.Result result = salvage("a message without a file name", false);

    assertThat(result.files()).containsExactly(file);
    int lost = 0;
    try (ItemStore copy = open(root.resolve("copy"))) {
      for (int i = 0; i < KEYS; i++) {
        byte[] key = key(i);
        boolean isLost =
            result.lost().stream().anyMatch(range -> range.overlaps(key, KeyRange.successor(key)));
        lost += isLost ? 1 : 0;
        assertThat(copy.get(key))
            .as("key %d", i)
            .isEqualTo(isLost || i % 2 == 1 ? null : value(i, 2));
      }
      assertThat(copy.get(new byte[] {0})).as("the record of the loss").isNotNull();
      verifyAll(copy, root.resolve("copy"));
    }
    assertThat(lost).isBetween(1, KEYS / 10);
  }

  @Test
  void damagedFooterCostsTheWholeFile() throws Exception {
    Path file = fill(false);
    flip(file, 1);
    assertThatThrownBy(() -> open(directory())).isInstanceOf(CorruptStoreException.class);

    assertThat(salvage(file.toString(), false).lost())
        .singleElement()
        .satisfies(lost -> assertThat(lost.from()).isEqualTo(key(0)));

    try (ItemStore copy = open(root.resolve("copy"))) {
      assertThat(copy.get(key(1))).isNull();
    }
  }

  @Test
  void fatalLossCreatesNoCopy() throws Exception {
    flip(fill(false), 0.5);

    assertThatThrownBy(() -> salvage("", true))
        .isInstanceOfSatisfying(
            CorruptStoreException.class, e -> assertThat(e.isMetadata()).isTrue());
    assertThat(root.resolve("copy")).doesNotExist();
  }

  @Test
  void verificationBypassesTheBlockCache() throws Exception {
    Path file = fill(true);
    try (ItemStore store = open(directory())) {
      for (int i = 0; i < KEYS; i++) {
        store.get(key(i));
      }
      verifyAll(store, directory());
      flip(file, 0.5);

      assertThat(store.get(key(KEYS / 2))).isEqualTo(value(KEYS / 2, 2));
      assertThatThrownBy(() -> verifyAll(store, directory()))
          .isInstanceOf(CorruptStoreException.class)
          .hasMessageContaining(file.getFileName().toString());
      assertThat(reported).hasSize(1);
    }
  }

  @Test
  void compactionThatMeetsTheDamageStopsWrites() throws Exception {
    flip(fill(true), 0.5);
    try (ItemStore store = open(directory());
        Batch batch = store.batch()) {
      batch.put(key(0), value(0, 3));
      batch.put(key(KEYS), value(0, 3));

      assertThatThrownBy(
              () -> {
                // Enough files in level 0 start a compaction, and too many block until it has
                // ended.
                for (int files = 0; files < 100; files++) {
                  store.writeBlocking(batch);
                  store.flush();
                }
              })
          .isInstanceOfSatisfying(
              CorruptStoreException.class, e -> assertThat(e.stopsWrites()).isTrue());
    }
    assertThat(salvage(String.valueOf(reported.getFirst().getMessage()), false).lost()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"MANIFEST-, 0.01", "MANIFEST-, 0.5", "MANIFEST-, 1", "CURRENT, 0.9"})
  void verificationCoversTheManifest(String prefix, double share) throws Exception {
    fill(true);
    try (ItemStore store = open(directory());
        Stream<Path> files = Files.list(directory())) {
      flip(
          files
              .filter(each -> each.getFileName().toString().startsWith(prefix))
              .max(Comparator.naturalOrder())
              .orElseThrow(),
          share);

      assertThatThrownBy(() -> verifyAll(store, directory()))
          .isInstanceOfSatisfying(
              CorruptStoreException.class, e -> assertThat(e.isMetadata()).isTrue());
    }
  }
}
