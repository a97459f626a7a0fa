package dev.evenkeel.simulation.seeds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.campaign.Simulations;
import dev.evenkeel.simulation.seeds.Simulation.Goal;
import dev.evenkeel.simulation.seeds.Simulation.Outcome;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SeedRunnerTest {
  private static final Outcome COMMON = new Outcome(1, Set.of("common"));

  @Test
  void scenariosShareTheTimeByWeight() {
    List<Simulation> both = List.of(scenario("a", 1, Goal.NONE), scenario("b", 3, Goal.NONE));

    List<Seed> seeds = take(new SeedSchedule(both, List.of(), 1, false), false, 400);

    assertThat(seeds).filteredOn(seed -> seed.scenario().equals("a")).hasSizeBetween(99, 101);
  }

  @Test
  void failedSeedsOfTheSelectedScenariosRunFirstEvenWithoutTime() {
    List<Seed> failed = List.of(new Seed("other", 6), new Seed("a", 7));
    var schedule = new SeedSchedule(List.of(scenario("a", 1, Goal.NONE)), failed, 1, false);

    assertThat(take(schedule, true, 100)).containsOnly(new Seed("a", 7));
  }

  @Test
  void aSecondRunMustRepeatTheTrace() {
    SeedSchedule schedule = covering(scenario("a", 1, Goal.NONE));
    Seed seed = take(schedule, false, 1).getFirst();

    assertThat(schedule.next(true)).contains(seed);
    assertThat(schedule.differs(seed, COMMON)).isFalse();
    assertThat(schedule.differs(seed, new Outcome(2, Set.of()))).isTrue();
  }

  @Test
  void anEventThatNeverOccursFailsTheRun() {
    SeedSchedule schedule = covering(scenario("a", 1, Goal.of(Set.of("common", "rare"), 9)));

    assertThat(Set.copyOf(take(schedule, true, 100))).hasSize(9);
    assertThat(schedule.hasPassed()).isFalse();
    assertThat(schedule.report()).contains("rare").doesNotContain("common");
  }

  @Test
  void aSearchFailsIfMostChecksOfAKindAreExempt() {
    SeedSchedule schedule = covering(scenario("a", 1, Goal.NONE));
    Outcome outcome = new Outcome(1, Set.of(), List.of(new Exempted("FAILED_EXPORT", 20, 30)));
    schedule.onPassed(new Seed("a", 1), outcome, 1);
    assertThat(schedule.hasPassed()).isTrue();
    schedule.onPassed(new Seed("a", 2), outcome, 1);
    assertThat(schedule.hasPassed()).isFalse();
    assertThat(schedule.report()).containsPattern("FAILED_EXPORT +40 of +60 .*too many");
  }

  @Test
  void seedsAreChosenByTheirPlans() {
    Goal goal = new Goal(() -> Set.of("1", "2", "3"), 100, seed -> Set.of("" + seed % 1_000));
    SeedSchedule schedule = covering(scenario("a", 1, goal));

    assertThat(Set.copyOf(take(schedule, true, 100)))
        .extracting(seed -> seed.value() % 1_000)
        .containsExactlyInAnyOrder(1L, 2L, 3L);
    assertThat(schedule.hasPassed()).isTrue();
  }

  /// The worker does not know the second scenario, so its seed fails.
  @Test
  @Tag("extended")
  void onlyAFailingSeedIsKept(@TempDir Path directory) throws Exception {
    Path file = Files.createFile(directory.resolve("seeds"));
    SeedSchedule schedule =
        covering(scenario("log", 1, Goal.NONE), scenario("unknown", 1, Goal.NONE));

    SeedTally tally = new SeedTally(directory.resolve("tally"), "abc");
    assertThat(new SeedRunner(schedule, file, Optional.of(tally)).run(1, Duration.ZERO)).isFalse();
    assertThat(Files.readAllLines(tally.file()))
        .contains("abc\tlog\t1\t0\t1", "abc\tunknown\t0\t1\t0");

    assertThat(SeedRunner.read(file)).extracting(Seed::scenario).containsExactly("unknown");
    assertThat(schedule.report()).containsPattern("log +1 +0");
  }

  @Test
  void searchesAddUpByCommit(@TempDir Path directory) throws Exception {
    Path file = directory.resolve("tally");
    for (boolean hasPassed : List.of(true, true, false, true)) {
      new SeedTally(file, "abc").add("log", hasPassed);
    }
    new SeedTally(file, "def").add("log", true);
    assertThat(Files.readAllLines(file)).endsWith("abc\tlog\t3\t1\t1", "def\tlog\t1\t0\t1");
  }

  @Test
  void everyKeptSeedBelongsToAScenario() throws Exception {
    assertThat(SeedRunner.read(Path.of("../checks/failing-seeds.txt")))
        .extracting(Seed::scenario)
        .isSubsetOf(Simulations.ALL.stream().map(Simulation::name).toList());
  }

  private static Simulation scenario(String name, int weight, Goal goal) {
    return new Simulation(name, weight, _ -> COMMON, goal);
  }

  private static SeedSchedule covering(Simulation... simulations) {
    return new SeedSchedule(List.of(simulations), List.of(), 1, true);
  }

  /// Lets each seed pass in one second.
  private static List<Seed> take(SeedSchedule schedule, boolean isPastDeadline, int countMax) {
    List<Seed> seeds = new ArrayList<>();
    while (seeds.size() < countMax && schedule.next(isPastDeadline).map(seeds::add).isPresent()) {
      schedule.onPassed(seeds.getLast(), COMMON, 1_000_000_000);
    }
    return seeds;
  }
}
