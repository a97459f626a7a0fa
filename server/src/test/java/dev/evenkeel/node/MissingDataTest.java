package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.Settings;
import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.engine.storage.RocksItemStore;
import dev.evenkeel.node.directory.DataDirectory;
import dev.evenkeel.node.directory.StoreDirectory;
import dev.evenkeel.replication.storagenode.NodeFile;
import dev.evenkeel.tools.cli.server.Launcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Starts nodes on real data directories from which files or subdirectories were removed.
@Tag("extended")
class MissingDataTest {
  private static final String INITIALIZED = "begun=true\n";

  @TempDir private Path directory;
  private final NodeLauncher launcher = new NodeLauncher();

  private void start(int zones) throws Exception {
    Settings settings = SettingsFixture.of(directory, "zones=" + zones);
    Launcher.Running node = launcher.start(settings, _ -> {});
    node.close();
  }

  private void assertRejected(int zones, String... texts) {
    assertThatExceptionOfType(CommandException.class)
        .isThrownBy(() -> start(zones))
        .satisfies(
            rejection -> assertThat(rejection.getMessage()).contains(texts).doesNotContain("\n"));
  }

  private static void delete(Path path) throws IOException {
    try (Stream<Path> files = Files.walk(path)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }

  private String nodeFile() throws IOException {
    return Files.readString(directory.resolve(NodeFile.NAME));
  }

  @Test
  void rejectsStartUntilStoreIsPutBack() throws Exception {
    start(1);
    assertThat(nodeFile()).endsWith(INITIALIZED);
    Path store = directory.resolve(StoreDirectory.NAME);
    Path movedTo = directory.resolve("away");
    Files.move(store, movedTo);
    assertRejected(
        1, "the ordered store is missing: " + store, "put the missing files back", "new identity");
    assertThat(store).as("no new store is created").doesNotExist();
    Files.move(movedTo, store);
    start(1);
    Files.delete(store.resolve(RocksItemStore.ROOT));
    assertRejected(1, "the ordered store is missing");
  }

  @Test
  void rejectsStartUntilLogIsPutBack() throws Exception {
    start(1);
    Path log = directory.resolve("log");
    Path movedTo = directory.resolve("away");
    Files.move(log, movedTo);
    assertRejected(1, "the write-ahead log is missing", "put back", "new identity");
    assertRejected(1, "the write-ahead log is missing");
    delete(log);
    Files.move(movedTo, log);
    start(1);
  }

  @Test
  void rejectsStartWithoutIdentityFile() throws Exception {
    start(1);
    Files.delete(directory.resolve(NodeFile.NAME));
    assertRejected(1, "the file node is missing");
    delete(directory.resolve("log"));
    assertRejected(1, "the file node is missing");
    delete(directory.resolve(StoreDirectory.NAME));
    start(1);
  }

  @Test
  void acceptsCompleteDirectoryOfEarlierVersion() throws Exception {
    start(1);
    List<Path> ranges;
    try (Stream<Path> files = Files.list(directory.resolve("log"))) {
      ranges = files.filter(file -> file.getFileName().toString().startsWith("range-")).toList();
    }
    for (Path range : ranges) {
      Files.delete(range);
    }
    String unmarked = nodeFile().replace(INITIALIZED, "");
    Files.writeString(directory.resolve(NodeFile.NAME), unmarked);
    Path store = directory.resolve(StoreDirectory.NAME);
    Path movedTo = directory.resolve("away");
    Files.move(store, movedTo);
    assertRejected(1, "the ordered store is missing");
    Files.move(movedTo, store);
    start(1);
    assertThat(nodeFile()).endsWith(INITIALIZED);
    delete(directory.resolve("log"));
    assertRejected(1, "the write-ahead log is missing");
    Files.writeString(directory.resolve(NodeFile.NAME), unmarked);
    assertRejected(1, "the write-ahead log is missing");
  }

  @Test
  void zoneWithoutLogIsReportedAndStartsEmptyOnceRemoved() throws Exception {
    start(3);
    Path zone = directory.resolve("zone-b");
    delete(zone.resolve("log"));
    assertRejected(3, zone + ": the write-ahead log is missing");
    delete(zone);
    assertRejected(1, "holds a region of three zones");
    start(3);
    assertThat(Files.readString(zone.resolve(NodeFile.NAME)))
        .contains("life=1\n")
        .endsWith(INITIALIZED);
  }

  /// A single zone cannot form a quorum and would wait for the others forever.
  @Test
  void rejectsStartWithTwoZonesMissing() throws Exception {
    start(3);
    Path movedTo = Files.createDirectory(directory.resolve("away"));
    for (List<String> lost : List.of(List.of("zone-a", "zone-c"), List.of("zone-b", "zone-c"))) {
      for (String zone : lost) {
        Files.move(directory.resolve(zone), movedTo.resolve(zone));
      }
      assertRejected(
          3, "is missing " + String.join(" and ", lost) + ",", "put the missing directories back");
      for (String zone : lost) {
        assertThat(directory.resolve(zone)).doesNotExist();
        Files.move(movedTo.resolve(zone), directory.resolve(zone));
      }
    }
    start(3);
  }

  @Test
  void repeatsInterruptedFirstStart() throws Exception {
    DataDirectory.open(directory).close();
    Path zone = Files.writeString(directory.resolve("zone-b"), "in the way");
    assertRejected(3, "zone-b");
    assertThat(directory.resolve("zone-a").resolve(NodeFile.NAME)).exists();
    Files.delete(zone);
    start(3);
  }
}
