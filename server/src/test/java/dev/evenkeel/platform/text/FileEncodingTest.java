package dev.evenkeel.platform.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.charset.Charset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that encoding detection works the same for large files as for small ones.
class FileEncodingTest {
  private static final String ASCII = "x".repeat(300_000);

  private static String read(byte[] file) throws IOException {
    StringWriter text = new StringWriter();
    try (Reader reader =
        FileEncoding.of(new ByteArrayInputStream(file)).reader(new ByteArrayInputStream(file))) {
      reader.transferTo(text);
    }
    return text.toString();
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "windows-1252"})
  void detectsEncodingFromTheLastCharacter(String encoding) throws IOException {
    String text = ASCII + "é";
    assertThat(read(text.getBytes(Charset.forName(encoding)))).isEqualTo(text);
  }

  @Test
  void charactersMaySpanBufferBoundaries() throws IOException {
    for (int before = 0; before < 4; before++) {
      String text = "x".repeat(before) + "\uD83D\uDEA2".repeat(60_000);
      assertThat(read(text.getBytes(Charset.forName("UTF-8")))).isEqualTo(text);
    }
  }

  @Test
  void skipsTheByteOrderMark() throws IOException {
    assertThat(read("\uFEFFa".getBytes(Charset.forName("UTF-16LE")))).isEqualTo("a");
    assertThat(read(new byte[0])).isEmpty();
  }

  @Test
  void guessesOnlyForNonAsciiWindowsText() throws IOException {
    Charset windows = Charset.forName("windows-1252");
    assertThat(FileEncoding.of(new ByteArrayInputStream("é".getBytes(windows))).isGuess()).isTrue();
    assertThat(FileEncoding.of(new ByteArrayInputStream("e".getBytes(windows))).isGuess())
        .isFalse();
  }
}
