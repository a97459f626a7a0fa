package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.monitoring.AlarmKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Alertmanager routes by severity, so a rule without one may reach nobody.
class AlertRulesTest {
  private static final Path RULES = Path.of("../monitoring/alerts.yml");
  private static final Pattern LIKE = Pattern.compile("severity: (\\w+)} # like (\\w+)");

  @Test
  void everyAlertHasASeverity() throws IOException {
    List<String> alerts =
        Stream.of(Files.readString(RULES).split("(?m)^ +- (?=\\w+:)"))
            .filter(rule -> rule.contains("alert:"))
            .toList();

    assertThat(alerts)
        .isNotEmpty()
        .allSatisfy(rule ->
            assertThat(rule)
                .containsPattern(
                    "\n +labels: \\{severity: (page|ticket|'\\{\\{ \\$labels.severity }}')}"));
  }

  @Test
  void severitiesMatchTheAlarmsOfTheCluster() throws IOException {
    assertThat(LIKE.matcher(Files.readString(RULES)).results())
        .isNotEmpty()
        .allSatisfy(like -> {
          AlarmKind kind = Objects.requireNonNull(AlarmKind.named(like.group(2)), like.group());
          assertThat(like.group(1)).as(like.group()).isEqualTo(kind.pages() ? "page" : "ticket");
        });
  }
}
