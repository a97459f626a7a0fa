package dev.evenkeel.engine.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// No damage to a manifest may cost a store its files.
class ClosedStoreTest {
  private static final int FILES = 5;

  @TempDir Path directory;
  @TempDir Path copy;
  @AutoClose final StoreMemory memory = StoreMemory.of(64L << 20);

  private Path manifest;
  private byte[] intact;
  private int lastFlush;
  private List<Path> files;

  @BeforeEach
  void writeFiles() throws IOException {
    try (ItemStore store = open()) {
      for (byte key = 0; key < FILES; key++) {
        try (Batch batch = store.batch()) {
          batch.put(new byte[] {key}, new byte[] {key});
          store.writeBlocking(batch);
        }
        lastFlush = (int) Files.size(Objects.requireNonNull(Manifest.find(directory)));
        store.flush();
      }
    }
    manifest = Objects.requireNonNull(Manifest.find(directory));
    intact = Files.readAllBytes(manifest);
    files = files(".sst");
    assertThat(files).hasSize(FILES);
  }

  @Test
  void everyFlippedBitIsFoundAndCanBeCorrected() {
    for (int bit = 0; bit < Byte.SIZE * intact.length; bit++) {
      byte[] bytes = flipped(bit);
      assertThat(new Manifest(bytes).isDamaged()).as("bit %d", bit).isTrue();
      new Manifest(bytes).correctFlippedBits();
      assertThat(Arrays.mismatch(bytes, intact)).as("bit %d", bit).isNegative();
    }
  }

  @Test
  void noFlippedBitOfAHeaderReachesRocksDb() throws IOException {
    for (int header : headers()) {
      for (int bit = 0; bit < Byte.SIZE * Manifest.HEADER_BYTES; bit++) {
        Files.write(manifest, flipped(Byte.SIZE * header + bit));
        assertThatThrownBy(this::open)
            .isInstanceOfSatisfying(
                CorruptStoreException.class, e -> assertThat(e.isMetadata()).isTrue())
            .hasMessageContaining("is damaged at offset " + header);
      }
    }
    assertThatThrownBy(() -> RocksItemStore.openReadOnly(directory, memory))
        .hasMessageContaining("is damaged at");
    assertThat(files(".sst")).isEqualTo(files);

    new ClosedStore(directory).linkInto(copy);
    try (ItemStore rescued = RocksItemStore.openReadOnly(copy, memory)) {
      assertThat(rescued.get(new byte[] {FILES - 1})).containsExactly(FILES - 1);
    }
  }

  @Test
  void anInterruptedAppendIsNoDamage() {
    for (int length = 0; length <= intact.length; length++) {
      assertThat(new Manifest(Arrays.copyOf(intact, length)).isDamaged())
          .as("%d bytes", length)
          .isFalse();
    }
    assertThat(new Manifest(Arrays.copyOf(intact, intact.length + 100)).isDamaged()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 3, 20})
  void theFileOfALostRecordIsKept(int bytesLeft) throws IOException {
    byte[] last = Files.readAllBytes(files.getLast());
    Files.write(manifest, Arrays.copyOf(intact, lastFlush + bytesLeft));
    open().close();
    open().close();
    assertThat(files(".sst.unlisted"))
        .singleElement()
        .satisfies(file -> assertThat(file).hasBinaryContent(last));
  }

  @Test
  void aMissingRootFileDoesNotMakeANewStore() throws IOException {
    Files.delete(directory.resolve(RocksItemStore.ROOT));
    assertThatThrownBy(this::open).hasMessageContaining("CURRENT is missing");
    assertThat(files(".sst")).isEqualTo(files);
  }

  private ItemStore open() throws IOException {
    return RocksItemStore.open(RocksSettings.of(directory), memory, _ -> {});
  }

  private List<Integer> headers() {
    return IntStream.range(0, intact.length)
        .map(length -> new Manifest(Arrays.copyOf(intact, length)).intactBytes())
        .distinct()
        .boxed()
        .toList();
  }

  private byte[] flipped(int bit) {
    byte[] bytes = intact.clone();
    bytes[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
    return bytes;
  }

  private List<Path> files(String suffix) throws IOException {
    try (Stream<Path> all = Files.list(directory)) {
      return all.filter(each -> each.toString().endsWith(suffix)).sorted().toList();
    }
  }
}
