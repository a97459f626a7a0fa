package dev.evenkeel.node.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.evenkeel.cluster.message.Roster;
import dev.evenkeel.config.Settings;
import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.control.startup.StartSequence;
import dev.evenkeel.engine.rpc.Affiliation;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DirectoryStartTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          zone=a join=127.0.0.1:8002 listen=127.0.0.1:8001 archive=file:/clone      | true
          zone=a join=127.0.0.1:9002 listen=127.0.0.1:8001 archive=file:/original   | false
          zone=a join=127.0.0.1:9002 listen=127.0.0.1:9001 archive=file:/moved      | false
          nodes=1=a@127.0.0.1:8001,2=b@127.0.0.1:8002 archive=file:/clone           | false
          """)
  void rejectsOnlyACloneThatWouldContactTheOriginal(
      String settings, boolean isRejected, @TempDir Path data) throws Exception {
    try (DataDirectory directory = DataDirectory.open(data)) {

      accept(
          directory,
          node(data, "zone=a join=127.0.0.1:9002 listen=127.0.0.1:9001 archive=file:/original"));
      new RosterFile(data)
          .write(
              Roster.NONE
                  .with(1, new Roster.Location("a", "127.0.0.1", 9_001))
                  .with(2, new Roster.Location("b", "127.0.0.1", 9_002)));
      Settings next = node(data, settings);

      assertThat(
              String.valueOf(
                  catchThrowable(() -> new DirectoryStart(directory, next).begin(_ -> {}))))
          .contains(isRejected ? "would join the original cluster at 127.0.0.1:9002" : "null");
      assertThat(data.resolve("place")).hasContent("127.0.0.1:9001 file:/original");
    }
  }

  @Test
  void acceptsAMoveThatAnEarlierReleaseHasRecorded(@TempDir Path data) throws Exception {
    try (DataDirectory directory = DataDirectory.open(data)) {

      accept(
          directory,
          node(data, "zone=a join=127.0.0.1:9002 listen=127.0.0.1:9001 archive=file:/original"));
      new RosterFile(data)
          .write(
              Roster.NONE
                  .with(1, new Roster.Location("a", "127.0.0.1", 8_001))
                  .with(2, new Roster.Location("b", "127.0.0.1", 9_002)));

      Settings moved =
          node(data, "zone=a join=127.0.0.1:9002 listen=127.0.0.1:8001 archive=file:/b");
      accept(directory, moved);

      assertThat(data.resolve("place")).content().startsWith("127.0.0.1:8001 ");
    }
  }

  @Test
  void anUnwritableFileDoesNotStopTheNode(@TempDir Path data) throws Exception {
    try (DataDirectory directory = DataDirectory.open(data)) {
      Files.createDirectories(data.resolve("place.new/obstacle"));

      accept(directory, node(data, "zone=a join=127.0.0.1:9002 listen=127.0.0.1:1"));

      assertThat(data.resolve("place")).doesNotExist();
    }
  }

  @ParameterizedTest
  @CsvSource({"'',without --archive", "archive=file:/typo,with the archive file:/typo"})
  void aRunningNodesDirectoryShowsThatTheArchiveHasChanged(
      String setting, String description, @TempDir Path data) throws Exception {
    String node = "zone=a join=127.0.0.1:9002 listen=127.0.0.1:9001 ";
    try (DataDirectory directory = DataDirectory.open(data)) {
      accept(directory, node(data, node + "archive=file:/second"));

      DirectoryStart.check(node(data, node + "archive=file:/second"));
      Settings changed = node(data, (node + setting).strip());
      assertThat(catchThrowable(() -> DirectoryStart.check(changed)))
          .hasMessageContainingAll("now starts " + description, "--previous-archive file:/second");
    }
  }

  private static void accept(DataDirectory directory, Settings settings) throws Exception {
    StartSequence start = new DirectoryStart(directory, settings).begin(_ -> {});
    var _ = start.watch(Affiliation.inMemory());
    start.onAccepted();
  }

  private static Settings node(Path data, String settings) throws Exception {
    return SettingsFixture.of(
        data, ("node=1 previous-archive=file:/original " + settings).split(" "));
  }
}
