package dev.evenkeel.tools.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.config.Settings;
import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.kit.Await;
import dev.evenkeel.node.NodeLauncher;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Target;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Migrates a table between two servers that have AWS's timing and limits.
@Tag("slow")
@Tag("long")
class LikeAwsMigrationTest extends MigrationFixture {
  private String startNode(Path directory) throws Exception {
    Settings settings =
        SettingsFixture.of(directory, "in-memory=true", "like-aws=true", "shard-lifetime=1s");
    return "http://127.0.0.1:"
        + closedLater(new NodeLauncher().start(settings, _ -> {})).address().getPort();
  }

  private SampleTable tableAt(String url) {
    return new SampleTable(
        new DynamoClient(new Target(URI.create(url), "local", null), Duration.ZERO), source.name());
  }

  @Test
  void movesATableAcrossSlowChangesEmptyPagesAndRollovers(@TempDir Path directory)
      throws Exception {
    from = startNode(directory.resolve("old"));
    to = startNode(directory.resolve("new"));
    SampleTable old = tableAt(from).create("");
    SampleTable moved = tableAt(to);
    old.enableTtl();
    old.fill(0, 60, 1);

    Invocation migration = follow();
    for (int version = 2; version < 12; version++) {
      old.fill(50, 70, version);
      migration.await(() -> moved.items().equals(old.items()));
    }
    old.delete(3);

    cutover().assertExit(0, "the tables are equal (69 items)");
    migration.assertExit(0, "the cutover is complete");
    assertThat(moved.items()).isEqualTo(old.items());
    Await.text("\"TimeToLiveStatus\":\"ENABLED\"", moved::describe);
  }
}
