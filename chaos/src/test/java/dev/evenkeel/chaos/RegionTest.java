package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs all workloads and repeated splits on three nodes of the shipped build, under shuffled lists
/// of faults. `-Dchaos.long=true` runs a heavier load and ten rounds of each list.
@Tag("chaos")
class RegionTest {
  private static final boolean LONG = Boolean.getBoolean("chaos.long");
  private static final int ROUNDS = LONG ? 10 : 1;
  private static final Duration CLIENT_PAUSE = Duration.ofMillis(LONG ? 10 : 300);
  private static final Duration SPLIT_PAUSE = Duration.ofSeconds(20);
  static final List<Integer> ALL = List.of(0, 1, 2);

  /// Each node serves six of the counted clients. If they paused, a crash would interrupt about
  /// one.
  private static final int INTERRUPTED_PER_CRASH_MIN = 3;

  final ApplicationLoad application = new ApplicationLoad(CLIENT_PAUSE.multipliedBy(4));

  @Test
  void acknowledgedOperationsSurviveEveryFault(@TempDir Path directory) throws Exception {
    run(
        directory,
        Executable.SHIPPED,
        faults -> {
          try (SdkLoad sdk = SdkLoad.startBehindLoadBalancer(faults.region(), directory)) {
            for (int round = 0; round < ROUNDS; round++) {
              keepQuorum(faults);
            }
            sdk.stopWithoutErrors();
          }
          // An application's retries do not outlast the loss of a quorum.
          application.stop();
          for (int round = 0; round < ROUNDS; round++) {
            loseQuorum(faults);
          }
          assertThat(faults.undone().writes()).as("writes to files at risk").isPositive();
          // Damage is tolerated from here on, so no power cut may follow.
          faults.damageLog();
          assertThat(faults.counts().interrupted.get())
              .as("requests with unknown outcomes in %d crashes", faults.crashes())
              .isGreaterThanOrEqualTo((long) INTERRUPTED_PER_CRASH_MIN * faults.crashes());
          NodeReplacement.run(faults);
        });
  }

  void run(Path directory, Executable build, RegionRun.Scenario scenario) throws Exception {
    String archive = "--archive=file:" + Files.createDirectory(directory.resolve("archive"));
    RegionSetup setup =
        RegionSetup.plain()
            .withTables(3)
            .withEach(List.of(archive, "--scrub-interval=2m"))
            .onVolatileDisks();
    RegionProcesses region = new RegionProcesses(directory, setup);
    region.installEverywhere(build);
    Pace pace = new Pace(CLIENT_PAUSE);
    RegionRun.of(
        RegionTest.class,
        region,
        seed ->
            new SplittingLoad(
                seed,
                new MixedLoad(seed, pace, application),
                MixedLoad.SPLITS,
                SPLIT_PAUSE,
                LONG ? 100 : 20),
        faults -> {
          faults.rushBeforeCrashes(pace);
          scenario.run(faults);
        });
  }

  private static void keepQuorum(RegionFaults faults) throws Exception {
    faults.shuffled(
        RegionFaults::killEach,
        RegionFaults::killLeader,
        RegionFaults::pauseLeader,
        RegionFaults::loseDirectory,
        _ -> faults.cutPower(List.of(faults.random().nextInt(RegionProcesses.NODES))),
        _ -> {
          for (String split : MixedLoad.SPLITS) {
            faults.killDuringSplit(split);
          }
        });
  }

  private static void loseQuorum(RegionFaults faults) throws Exception {
    faults.shuffled(
        RegionFaults::loseTwo,
        _ -> faults.cutPower(List.of(0, 1)),
        _ -> faults.cutPower(List.of(1, 2)),
        _ -> faults.cutPower(ALL),
        _ -> faults.cutPower(ALL),
        _ -> faults.cutPower(ALL));
  }
}
