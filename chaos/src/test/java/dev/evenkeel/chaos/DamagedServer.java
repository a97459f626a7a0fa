package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// A single-process region whose files a test damages. Scrub runs only on request.
record DamagedServer(Executable build, Path data, int port) {
  static final Duration LIMIT = Duration.ofSeconds(60);

  DamagedServer(Executable build, Path data) throws IOException {
    this(build, data, ServerProcess.freePort());
  }

  ServerProcess start(int zones) throws Exception {
    List<String> more = List.of("--zones", Integer.toString(zones), "--archive-interval", "1");
    return ServerProcess.launch(
            build, ProcessNetwork.LOCAL, data, port, more, Map.of("EVENKEEL_SCRUB_INTERVAL", "0"))
        .expectDamagedFiles()
        .started();
  }

  /// Fills a table, and stops the server gracefully so that the items are in store files.
  Map<String, String> fill(int zones) throws Exception {

    try (ServerProcess server = start(zones);
        Connection connection = server.connect()) {
      Map<String, String> contents = Scrubs.fill(connection, 1_000);
      server.terminate();
      assertThat(server.exitsWithin(LIMIT)).isTrue();
      return contents;
    }
  }

  static void damage(Path home, double share) throws IOException {
    try (Stream<Path> files = Files.list(home.resolve("store"))) {
      Path file =
          files
              .filter(each -> each.toString().endsWith(".sst"))
              .max(Comparator.comparingLong(each -> each.toFile().length()))
              .orElseThrow();
      Scrubs.flip(file, (long) (share * Files.size(file)), 1);
    }
  }
}
