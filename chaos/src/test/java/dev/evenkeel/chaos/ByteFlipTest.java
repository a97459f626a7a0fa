package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Flips random bytes in the store files and logs of a running cluster, under a checked load.
@Tag("chaos")
@Tag("deep")
class ByteFlipTest {
  private static final int FLIPS = Boolean.getBoolean("chaos.long") ? 100 : 8;
  private static final int ITEMS = 3_000;

  /// Most flips go to the sorted files, which hold most bytes of a real node.
  private static final List<String> KINDS =
      List.of(
          ".sst", ".sst", ".sst", ".sst", ".sst", ".sst", ".sst", "MANIFEST", "segment", "segment");

  @TempDir private Path directory;

  @Test
  @Timeout(3_600)
  void everyFlipIsRepairedOrHarmless() throws Exception {
    // Each flip needs two scrubs, and each scrub reads a log that grows throughout the test.
    RegionSetup setup = RegionSetup.plain().withTables(2).withEach(List.of("--scrub-max=64MB"));
    RegionProcesses region = new RegionProcesses(directory, setup);
    RegionRun.of(
        ByteFlipTest.class,
        region,
        seed -> CheckedLoad.registers(seed, Duration.ofMillis(100)),
        faults -> {
          Map<String, String> contents;
          try (Connection connection = region.connect(0)) {
            contents = Scrubs.fill(connection, ITEMS);
          }
          for (int node = 0; node < region.count(); node++) {
            restart(faults, node);
          }
          Map<String, Integer> outcomes = new TreeMap<>();
          for (int flips = 0; flips < FLIPS; flips++) {
            int node = faults.random().nextInt(region.count());
            outcomes.merge(flip(faults, node), 1, Integer::sum);
            for (int each = 0; each < region.count(); each++) {
              assertThat(region.node(each).isAlive()).as(region.node(each).errors()).isTrue();
            }
            try (Connection connection = region.connect(node)) {
              Scrubs.assertContents(connection, contents);
            }
          }
          faults.counts().report("%d flips: %s", FLIPS, outcomes);
        });
  }

  /// A graceful restart flushes the store, and reads all files that the node needs to start.
  private static void restart(RegionFaults faults, int node) throws Exception {
    faults.awaitFullyReplicated();
    faults.region().stopGracefully(node);
    faults.region().restart(node);
    faults.awaitFullyReplicated();
  }

  /// Flips a byte, waits until the cluster is whole again, and returns the outcome.
  private static String flip(RegionFaults faults, int node) throws Exception {
    RegionProcesses region = faults.region();
    Random random = faults.random();
    String kind = KINDS.get(random.nextInt(KINDS.size()));
    Await.until(
        Duration.ofSeconds(30), "a file", () -> !files(region.directory(node), kind).isEmpty());
    List<Path> files = files(region.directory(node), kind);
    Path file = files.get(random.nextInt(files.size()));
    int before = region.node(node).errors().length();
    long offset = random.nextLong(usedBytes(file));
    region.expectDamagedFiles(node);
    Scrubs.flip(file, offset, 1 + random.nextInt(255));

    Scrubs.awaitClean(() -> region.connect((node + 1) % region.count()));
    faults.awaitFullyReplicated();
    String log = region.node(node).errors().substring(before);
    if (log.contains("rebuilding the node")) {
      return kind + ": node rebuilt";
    }
    if (log.contains("had damaged files")) {
      return kind + ": store salvaged";
    }
    restart(faults, node);
    Scrubs.awaitClean(() -> region.connect(node));
    assertThat(region.node(node).errors())
        .as("scrub missed byte %d of %s", offset, file)
        .doesNotContain("damaged", "corrupt");
    return kind + ": dead byte";
  }

  private static List<Path> files(Path home, String kind) throws IOException {
    try (Stream<Path> files = Files.list(home.resolve(kind.equals("segment") ? "log" : "store"))) {
      return files
          .filter(file -> file.getFileName().toString().contains(kind))
          .filter(file -> usedBytes(file) > 4_096 || kind.equals("MANIFEST"))
          .sorted()
          .toList();
    }
  }

  /// Log segments are filled with zeros in advance.
  private static long usedBytes(Path file) {
    try {
      byte[] bytes = Files.readAllBytes(file);
      int end = bytes.length;
      while (end > 0 && bytes[end - 1] == 0) {
        end--;
      }
      return end;
    } catch (IOException _) {
      return 0;
    }
  }
}
