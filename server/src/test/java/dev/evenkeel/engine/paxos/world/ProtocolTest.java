package dev.evenkeel.engine.paxos.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.campaign.Shrinking;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs the Paxos simulation with all fault kinds and fixed seeds.
class ProtocolTest {
  private static final int FIXED_SEEDS = 33;
  private static final int SEEDS_RUN_TWICE = 5;
  private static final long MILLI = 1_000_000;

  @Test
  @Tag("extended")
  void holdsWithSomeSeeds() {
    assertThat(Campaign.run(1, FIXED_SEEDS)).contains("world.wiped", "world.reconfigured");
  }

  /// Regression test: a replica was removed, wiped and re-added without a node restart, and was
  /// then no longer bound by the previous replica's promise.
  @Test
  void holdsWithSeedsThatOnceFailed() {
    assertThat(Campaign.run(978061894145L, 1)).contains("world.wiped");
  }

  /// Regression test: a leader sent entries of a lower ballot that followed a configuration change
  /// it was re-proposing.
  @Test
  void holdsWithOldEntriesAfterConfigurationChange() {
    assertThat(Campaign.run(5001284, 1)).contains("world.reconfigured");
  }

  /// Regression test: a leader that is unaware of its removal counts late votes for its own ballot.
  @Test
  void holdsWithLateVotesForAFormerLeader() {
    assertThat(Campaign.run(816711848543L, 1)).contains("world.reconfigured");
  }

  @Test
  void sameSeedProducesSameTrace() {
    for (long seed = 1; seed <= SEEDS_RUN_TWICE; seed++) {
      Set<FaultKind> faults = EnumSet.allOf(FaultKind.class);
      long first = new World(seed, faults).run();
      assertThat(new World(seed, faults).run()).as("seed %d", seed).isEqualTo(first);
    }
  }

  /// Uses a check that fails once two fault kinds have been injected. The report must name only
  /// those kinds and the shortest sufficient time.
  @Test
  @Tag("slow")
  @Tag("long")
  void failureIsShrunkToMinimalFaults() {
    Set<FaultKind> needed = EnumSet.of(FaultKind.CRASHES, FaultKind.PAUSES);
    long seed = 1;
    while (!injectedFaults(seed).containsAll(needed)) {
      seed++;
    }
    Set<String> all = new TreeSet<>();
    EnumSet.allOf(FaultKind.class).forEach(kind -> all.add(kind.name()));
    String report =
        Campaign.report(
            seed, new Shrinking.FaultSchedule(all, 80_000), world -> fails(world, needed));
    Matcher matcher =
        Pattern.compile("SCENARIO=protocol SEED=" + seed + " FAULTS=CRASHES,PAUSES UNTIL=(\\d+)")
            .matcher(report);
    assertThat(matcher.find()).as(report).isTrue();
    long until = Long.parseLong(matcher.group(1));
    assertThat(fails(new World(seed, needed, until * MILLI), needed)).isTrue();
    assertThat(fails(new World(seed, needed, (until - 1) * MILLI), needed)).isFalse();
  }

  private static boolean fails(World world, Set<FaultKind> needed) {
    world.run();
    return world.injected.containsAll(needed);
  }

  private static Set<FaultKind> injectedFaults(long seed) {
    World world = new World(seed, EnumSet.allOf(FaultKind.class));
    world.run();
    return world.injected;
  }

  @Test
  void seedsDiffer() {
    long[] traces = new long[SEEDS_RUN_TWICE];
    Arrays.setAll(traces, i -> new World(i, Set.of()).run());
    Set<Long> distinct = new TreeSet<>();
    Arrays.stream(traces).forEach(distinct::add);
    assertThat(distinct).hasSize(SEEDS_RUN_TWICE);
  }
}
