package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.kit.Await;
import dev.evenkeel.tools.gameday.disk.CrashLoss;
import dev.evenkeel.tools.gameday.disk.VolatileDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that lost writes are detected on a disk that ignores some or all syncs. Without this
/// check, [PowerCutTest] would prove nothing.
@Tag("slow")
@Tag("mutants")
class LyingDiskTest {
  private static final int CLIENTS = 32;
  private static final Duration CHECKPOINT_LIMIT = Duration.ofSeconds(60);

  /// The writes per client after the store is flushed. They exist only in the log.
  private static final int WRITES_AFTER = 5;

  private static final String SEGMENT = "segment-";
  private static final int DIGITS = 16;
  private static final Random RANDOM = new Random(1);

  @TempDir private Path directory;
  private final Load load = Load.heavy(CLIENTS, 1);
  private VolatileDisk disk;
  private int port;

  @BeforeEach
  void createDisk() throws IOException {
    disk = VolatileDisks.in(directory);
    port = ServerProcess.freePort();
  }

  @Test
  void lostWritesAreDetected() throws Exception {
    loadUntilTheStoreIsFlushed("*");
    assertThatThrownBy(this::startAndVerify)
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining(" reads as ");
  }

  /// The loss is detected either by verification, or by the log or the store failing at startup.
  @ParameterizedTest
  @ValueSource(strings = {"data/log/*", "data/log", "data/store/*", "data/store"})
  void lostFilesAreDetected(String lies) throws Exception {
    loadUntilTheStoreIsFlushed(lies);
    assertThatThrownBy(this::startAndVerify)
        .isInstanceOf(AssertionError.class)
        .hasMessageMatching("(?s).*( reads as |the server ended instead of starting).*");
  }

  private void startAndVerify() throws Exception {
    try (ServerProcess server = ServerProcess.start(disk, port, 1)) {
      load.verify(server);
    }
  }

  private void loadUntilTheStoreIsFlushed(String lies) throws Exception {
    try (ServerProcess server = ServerProcess.start(disk, port, 1);
        Connection connection = server.connect()) {
      Table.create(connection);
      load.start(port);
      load.awaitWrites(1);
      cut(server);
    }
    long begin = oldestSegment();
    disk.ignoreSyncsOf(lies);
    try (ServerProcess server = ServerProcess.start(disk, port, 1)) {
      load.verify(server);
      load.start(port);
      Await.until(CHECKPOINT_LIMIT, "the log begins later", () -> oldestSegment() > begin + 1);
      load.awaitWrites(load.acknowledged() / CLIENTS + WRITES_AFTER);
      cut(server);
    }
  }

  private void cut(ServerProcess server) throws Exception {
    server.kill();
    load.join();
    disk.cut(CrashLoss.EVERYTHING, RANDOM);
  }

  /// Returns the number of the oldest log segment.
  private long oldestSegment() throws IOException {
    try (Stream<Path> files = Files.list(disk.root().resolve("data/log"))) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.startsWith(SEGMENT))
          .mapToLong(name ->
              HexFormat.fromHexDigitsToLong(name, SEGMENT.length(), SEGMENT.length() + DIGITS))
          .min()
          .orElseThrow();
    }
  }
}
