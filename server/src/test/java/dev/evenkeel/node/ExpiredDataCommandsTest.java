package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("extended")
class ExpiredDataCommandsTest {
  @TempDir private Path directory;

  private static String schedule(KeyedNode node, String cron, String keep) {
    return node.run(
            node.root(), "backup", "schedule", "nightly", "things", "--cron", cron, "--keep", keep)
        .text();
  }

  @Test
  void aScheduleStatesWhatItsSettingsMean() throws Exception {
    try (KeyedNode node = new KeyedNode(directory, "zones=1")) {
      node.root().createTable("things", "").ok();
      assertThat(schedule(node, "0 3 * * ? *", "6M")).contains("use mo for months");
      assertThat(schedule(node, "0 3 * * ? *", "6m")).contains("for months, pass --keep 6mo");
      assertThat(schedule(node, "0 0 3 * * *", "1y")).contains("ambiguous without a '?'");
      assertThat(node.run(node.root(), "backup", "schedules").text()).doesNotContain("nightly");
      assertThat(schedule(node, "0 0 3 * ? *", "1y"))
          .contains("after 366 days")
          .containsPattern("Next runs: (\\S+-03T00:00:00Z(, |\n)){3}");
      assertThat(schedule(node, "0 20-2 ? * SAT-SUN *", "6mo"))
          .contains("after 186 days")
          .doesNotContain("warning");
      assertThat(schedule(node, "rate(1 day)", "2w")).contains("after 14 days");
      assertThat(schedule(node, "rate(1 day)", "2x")).contains("such as 12h, 30d, 4w, 6mo or 1y");
    }
  }

  @Test
  void theCommandsRejectAnUnknownIdOrCode() throws Exception {
    try (KeyedNode node = new KeyedNode(directory, "zones=1")) {
      AccessClient root = node.root();
      assertThat(node.run(root, "archive", "expired"))
          .isEqualTo(new KeyedNode.Printed(0, "no expired data awaits deletion\n"));
      assertThat(node.run(root, "archive", "keep", "history-7").text())
          .contains("No expired data has the ID history-7");
      assertThat(node.run(root, "archive", "prune", "--confirm", "1234abcd").text())
          .contains("does not belong to the present list");
    }
  }

  /// The archive in the data directory has no catalogue.
  @Test
  void onlyAnAdministratorRestoresFromTheOwnArchive() throws Exception {
    try (KeyedNode node = new KeyedNode(directory, "zones=1")) {
      AccessClient root = node.root();
      root.createTable("things", "").ok();
      root.call(
              "UpdateContinuousBackups",
              "{'TableName':'things','PointInTimeRecoverySpecification':{'PointInTimeRecoveryEnabled':true}}")
          .ok();
      AccessClient user =
          root.newUser("user", AccessClient.allow("evenkeel:RestoreFromSource", "*"));
      assertThat(node.run(user, "restore", "from", "self", "things=copy").text())
          .contains("evenkeel:RestoreRegion");
      Await.until(
          "the archive has the table",
          () -> node.run(root, "restore", "from", "self", "things=copy").status() == 0);
      assertThat(root.call("DescribeTable", "{'TableName':'copy'}").body()).contains("ACTIVE");
    }
  }
}
