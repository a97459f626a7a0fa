package dev.evenkeel.tools.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class RestoreAndRepairCommandsTest {
  private final ScriptedNode node = new ScriptedNode();

  @Test
  void aRestoreFailsIfATableIsMissing() throws IOException {
    String plan = "'job':0,'message':'restoring 1 table'";

    assertThat(node.run(List.of(plan), "restore tables")).isZero();
    assertThat(
            node.run(List.of(plan + ",'problems':['table b is not restored']"), "restore tables"))
        .isEqualTo(1);
    assertThat(node.output()).contains("evenkeel: table b is not restored");
  }

  @Test
  void anUnconfirmedRepairOnlyCounts() throws IOException {
    List<String> pages = List.of("'damaged':20,'nextToken':'ab'", "'damaged':3,'nextToken':''");

    assertThat(node.run(pages, "replicas repair orders --from east")).isEqualTo(1);

    assertThat(node.output()).contains("overwrite or delete 23 items", "--yes");
    assertThat(node.requests).hasSize(2).noneMatch(body -> body.contains("From"));
  }
}
