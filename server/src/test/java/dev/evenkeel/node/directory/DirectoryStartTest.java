package dev.evenkeel.node.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.evenkeel.cluster.message.Roster;
import dev.evenkeel.config.Settings;
import dev.evenkeel.config.SettingsFixture;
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

      new DirectoryStart(
              directory,
              node(data, "zone=a join=127.0.0.1:9002 listen=127.0.0.1:9001 archive=file:/original"))
          .onAccepted();
      new RosterFile(data)
          .write(
              Roster.NONE
                  .with(1, new Roster.Location("a", "127.0.0.1", 9_001))
                  .with(2, new Roster.Location("b", "127.0.0.1", 9_002)));
      Settings next = node(data, settings);

      assertThat(String.valueOf(catchThrowable(() -> new DirectoryStart(directory, next).begin())))
          .contains(isRejected ? "would join the original cluster at 127.0.0.1:9002" : "null");
      assertThat(data.resolve("place")).hasContent("127.0.0.1:9001 file:/original");
    }
  }

  @Test
  void acceptsAMoveThatAnEarlierReleaseHasRecorded(@TempDir Path data) throws Exception {
    try (DataDirectory directory = DataDirectory.open(data)) {

      new DirectoryStart(
              directory,
              node(data, "zone=a join=127.0.0.1:9002 listen=127.0.0.1:9001 archive=file:/a"))
          .onAccepted();
      new RosterFile(data)
          .write(
              Roster.NONE
                  .with(1, new Roster.Location("a", "127.0.0.1", 8_001))
                  .with(2, new Roster.Location("b", "127.0.0.1", 9_002)));

      Settings moved =
          node(data, "zone=a join=127.0.0.1:9002 listen=127.0.0.1:8001 archive=file:/b");
      new DirectoryStart(directory, moved).begin();
      new DirectoryStart(directory, moved).onAccepted();

      assertThat(data.resolve("place")).content().startsWith("127.0.0.1:8001 ");
    }
  }

  @Test
  void anUnwritableFileDoesNotStopTheNode(@TempDir Path data) throws Exception {
    try (DataDirectory directory = DataDirectory.open(data)) {
      Files.createDirectories(data.resolve("place.new/obstacle"));

      new DirectoryStart(directory, node(data, "zone=a join=127.0.0.1:9002 listen=127.0.0.1:1"))
          .onAccepted();

      assertThat(data.resolve("place")).doesNotExist();
    }
  }

  private static Settings node(Path data, String settings) throws Exception {
    return SettingsFixture.of(data, ("node=1 " + settings).split(" "));
  }
}
