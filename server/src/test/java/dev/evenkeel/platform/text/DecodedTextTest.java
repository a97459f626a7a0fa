package dev.evenkeel.platform.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DecodedTextTest {
  private static final String TEXT = "# Größe: 一 \uD83D\uDEA2\r\nport=8000\r\n";

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
  void decodesTextWithByteOrderMark(String encoding) {
    byte[] file = ("\uFEFF" + TEXT).getBytes(Charset.forName(encoding));
    assertThat(DecodedText.of(file)).isEqualTo(new DecodedText(TEXT, false));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void decodesTextWithoutByteOrderMark(String encoding) {
    byte[] file = TEXT.getBytes(Charset.forName(encoding));
    assertThat(DecodedText.of(file)).isEqualTo(new DecodedText(TEXT, false));
  }

  @Test
  void fallsBackToWindows1252() {
    byte[] file = "Größe – 8 €".getBytes(Charset.forName("windows-1252"));
    assertThat(DecodedText.of(file)).isEqualTo(new DecodedText("Größe – 8 €", true));
  }

  @Test
  void singleZeroByteDoesNotChangeTheEncoding() {
    byte[] file = (TEXT + "\0" + TEXT).getBytes(StandardCharsets.UTF_8);
    assertThat(DecodedText.of(file).text()).isEqualTo(TEXT + "\0" + TEXT);
  }

  @Test
  void truncatedCharacterMakesItAGuess() {
    assertThat(DecodedText.of(new byte[] {(byte) 0xFF, (byte) 0xFE, 'a'}).isGuess()).isTrue();
  }

  @Test
  void emptyFileIsNotAGuess() {
    assertThat(DecodedText.of(new byte[0])).isEqualTo(new DecodedText("", false));
    assertThat(DecodedText.of("a".getBytes(StandardCharsets.US_ASCII)).text()).isEqualTo("a");
  }
}
