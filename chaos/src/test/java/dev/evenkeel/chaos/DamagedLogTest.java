package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Corrupts the files of a stopped server. Records are located by the values they contain, so the
/// tests do not depend on the log format.
@Tag("chaos")
class DamagedLogTest {
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final int WRITES = 200;
  private static final String OWNER = "writer";

  @TempDir private Path data;
  private int port;

  private void writeAndKill(int zones) throws Exception {
    port = ServerProcess.freePort();
    try (ServerProcess server = start(zones);
        Connection connection = server.connect()) {
      Table.create(connection);
      for (int i = 0; i < WRITES; i++) {
        assertThat(Table.put(connection, OWNER, "item-" + i, value(i)).isSuccess()).isTrue();
      }
      server.kill();
    }
  }

  private ServerProcess start(int zones) throws Exception {
    return launch(zones).started();
  }

  private ServerProcess launch(int zones) throws IOException {
    List<String> more = List.of("--zones", Integer.toString(zones));
    return ServerProcess.launch(ProcessNetwork.LOCAL, data, port, more, Map.of())
        .expectDamagedFiles();
  }

  @Test
  void corruptRecordBeforeTheTailFailsStartup() throws Exception {
    writeAndKill(1);
    Location location = locate(value(3));
    location.flipByte();
    assertThat(startupError(1, location)).containsAnyOf("restore", "backup");
    location.flipByte();
    verify(1);
  }

  /// When one zone's log is corrupted, its node is rebuilt from its peers.
  @Test
  void aZoneWithADamagedRecordIsHealed() throws Exception {
    writeAndKill(3);
    Location location = locate(value(3));
    location.flipByte();

    verify(3);
    Path home = data.resolve(data.relativize(location.file).getName(0));
    assertThat(home.resolve("damaged-1").resolve("log")).isDirectory();
    try (ServerProcess server = start(3);
        Connection connection = server.connect()) {
      Await.until(LIMIT, "all zones are whole", () -> isFullyReplicated(connection));
    }
    verify(3);
  }

  /// Whether all nodes have the same number of groups and none is being rebuilt.
  private static boolean isFullyReplicated(Connection connection) throws IOException {
    String status = connection.get("/status").body();
    Set<String> groups =
        Pattern.compile("\"groups\":\\d+")
            .matcher(status)
            .results()
            .map(MatchResult::group)
            .collect(Collectors.toSet());
    return groups.size() == 1 && !status.matches(".*\"(repairs|restores)\":\\[\\{.*");
  }

  /// Starts a server that must fail to start, and returns its error output.
  private String startupError(int zones, Location location) throws Exception {
    try (ServerProcess server = launch(zones)) {
      assertThat(server.exitsWithin(LIMIT)).as("startup is rejected").isTrue();
      assertThat(server.exitCode()).isNotZero();
      String errors = server.errors();
      assertThat(errors.lines()).as(errors).hasSize(1);
      assertThat(errors)
          .contains(location.file.getFileName().toString())
          .contains("offset")
          .doesNotContain("Exception");
      return errors;
    }
  }

  @Test
  void tornTailIsAccepted() throws Exception {
    writeAndKill(3);
    Path file = locate(value(WRITES - 1)).file;
    byte[] content = Files.readAllBytes(file);
    int end = content.length;
    while (content[end - 1] == 0) {
      end--;
    }
    byte[] torn = new byte[700];
    new Random(1).nextBytes(torn);
    try (RandomAccessFile log = new RandomAccessFile(file.toFile(), "rw")) {
      // The last record may itself end in zeros.
      log.seek(end + 64L);
      log.write(torn);
    }
    verify(3);
  }

  private void verify(int zones) throws Exception {
    try (ServerProcess server = start(zones);
        Connection connection = server.connect()) {
      for (int i = 0; i < WRITES; i++) {
        assertThat(Table.get(connection, OWNER, "item-" + i)).isEqualTo(value(i));
      }
    }
  }

  private static String value(int number) {
    return "value-" + number + "-" + "y".repeat(1_000);
  }

  private Location locate(String value) throws IOException {
    List<Path> files;
    try (Stream<Path> all = Files.walk(data)) {
      files = all.filter(Files::isRegularFile).toList();
    }
    for (Path file : files) {
      String content = new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
      int offset = content.indexOf(value);
      if (offset >= 0) {
        return new Location(file, offset);
      }
    }
    throw new AssertionError("no file holds " + value);
  }

  private record Location(Path file, long offset) {
    void flipByte() throws IOException {
      try (RandomAccessFile log = new RandomAccessFile(file.toFile(), "rw")) {
        log.seek(offset);
        int old = log.read();
        log.seek(offset);
        log.write(old ^ 1);
      }
    }
  }
}
