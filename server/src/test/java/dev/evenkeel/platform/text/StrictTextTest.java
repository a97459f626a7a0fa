package dev.evenkeel.platform.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StrictTextTest {
  private static final String TEXT = "size\r\nand\nGröße – 8 €";

  @ParameterizedTest
  @ValueSource(strings = {"", "a", TEXT, TEXT + "\0"})
  void decodesUtf8WithOrWithoutAByteOrderMark(String text) throws IOException {
    assertThat(StrictText.decode("file", text.getBytes(UTF_8))).isEqualTo(text);
    assertThat(StrictText.decode("file", ("\uFEFF" + text).getBytes(UTF_8))).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource({
    "windows-1252,3",
    "UTF-16,1",
    "UTF-16LE,1",
    "UTF-16BE,1",
    "x-UTF-16LE-BOM,1",
    "UTF-32LE,1",
    "UTF-32BE,1"
  })
  void namesTheFirstLineThatIsNotUtf8(Charset encoding, int line) {
    assertThatThrownBy(() -> StrictText.decode("file", TEXT.getBytes(encoding)))
        .hasMessage("file, line %d: invalid UTF-8; convert it to UTF-8", line);
  }
}
