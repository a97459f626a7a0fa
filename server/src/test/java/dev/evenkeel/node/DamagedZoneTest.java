package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.Settings;
import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.engine.rpc.Affiliation;
import dev.evenkeel.node.topology.SingleProcessTopology;
import dev.evenkeel.node.topology.Topology;
import dev.evenkeel.node.wiring.ArchiveWiring;
import dev.evenkeel.platform.task.Lifecycle;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.storagenode.StorageNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests a single-process region with corrupt stores in some of its zones.
@Tag("extended")
class DamagedZoneTest {
  @TempDir private Path directory;

  /// Opens and closes the region, and returns the identities of its nodes.
  private List<Long> run() throws Exception {
    Settings settings = SettingsFixture.of(directory);
    try (Lifecycle lifecycle = new Lifecycle()) {
      Topology.StopHandlers stopHandlers = new Topology.StopHandlers(_ -> {}, _ -> {});
      List<StorageNode> nodes =
          new SingleProcessTopology(
                  settings,
                  ArchiveWiring.log(settings),
                  ArchiveWiring.storage(settings),
                  directory,
                  new Telemetry(),
                  stopHandlers,
                  lifecycle)
              .open(_ -> Affiliation.inMemory())
              .nodes();
      List<Long> identities = new ArrayList<>();
      for (StorageNode node : nodes) {
        identities.add(node.self());
        node.close();
      }
      return identities;
    }
  }

  private void damage(String zone) throws IOException {

    try (Stream<Path> files = Files.list(directory.resolve(zone).resolve("store"))) {
      Path file =
          files
              .filter(each -> each.getFileName().toString().startsWith("MANIFEST"))
              .findFirst()
              .orElseThrow();
      byte[] bytes = Files.readAllBytes(file);
      bytes[bytes.length / 3] ^= 1;
      Files.write(file, bytes);
    }
  }

  @Test
  void damagedZoneRejoinsUnderNewIdentity() throws Exception {
    List<Long> before = run();
    damage("zone-b");

    List<Long> after = run();
    assertThat(after.get(0)).isEqualTo(before.get(0));
    assertThat(after.get(1)).isNotEqualTo(before.get(1));
    assertThat(after.get(2)).isEqualTo(before.get(2));
    assertThat(directory.resolve("zone-b").resolve("damaged-1").resolve("store")).isDirectory();
    assertThat(run()).as("another restart changes nothing").isEqualTo(after);
  }

  @Test
  void zoneThatLostAFileRejoinsUnderNewIdentity() throws Exception {
    for (String file : List.of("node", "store/CURRENT")) {
      long before = run().get(1);
      Files.delete(directory.resolve("zone-b").resolve(file));
      assertThat(run()).hasSize(3).doesNotContain(before);
    }
  }

  /// The remaining zone may not have every acknowledged write.
  @Test
  void twoDamagedZonesAreLeftUntouched() throws Exception {
    run();
    damage("zone-a");
    damage("zone-c");

    for (int i = 0; i < 2; i++) {
      assertThatThrownBy(this::run)
          .isInstanceOf(CommandException.class)
          .hasMessageContaining("2 of 3 zones");
    }
    assertThat(directory.resolve("zone-a").resolve("damaged-1")).doesNotExist();
    assertThat(directory.resolve("zone-a").resolve("store")).isDirectory();
  }
}
