package dev.evenkeel.tools.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests type inference for CSV cells and the escaping of strings.
class CellsTest {
  @ParameterizedTest
  @CsvSource({
    "12,NUMBER",
    "-0.50,NUMBER",
    "007,TEXT",
    "+351912345678,TEXT",
    "1E5,TEXT",
    "'1,5',NUMBER",
    "'1,2,3',TEXT",
    "912 345 678,TEXT",
    "1.2.3,TEXT",
    "01/02/2024,TEXT",
    "TRUE,BOOLEAN",
    "[draft] title,TEXT",
    "[1],JSON",
    "123456789012345678901234567890123456789,TEXT",
  })
  void infersOnlyUnambiguousTypes(String cell, Cells.Kind kind) {
    assertThat(Cells.kind(cell)).isEqualTo(kind);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"=SUM(A1)", "+x", "-x", "@x", "\tx", "'=x", "''=x", "{\"N\":\"5\"}", "'5", "it's"})
  void stringsSurviveARoundTrip(String text) {
    assertThat(Cells.text(Cells.marked(text, false))).isEqualTo(text);
    assertThat(Cells.text(Cells.marked(text, true))).isEqualTo(text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"04000", "+351912345678", "-07", "1.10", "123456789012"})
  void digitsThatASpreadsheetWouldReformatBecomeAFormula(String text) {
    String cell = "=\"" + text + "\"";

    assertThat(Cells.marked(text, false)).isEqualTo(cell);
    assertThat(Cells.text(cell)).isEqualTo(text);
    assertThat(Cells.text(Cells.marked(cell, false))).isEqualTo(cell);
  }

  @Test
  void otherDigitsAndFormulasStayAsTheyAre() {
    for (String text : List.of("0", "10", "0.5", "12345678901", "0".repeat(256))) {
      assertThat(Cells.marked(text, false)).isEqualTo(text);
    }
    assertThat(Cells.text("=\"a\"")).isEqualTo("=\"a\"");
  }

  @Test
  void escapesFormulas() {
    assertThat(Cells.marked("=1+1", false)).isEqualTo("'=1+1");
    assertThat(Cells.marked("-5", false)).isEqualTo("-5");
    assertThat(Cells.marked("it's", false)).isEqualTo("it's");
  }
}
