package dev.evenkeel.platform.encryption;

import static dev.evenkeel.platform.encryption.TestKeys.key;
import static dev.evenkeel.platform.encryption.TestKeys.upTo;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.platform.environment.DamagedObjectException;
import dev.evenkeel.platform.runtime.MemoryObjectStore;
import dev.evenkeel.platform.runtime.RealEnvironment;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EncryptedStoreTest {
  private static final byte[] SECRET = "a secret item".getBytes(UTF_8);
  private static final String NAME = "backups/1/000000";

  private final MemoryObjectStore stored = new MemoryObjectStore();

  private EncryptedStore process(EncryptionKeys keys) {
    EncryptedStore store = new EncryptedStore(stored, () -> keys, RealEnvironment.CLOCK);
    return store;
  }

  private byte[] raw(String name) {
    return Objects.requireNonNull(stored.get(name));
  }

  @Test
  void plainObjectsAndThoseOfEveryKeyStayReadable() throws IOException {
    for (int key = 0; key <= 2; key++) {
      process(upTo(key)).put(NAME + key, SECRET);
    }
    for (int key = 0; key <= 2; key++) {
      assertThat(process(upTo(2)).get(NAME + key)).isEqualTo(SECRET);
    }
    assertThat(new String(raw(NAME + 1), UTF_8)).doesNotContain("secret");
  }

  @Test
  void everyChangeIsDamageAndNeverAMissingKey() throws IOException {
    EncryptedStore store = process(upTo(1));
    store.put(NAME, SECRET);
    byte[] object = raw(NAME);
    stored.put("renamed", object);
    assertThatThrownBy(() -> store.get("renamed")).isInstanceOf(DamagedObjectException.class);
    // Without its magic number, an object is passed on and fails to decompress.
    for (int at = 7; at < object.length; at++) {
      byte[] flipped = object.clone();
      flipped[at] ^= 1;
      for (byte[] changed : List.of(flipped, Arrays.copyOf(object, at))) {
        stored.put(NAME, changed);
        assertThatThrownBy(() -> store.get(NAME)).isInstanceOf(DamagedObjectException.class);
      }
    }
  }

  @Test
  void anObjectThatDoesNotDecryptIsNotStored() throws IOException {
    EncryptedStore store = process(upTo(1));
    store.put(NAME, SECRET);
    FaultyKeyDerivation.install();
    try {
      assertThatThrownBy(() -> store.put(NAME, new byte[1]))
          .isExactlyInstanceOf(IOException.class)
          .hasMessageContaining("does not decrypt");
    } finally {
      FaultyKeyDerivation.remove();
    }
    assertThat(store.get(NAME)).isEqualTo(SECRET);
  }

  @Test
  void aProcessWithoutTheKeyChangesNothing() throws IOException {
    process(upTo(2)).put(NAME, SECRET);
    List<String> before = stored.list("", "");
    for (EncryptedStore store : List.of(process(upTo(0)), process(upTo(1)))) {
      for (ThrowingCallable use :
          List.<ThrowingCallable>of(
              () -> store.get(NAME),
              () -> store.put("other", SECRET),
              () -> store.delete(List.of(NAME)),
              () -> store.deleteAll("backups/"))) {
        assertThatThrownBy(use)
            .isInstanceOf(MissingKeyException.class)
            .hasMessageContaining(key(2).id());
      }
      assertThat(store.problem()).contains(key(2).id());
    }
    assertThat(stored.list("", "")).isEqualTo(before);
  }

  @Test
  void aProcessThatMissedTheActivationStillEncrypts() throws IOException {
    process(upTo(1)).put(NAME, SECRET);
    process(EncryptionKeys.NONE.plus(key(1))).put("other", SECRET);
    assertThat(EncryptionKey.idIn("other", raw("other"))).isEqualTo(key(1).id());
  }

  @Test
  void aKeyCanBeRetiredOnlyWhenNoDataNeedsIt() throws IOException {
    String journal = "regions/r/journal/4/last";
    process(upTo(0)).put("backups/0/000000", SECRET);
    process(upTo(1)).put(NAME, SECRET);
    process(upTo(1)).put(journal, SECRET);
    process(upTo(2)).put("regions/r/log/1", SECRET);
    try (RealEnvironment environment = RealEnvironment.inMemory(0, _ -> {})) {
      KeyCensus census = new KeyCensus(stored, environment.tasks());
      assertThat(census.count())
          .isEqualTo(
              Map.of(
                  "plain",
                  Map.of("backups/0", 1L),
                  key(1).id(),
                  Map.of("backups/1", 1L, "regions/r", 1L),
                  key(2).id(),
                  Map.of("regions/r", 1L)));
      assertThatThrownBy(() -> census.retire(key(1).id(), upTo(2)))
          .hasMessageContaining("still need it");
      KeyCensus elsewhere = new KeyCensus(new MemoryObjectStore(), environment.tasks());
      assertThatThrownBy(elsewhere::count).hasMessageContaining("check --archive");
      assertThatThrownBy(() -> elsewhere.retire(key(1).id(), upTo(2)))
          .hasMessageContaining("check --archive");
      stored.delete(List.of(NAME));
      census.retire(key(1).id(), upTo(2));
    }
    EncryptedStore later = process(EncryptionKeys.NONE.plus(key(2)));
    later.requireKeys();
    assertThat(later.get(journal)).isEqualTo(SECRET);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 1 << 20, (2 << 20) + 1})
  void aStreamIsReadWholeOrNotAtAll(int size) throws IOException {
    byte[] content = new byte[size];
    new Random(size).nextBytes(content);
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try (OutputStream out = EncryptedStreams.writing(file, "report", key(1))) {
      out.write(content);
    }
    assertThat(read(file.toByteArray())).isEqualTo(content);
    // The second size ends exactly after a segment.
    assertThatThrownBy(() ->
            read(Arrays.copyOf(file.toByteArray(), Math.min(file.size() - 1, (1 << 20) + 68))))
        .isInstanceOf(DamagedObjectException.class);
  }

  private static byte[] read(byte[] file) throws IOException {
    return EncryptedStreams.reading(new ByteArrayInputStream(file), "report", upTo(1))
        .readAllBytes();
  }

  @Test
  void aKeyFileSurvivesAnEditor() throws IOException {
    byte[] file = upTo(2).toFile();
    String edited =
        new String(file, UTF_8)
            .replace("\n", " \r\n\r\n")
            .replace(" active", "\tACTIVE # since May");
    assertThat(EncryptionKeys.parse("keys", ("\uFEFF" + edited).getBytes(UTF_8)).toFile())
        .isEqualTo(file);
  }

  @Test
  void errorsNameTheCauseButNeverAKey() {
    assertThatThrownBy(
            () -> EncryptionKeys.parse("keys", key(1).line().replace(" A", " B").getBytes(UTF_8)))
        .hasMessage("keys, line 1: the key does not match its ID; restore the line from a copy");
    assertThatThrownBy(() -> EncryptionKeys.parse("keys", key(1).line().getBytes(UTF_16)))
        .hasMessage("keys, line 1: invalid UTF-8; convert it to UTF-8");
    assertThatThrownBy(new KeySource.Command("echo sealed " + key(1).line() + " >&2; exit 3")::load)
        .hasMessage("the key command exited with status 3: sealed " + key(1).id() + " …");
  }
}
