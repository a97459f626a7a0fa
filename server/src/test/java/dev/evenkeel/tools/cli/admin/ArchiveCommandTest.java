package dev.evenkeel.tools.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests the warnings and the exit status of `evenkeel archive verify`.
class ArchiveCommandTest {
  private static final String FAILING = "'auditsUpTo':1,'warnings':['cannot archive (node 2)']";

  private final ScriptedNode node = new ScriptedNode();

  /// Runs the command against a node that returns these members in order, and then repeats the
  /// last. The first response is that to the request for an audit.
  private int verify(List<String> responses, String... options) throws IOException {
    return node.run(
        responses.stream().map(members -> "'request':1," + members).toList(),
        "archive verify " + String.join(" ", options));
  }

  @Test
  void nodeThatCannotArchiveFailsTheVerification() throws IOException {
    assertThat(verify(List.of(FAILING))).isEqualTo(1);
    assertThat(node.output()).contains("cannot archive (node 2)", "needs attention");
    assertThat(verify(List.of(FAILING), "--strict")).isEqualTo(1);
  }

  @Test
  void strictVerificationDoesNotWaitForTheEndOfAnOutage() throws IOException {
    assertThat(verify(List.of("'auditsUpTo':0,'warnings':['unreachable']"), "--strict"))
        .isEqualTo(1);
  }

  @Test
  void clearedAlarmIsNoWarningAndHidesNone() throws IOException {
    String cleared = "'clearedAlarm':'a gap'";
    String lingering = "'auditsUpTo':1,'warnings':['a gap (node 1)']";

    assertThat(verify(List.of(cleared, lingering, "'auditsUpTo':1,'warnings':[]"), "--strict"))
        .isZero();
    assertThat(verify(List.of(cleared, lingering, FAILING), "--strict")).isEqualTo(1);
  }
}
