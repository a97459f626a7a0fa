package dev.evenkeel.service.archive;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.platform.runtime.MemoryObjectStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

@ParameterizedClass
@ValueSource(booleans = {false, true})
class RecordsTest {
  private static final String NAME = "backups/1/000000";
  private static final List<String> TEXTS = List.of("first", "", "third ".repeat(100));

  private final MemoryObjectStore archive = new MemoryObjectStore();
  private final boolean isGzip;
  private byte[] object = {};

  RecordsTest(boolean isGzip) {
    this.isGzip = isGzip;
  }

  @BeforeEach
  void write() throws IOException {
    Records records = new Records();
    for (String text : TEXTS) {
      records.add(text.getBytes(UTF_8));
    }
    write(records, NAME);
    object = Objects.requireNonNull(archive.get(NAME));
  }

  /// The server only reads gzip objects, so this converts one as the first releases wrote it.
  private void write(Records records, String name) throws IOException {
    records.write(archive, name);
    if (isGzip) {
      byte[] written = Objects.requireNonNull(archive.get(name));
      ByteArrayOutputStream content = new ByteArrayOutputStream();
      try (InputStream in = ObjectCodec.open(name, written);
          GZIPOutputStream out = new GZIPOutputStream(content)) {
        in.transferTo(out);
      }
      int seal = ByteBuffer.wrap(written).getInt(8);
      archive.put(name, ByteBuffer.wrap(content.toByteArray()).putInt(4, seal).array());
    }
  }

  private List<String> read(byte[] content) throws IOException {
    archive.put(NAME, content);
    return Records.read(archive, NAME).stream().map(record -> new String(record, UTF_8)).toList();
  }

  private void assertDamaged(byte[] content) {
    assertThatThrownBy(() -> read(content))
        .isInstanceOf(IOException.class)
        .hasMessageContaining(NAME + " is damaged");
  }

  @Test
  void readsBackWhatWasWritten() throws IOException {
    assertThat(read(object)).isEqualTo(TEXTS);
  }

  @Test
  void rejectsTruncatedObject() {
    for (int length = 0; length < object.length; length++) {
      assertDamaged(Arrays.copyOf(object, length));
    }
  }

  @Test
  void flippedBitIsDetectedOrHarmless() {
    for (int bit = 0; bit < object.length * Byte.SIZE; bit++) {
      byte[] changed = object.clone();
      changed[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
      try {
        assertThat(read(changed)).as("bit %d", bit).isEqualTo(TEXTS);
      } catch (IOException e) {
        assertThat(e).hasMessageContaining(NAME + " is damaged");
      }
    }
  }

  @Test
  void rejectsNegativeRecordLength() throws IOException {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(content)) {
      out.write(new byte[] {-1, 0, 0, 0, 1, 2, 3});
    }
    assertDamaged(content.toByteArray());
  }

  @Test
  void rejectsObjectStoredUnderWrongName() throws IOException {
    write(new Records(), "backups/1/000001");
    assertDamaged(Objects.requireNonNull(archive.get("backups/1/000001")));
  }

  @Test
  void readsUnsealedBackupsOfEarlierVersions() throws IOException {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(content)) {
      out.write(new byte[] {0, 0, 0, 1, 'a'});
    }
    assertThat(read(content.toByteArray())).containsExactly("a");
  }
}
