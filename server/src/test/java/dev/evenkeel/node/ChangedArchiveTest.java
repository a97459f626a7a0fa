package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.kit.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Starts a single process with another `--archive` than before.
@Tag("extended")
class ChangedArchiveTest {
  @TempDir private Path root;

  private KeyedNode start(String... settings) throws Exception {
    return new KeyedNode(
        root.resolve("data"), ("zones=1 " + String.join(" ", settings)).split(" "));
  }

  private String archive(String name) {
    return "archive=file:" + root.resolve(name);
  }

  private static void backUp(KeyedNode node) {
    node.root().createTable("orders", "");
    node.root().call("PutItem", "{'TableName':'orders','Item':{'p':{'S':'k'}}}").ok();
    String request =
        "{'BackupArn':'%s'}"
            .formatted(
                node.root()
                    .call("CreateBackup", "{'TableName':'orders','BackupName':'monday'}")
                    .get("BackupArn"));
    Await.until(
        "the backup",
        () -> node.root().call("DescribeBackup", request).get("BackupStatus").equals("AVAILABLE"));
  }

  @Test
  void aForgottenOrMistypedArchiveIsRejectedAndChangesNothing() throws Exception {
    String timeline;
    try (KeyedNode node = start(archive("right"))) {
      backUp(node);

      timeline = node.run(node.root(), "archive", "adopt").text();
    }

    String remedy = "--previous-archive file:" + root.resolve("right");
    assertThatThrownBy(this::start).hasMessageContainingAll("without --archive", remedy);
    assertThatThrownBy(() -> start(archive("typo"))).hasMessageContainingAll("typo", remedy);
    // A single process of release 0.6.0 has not recorded its archive.
    Files.delete(root.resolve("data/place"));
    assertThatThrownBy(this::start).hasMessageContaining("--previous-archive unknown");
    assertThatThrownBy(() -> start(archive("typo"))).hasMessageContaining("does not find");

    try (KeyedNode node = start(archive("right"))) {
      assertThat(node.run(node.root(), "archive", "adopt").text())
          .contains("continues timeline")
          .isEqualTo(timeline);
    }
  }

  @Test
  void aConfirmationAdmitsOneChange() throws Exception {
    try (KeyedNode node = start()) {
      backUp(node);
    }
    assertThatThrownBy(() -> start(archive("new"))).hasMessageEndingWith("--previous-archive none");

    start(archive("new"), "previous-archive=none").close();

    assertThatThrownBy(() -> start(archive("typo"), "previous-archive=none"))
        .hasMessageEndingWith("--previous-archive file:" + root.resolve("new"));
  }

  @Test
  void aFirstArchiveNeedsNoConfirmation() throws Exception {
    start().close();

    try (KeyedNode node = start(archive("new"))) {
      backUp(node);
    }

    assertThat(root.resolve("new/backups")).isDirectory();
  }
}
