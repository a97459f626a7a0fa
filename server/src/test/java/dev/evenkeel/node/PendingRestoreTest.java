package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.Settings;
import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.kit.Await;
import dev.evenkeel.kit.NewTable;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the first start after `evenkeel restore region` has stored its request.
class PendingRestoreTest {
  @TempDir private Path directory;

  private String archive() {
    return "archive=file:" + directory.resolve("archive");
  }

  private Path prepare(String region) throws CommandException {
    Path data = directory.resolve("new");
    new NodeLauncher().prepareRestore(SettingsFixture.of(data, archive()), null, region, null);
    return data;
  }

  @Test
  void theArchivedTablesPrecedeClientsAndInitialTables() throws Exception {
    Path tables = Files.createDirectory(directory.resolve("tables"));
    Files.writeString(tables.resolve("orders.json"), NewTable.of("orders", "id:S").json());
    Files.writeString(tables.resolve("orders.jsonl"), "{\"id\":\"seed\"}");
    String init = "init=" + tables;
    try (KeyedNode lost = new KeyedNode(directory.resolve("lost"), archive(), init)) {
      assertThat(lost.run(lost.root(), "scan", "orders").text()).contains("seed");
      lost.run(lost.root(), "delete", "orders", "seed");
      lost.run(lost.root(), "put", "orders", "{\"id\":\"written\"}");
    }

    try (KeyedNode restored = new KeyedNode(prepare(""), archive(), init)) {
      assertThat(restored.restoreRegion()).contains("restoring 1 table").doesNotContain("skipped");
      Await.until(
          "the restore", () -> restored.run(restored.root(), "scan", "orders").status() == 0);
      assertThat(restored.run(restored.root(), "scan", "orders").text())
          .contains("written")
          .doesNotContain("seed");
    }
  }

  @Test
  void aRestoreWhoseKeysFailNeverLeavesAnEmptyServer() throws Exception {
    Path data = directory.resolve("new");
    Settings settings = SettingsFixture.of(data, archive());
    assertThatThrownBy(
            () -> new NodeLauncher().prepareRestore(settings, data.resolve("typo"), "", null))
        .hasMessageContaining("typo is not a readable file");

    assertThatThrownBy(() -> new KeyedNode(data, archive()))
        .hasMessageContainingAll(
            "stopped before it could begin", "'evenkeel restore region' again");
  }

  @Test
  void aRestoreThatCannotBeginNeverLeavesAnEmptyServer() throws Exception {
    Path data = prepare("unknown");
    for (int start = 0; start < 2; start++) {
      assertThatThrownBy(() -> new KeyedNode(data, archive()))
          .hasMessageContainingAll("contains no other region", "evenkeel unblock");
    }
    assertThat(new Shell().run("unblock", "--data-dir", data.toString(), "--yes")).isZero();
    prepare("unknown");
    new KeyedNode(data, archive()).close();
  }
}
