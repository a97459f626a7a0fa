package dev.evenkeel.control.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.HealthVerdict.Problem;
import dev.evenkeel.cluster.message.HealthVerdict.State;
import dev.evenkeel.control.status.RegionHealth.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Verifies that each change in a health problem is logged once.
class HealthMonitorTest {
  private static final Problem REFUSED = new Problem("node 2", "refused", "2 refuses", "2 is back");
  private static final Problem SILENT =
      new Problem("node 2", "no answer", "2 is silent", "2 is back");

  private final List<Problem> problems = new ArrayList<>();
  private final List<String> log = new ArrayList<>();
  private final HealthMonitor monitor =
      new HealthMonitor(
          () ->
              new Report(
                  State.AT_RISK, problems, true, problem -> Optional.of(problem.resolvedMessage())),
          log::add,
          log::add);

  private void poll(int times) {
    for (int i = 0; i < times; i++) {
      monitor.runOnce();
    }
  }

  @Test
  void logsProblemAndRecoveryOnce() {
    problems.add(REFUSED);
    poll(5);
    assertThat(log).containsExactly("2 refuses");
    problems.clear();
    poll(HealthMonitor.CONFIRMATIONS - 1);
    problems.add(REFUSED);
    poll(2);
    problems.clear();
    poll(2 * HealthMonitor.CONFIRMATIONS);
    assertThat(log).containsExactly("2 refuses", "2 is back");
  }

  @Test
  void ignoresTransientProblem() {
    problems.add(REFUSED);
    poll(1);
    problems.clear();
    poll(2);
    assertThat(log).isEmpty();
  }

  @Test
  void logsChangedProblemKind() {
    problems.add(REFUSED);
    poll(2);
    problems.set(0, SILENT);
    poll(3);
    assertThat(log).containsExactly("2 refuses", "2 is silent");
  }
}
