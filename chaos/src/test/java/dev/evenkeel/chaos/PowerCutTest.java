package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import dev.evenkeel.tools.gameday.disk.CrashLoss;
import dev.evenkeel.tools.gameday.disk.VolatileDisk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Repeatedly cuts the power of a single-process server, under load and during startup, so that
/// unsynced data is lost. Sometimes the server is only killed, and the next process finds the
/// unsynced data in the page cache. `-Dchaos.long=true` runs more rounds.
@Tag("chaos")
class PowerCutTest {
  private static final int CUTS = Boolean.getBoolean("chaos.long") ? 100 : 8;
  private static final int CLIENTS = 32;
  private static final int LOAD_MILLIS_MAX = 4_000;
  private static final int START_MILLIS_MAX = 2_500;

  /// One in this many starts is interrupted, and one in this many loads ends with a plain kill.
  private static final int SOMETIMES = 4;

  @TempDir private Path directory;
  private final long seed = Seed.choose();
  private final Random random = new Random(seed);
  private final Load load = Load.heavy(CLIENTS, seed);
  private final List<String> tables = new ArrayList<>();
  private VolatileDisk disk;
  private int port;
  private int cuts;
  private int kills;
  private VolatileDisk.Cut undone = VolatileDisk.Cut.NOTHING;

  @BeforeEach
  void createDisk() throws IOException {
    disk = VolatileDisks.in(directory);
    port = ServerProcess.freePort();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void acknowledgedWritesSurvivePowerCuts(int zones) throws Exception {
    try {
      while (cuts < CUTS) {
        if (random.nextInt(SOMETIMES) == 0) {
          cutWhileStarting(zones);
        }
        cutUnderLoad(zones);
      }
      try (ServerProcess server = ServerProcess.start(disk, port, zones)) {
        verify(server);
      }
    } catch (Exception | AssertionError e) {
      throw new AssertionError(
          "cut " + cuts + "; " + Seed.repeat(PowerCutTest.class, seed) + "; " + e.getMessage(), e);
    }
    report(zones);
    assertThat(load.rejected()).as("unexpectedly rejected requests").isZero();
    assertThat(load.acknowledged()).isGreaterThan(CUTS * CLIENTS);
    assertThat(undone.writes()).as("writes that were not synced").isGreaterThan(CUTS);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void newDataDirectorySurvivesAPowerCut(int zones) throws Exception {
    try (ServerProcess server = ServerProcess.start(disk, port, zones)) {
      createTable(server);
      server.kill();
      disk.cut(CrashLoss.EVERYTHING, random);
    }
    try (ServerProcess server = ServerProcess.start(disk, port, zones)) {
      verify(server);
    }
  }

  @Test
  void addedAccessKeySurvivesAPowerCut() throws Exception {
    Process program =
        VolatileDisks.start(disk, ServerProcess.MAIN, "keys", "add", "--data-dir", "data");
    String output = new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(program.waitFor()).as(output).isZero();
    disk.cut(CrashLoss.EVERYTHING, random);
    assertThat(disk.root().resolve("data/keys"))
        .isDirectoryContaining("glob:**/access-keys.json")
        .isDirectoryContaining("glob:**/master.key");
  }

  private void report(int zones) {
    System.out.println(
        String.format(
            Locale.ROOT,
            "chaos: %d zones in one process, %d cuts of the power and %d kills: %d writes and %d"
                + " tables acknowledged, none lost; %s",
            zones,
            cuts,
            kills,
            load.acknowledged(),
            tables.size(),
            undone));
  }

  /// Cuts the power during startup, to check that recovery can be interrupted and repeated.
  private void cutWhileStarting(int zones) throws IOException {
    try (ServerProcess server = ServerProcess.launch(disk, port, zones)) {
      Await.sleep(Duration.ofMillis(random.nextInt(START_MILLIS_MAX)));
      server.kill();
      cut();
    }
  }

  /// Verifies the data left by the previous power cut, then puts the server under load and cuts the
  /// power.
  private void cutUnderLoad(int zones) throws Exception {
    try (ServerProcess server = ServerProcess.start(disk, port, zones)) {
      verify(server);
      createTable(server);
      load.start(port);
      Await.sleep(Duration.ofMillis(random.nextInt(LOAD_MILLIS_MAX)));
      server.kill();
      load.join();
      if (random.nextInt(SOMETIMES) == 0) {
        kills++;
      } else {
        cut();
      }
    }
  }

  private void cut() throws IOException {
    undone = undone.and(disk.cut(random));
    cuts++;
  }

  private void createTable(ServerProcess server) throws Exception {
    String name = tables.isEmpty() ? Table.NAME : "made-" + tables.size();
    try (Connection connection = server.connect()) {
      Table.create(connection, name, "");
    }
    tables.add(name);
  }

  private void verify(ServerProcess server) throws Exception {
    try (Connection connection = server.connect()) {
      for (String table : tables) {
        Table.awaitActive(connection, table);
      }
    }
    if (!tables.isEmpty()) {
      load.verify(server);
    }
  }
}
