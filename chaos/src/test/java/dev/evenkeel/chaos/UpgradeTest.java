package dev.evenkeel.chaos;

import static dev.evenkeel.chaos.RollingRestart.Signal.SIGKILL;
import static dev.evenkeel.chaos.RollingRestart.Signal.SIGTERM;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Upgrades three nodes and a router from the previous release under load, rolls them back,
/// upgrades them again and finalizes the upgrade. In each pass, one node is killed instead of shut
/// down. The Java SDK behind HAProxy must see no error.
///
/// With `-Dchaos.long=true`, the load is heavier, every mix of versions runs for a while, and a
/// random process is also killed in every mix.
@Tag("upgrade")
class UpgradeTest {
  private static final boolean LONG = Boolean.getBoolean("chaos.long");
  private static final Duration CLIENT_PAUSE = Duration.ofMillis(LONG ? 50 : 400);
  private static final Duration SPLIT_PAUSE = Duration.ofSeconds(LONG ? 10 : 30);
  private static final Duration SOAK = Duration.ofSeconds(10);
  private static final int ROUTER = RegionProcesses.NODES;

  @TempDir private Path directory;

  @Test
  void anUpgradeLosesNothing() throws Exception {
    Executable previous = Executable.previous();
    String archive = "--archive=file:" + Files.createDirectory(directory.resolve("archive"));
    Path bucket = Files.createDirectory(directory.resolve("bucket"));
    String buckets = "--buckets=" + Transfers.BUCKET + "=file:" + bucket;
    RegionSetup setup =
        RegionSetup.plain()
            .withEach(List.of(archive, buckets, "--scrub-interval=2m", "--partitions", "2"));
    RegionProcesses region = new RegionProcesses(directory, setup, 1);
    region.installEverywhere(previous);
    RegionRun.of(
        UpgradeTest.class,
        region,
        seed ->
            new SplittingLoad(
                seed,
                new MixedLoad(seed, () -> CLIENT_PAUSE, new ApplicationLoad(CLIENT_PAUSE)),
                MixedLoad.SPLITS,
                SPLIT_PAUSE,
                LONG ? 100 : 10),
        faults -> new Scenario(faults, previous).run());
  }

  /// A backup and the items that it must contain.
  private record Backup(String arn, Map<String, String> items) {}

  private final class Scenario {
    private final Executable current = Executable.CURRENT;
    private final Executable previous;
    private final RegionFaults faults;
    private final RegionProcesses region;
    private final RollingRestart restarts;
    private final Finalization finalization;
    private final Random random;

    /// A table whose settings must never change. It gains items after each restart.
    private final ConfiguredTable table = new ConfiguredTable("settings");

    private final Map<String, String> items = new TreeMap<>();

    Scenario(RegionFaults faults, Executable previous) {
      this.previous = previous;
      this.faults = faults;
      this.region = faults.region();
      this.restarts = new RollingRestart(region, faults.counts());
      this.finalization = new Finalization(region, previous, current);
      this.random = faults.random();
    }

    void run() throws Exception {
      try (RetryingClient client = new RetryingClient(region, ROUTER);
          SdkLoad sdk = SdkLoad.startBehindLoadBalancer(region, directory)) {
        table.create(client);
        checkSettings();
        Backup byPrevious = backUp(client);

        for (int process = 0; process < region.processes(); process++) {
          Executable.Result check = region.check(process, current);
          assertThat(check.status()).as(check.output()).isZero();
        }
        int killed = random.nextInt(RegionProcesses.NODES);
        replace(List.of(ROUTER, 0, 1, 2), current, killed);
        assertRestores(client, byPrevious);
        Backup byCurrent = backUp(client);

        replace(List.of(2, 1, 0, ROUTER), previous, (killed + 1) % RegionProcesses.NODES);
        assertRestores(client, byCurrent);
        Map<String, String> exported = Map.copyOf(items);
        long exportTime = Instant.now().getEpochSecond() + 1;
        Await.sleep(Duration.ofSeconds(1));

        replace(List.of(1, 2, 0), current, (killed + 2) % RegionProcesses.NODES);
        finalization.assertRejected("supports only version " + previous.version());
        replace(List.of(ROUTER), current, ROUTER);
        finalizeUpgrade();
        assertRestores(client, byPrevious);

        // The previous release archived the log that this export reads.
        Transfers transfers = new Transfers(client);
        Response export = transfers.export(table, exportTime);
        restarts.stop(0, SIGKILL);
        assertThat(transfers.importAs("imported", export).items(client)).isEqualTo(exported);
        restarts.start(0, current);
        restarts.assertAllRunning();
        sdk.stopWithoutErrors();
      } finally {
        restarts.printLogs();
      }
    }

    /// Restarts the processes in order with another build.
    ///
    /// @param killed the process to stop with SIGKILL
    private void replace(List<Integer> processes, Executable executable, int killed)
        throws Exception {
      for (int process : processes) {
        restarts.stop(process, process == killed ? SIGKILL : SIGTERM);
        restarts.start(process, executable);
        finalization.assertNotFinalized();
        checkSettings();
        faults.awaitWrites();
        if (LONG) {
          Await.sleep(SOAK);
          int victim = random.nextInt(region.processes());
          restarts.stop(victim, SIGKILL);
          Await.sleep(Duration.ofMillis(random.nextLong(SOAK.toMillis())));
          restarts.start(victim, region.executable(victim));
        }
      }
    }

    private void finalizeUpgrade() throws Exception {
      restarts.stop(1, SIGKILL);
      finalization.assertRejected("node 2 is unreachable");
      restarts.start(1, current);
      finalization.complete();

      try (ServerProcess router = finalization.launchPreviousRouter(directory.resolve("late"))) {
        restarts.stop(2, SIGKILL);
        finalization.assertPreviousRejectsDirectory(2);
        restarts.start(2, current);
        checkSettings();
        faults.awaitWrites();
        finalization.assertExits(router);
      }
    }

    /// Has every process rewrite the table's record and report the table's settings.
    private void checkSettings() throws Exception {
      for (int process = 0; process < region.processes(); process++) {
        try (RetryingClient client = new RetryingClient(region, process)) {
          String key = "item-" + items.size();
          table.put(client, key, region.executable(process).name());
          items.put(key, region.executable(process).name());
          table.retag(client);
          table.assertSettings(client);
          assertThat(table.items(client)).isEqualTo(items);
        }
      }
    }

    private Backup backUp(RetryingClient client) throws Exception {
      return new Backup(table.backUp(client), Map.copyOf(items));
    }

    private void assertRestores(RetryingClient client, Backup backup) throws Exception {
      ConfiguredTable copy = new ConfiguredTable("copy-at-" + items.size());
      copy.restoreBackup(client, backup.arn());
      copy.awaitActive(client);
      assertThat(copy.items(client)).as("the restored items").isEqualTo(backup.items());
      restarts.report("restored a backup of " + backup.items().size() + " items");
    }
  }
}
