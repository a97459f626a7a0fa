package dev.evenkeel.platform.encryption;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

/// Each input serves as a key file, and as damage to an encrypted object and an encrypted file.
@Tag("fuzz")
class EncryptionFuzzer {
  private static final EncryptionKey KEY = new EncryptionKey(new byte[EncryptionKey.BYTES]);
  private static final EncryptionKeys KEYS = EncryptionKeys.NONE.plus(KEY).activating(KEY);
  private static final byte[] CONTENT = "the content".getBytes(UTF_8);

  /// The first part of an encrypted file is an object with this name.
  private static final String NAME = "part 1 of file";

  private static final byte[] OBJECT = encrypted();

  private static byte[] encrypted() {
    try {
      return KEY.encrypt(NAME, CONTENT);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Stream<byte[]> seeds() {
    return Stream.of(KEYS.toFile(), KEY.line().getBytes(UTF_16), new byte[OBJECT.length]);
  }

  @MethodSource("seeds")
  @FuzzTest
  void inputIsReadCorrectlyOrRejected(byte[] data) {
    try {
      assertThat(EncryptionKeys.parse("file", data).all()).isNotEmpty();
    } catch (IOException e) {
      assertThat(e).message().startsWith("file").doesNotContain("AAAA");
    }
    byte[] damaged = Arrays.copyOf(OBJECT, data.length);
    for (int i = 0; i < data.length; i++) {
      damaged[i] ^= data[i];
    }
    // An object without the magic number is plain, and has its own checksum.
    byte[] expected = Arrays.equals(damaged, OBJECT) ? CONTENT : damaged;
    try {
      assertThat(KEYS.decrypt(NAME, damaged)).isEqualTo(expected);
    } catch (IOException e) {
      assertThat(damaged).isNotEqualTo(OBJECT);
    }
    try (InputStream in =
        EncryptedStreams.reading(new ByteArrayInputStream(damaged), "file", KEYS)) {
      assertThat(in.readAllBytes()).isEqualTo(expected);
    } catch (IOException e) {
      assertThat(damaged).isNotEqualTo(OBJECT);
    }
  }
}
