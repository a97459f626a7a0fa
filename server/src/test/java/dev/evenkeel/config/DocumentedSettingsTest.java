package dev.evenkeel.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Verifies that the configuration reference matches [SettingTopic].
class DocumentedSettingsTest {
  private static final Path PAGE = Path.of("../docs/reference/configuration.md");
  private static final Pattern ROW = Pattern.compile("(?m)^\\| `([^`]+)` \\| ([^|]+) \\|");

  /// A literal default, optionally followed by its exceptions: "`3`, or `1` in memory".
  private static final Pattern LITERAL = Pattern.compile("`(?:\\./)?([^`]+)`(, or .*)?");

  private record Row(String name, String defaultCell) {
    /// Returns the literal default, or the empty string if the cell describes it in words.
    String literal() {
      Matcher literal = LITERAL.matcher(defaultCell);
      return literal.matches() ? literal.group(1) : "";
    }
  }

  @Test
  void everySettingHasExactlyOneRow() throws IOException {
    assertThat(rows().stream().map(Row::name))
        .containsExactlyInAnyOrderElementsOf(
            SettingTopic.allKeys().stream().map(SettingKey::name).toList());
  }

  @Test
  void literalDefaultsMatch() throws IOException {
    List<Row> rows = rows();
    for (SettingKey<?> key : SettingTopic.allKeys()) {
      // These defaults depend on the machine, so the page cannot state them as literals.
      boolean isPerCpu =
          List.of(RepairSettings.COPY_MAX, RepairSettings.SCRUB_MAX, BackupSettings.BACKUP_MAX)
              .contains(key);
      String expected = isPerCpu ? "" : key.defaultValue();
      assertThat(rows.stream().filter(row -> row.name().equals(key.name())).map(Row::literal))
          .as(key.name())
          .containsOnly(expected);
    }
  }

  @ParameterizedTest
  @CsvSource({"Cluster, CLUSTER", "Local, COMPARED"})
  void scopesMatch(String row, SettingKey.Scope scope) throws IOException {
    String names =
        Files.readAllLines(PAGE).stream()
            .filter(line -> line.startsWith("| " + row + " |"))
            .findFirst()
            .orElseThrow();
    assertThat(SettingTopic.allKeys())
        .allSatisfy(key ->
            assertThat(names.contains("`" + key.name() + "`"))
                .as(key.name())
                .isEqualTo(key.scope() == scope));
  }

  private static List<Row> rows() throws IOException {
    return ROW.matcher(Files.readString(PAGE))
        .results()
        .map(row -> new Row(row.group(1), row.group(2)))
        .toList();
  }
}
