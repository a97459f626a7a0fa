package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.monitoring.AlarmKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Checks that each Prometheus alert reaches a person, and tells that person what to do.
/// [DocumentedMetricsTest] checks when the alerts fire.
class AlertRulesTest {
  private static final Path RULES = Path.of("../monitoring/alerts.yml");
  private static final String MANUAL = "docs/operate/monitoring.md";
  private static final Pattern ALARM = Pattern.compile("alarm=\"(\\w+)\"");

  /// Returns the text of each alerting rule, from its name on.
  private static List<String> alerts() throws IOException {
    return Stream.of(Files.readString(RULES).split("(?m)^ +- alert: ")).skip(1).toList();
  }

  /// Alertmanager routes by severity, so an alert without one may reach nobody.
  @Test
  void everyAlertHasASeverity() throws IOException {
    assertThat(alerts())
        .isNotEmpty()
        .allSatisfy(rule ->
            assertThat(rule)
                .containsPattern(
                    "\n +labels: \\{severity: (page|ticket|'\\{\\{ \\$labels.severity }}')}"));
  }

  @Test
  void everyAlertHasASummaryAndASectionInTheManual() throws IOException {
    String manual = Files.readString(Path.of("..", MANUAL));
    assertThat(alerts())
        .isNotEmpty()
        .allSatisfy(rule -> {
          String name = rule.substring(0, rule.indexOf('\n'));
          String severity = rule.contains("{severity: ticket}") ? "Ticket" : "Page";
          assertThat(rule)
              .containsPattern("\n +summary: \\S")
              .contains("runbook: " + MANUAL + "#" + name.toLowerCase(Locale.ROOT) + "\n");
          assertThat(manual).contains("# " + name + "\n\n" + severity);
        });
  }

  /// A rule that defers to a renamed alarm would page a second time.
  @Test
  void alarmsThatWithholdAnAlertExist() throws IOException {
    assertThat(ALARM.matcher(Files.readString(RULES)).results())
        .isNotEmpty()
        .allSatisfy(alarm -> assertThat(AlarmKind.named(alarm.group(1))).isNotNull());
  }
}
