package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.HealthVerdict;
import dev.evenkeel.node.wiring.Database;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.invariant.ReplicasAgree;
import dev.evenkeel.tools.gameday.disk.CrashLoss;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests the status report while a node that lost its disk is being rebuilt.
@Tag("extended")
@Tag("seeded")
@ExtendWith(Silence.class)
class RebuildStatusTest {
  private static final long SECOND = 1_000_000_000;
  private static final Pattern REPAIR =
      Pattern.compile("\\{\"group\":(\\d+),\"members\":\\[\"1-[^]]* log\"[^]]*]}");
  private static final Pattern RESTORE =
      Pattern.compile("\\{\"group\":(\\d+),\"fetchedBytes\":\\d+}");
  private static final String NOTHING = "\"repairs\":[],\"restores\":[]}";

  private final Simulator simulator = new Simulator(1).limitWaits(30 * SECOND);
  private final ZonedRegion region = new ZonedRegion(simulator, 3);
  private final ReplicasAgree agreement = new ReplicasAgree(region);
  private final Set<String> repaired = new HashSet<>();
  private final Set<String> restored = new HashSet<>();

  private String status(ZonedNode node) {
    return status(node, HealthVerdict.unknown("not requested"));
  }

  private String statusWithVerdict(ZonedNode node) {
    HealthVerdict[] verdict = new HealthVerdict[1];
    node.verdict(received -> verdict[0] = received);
    simulator.await(() -> verdict[0] != null);
    return status(node, verdict[0]);
  }

  private String status(ZonedNode node, HealthVerdict verdict) {
    Database database = node.machine().service();
    return database == null ? "" : database.status("local", region.zones()).json(verdict, null);
  }

  private static Set<String> groups(Pattern pattern, String status) {
    return pattern
        .matcher(status)
        .results()
        .map(RebuildStatusTest::group)
        .collect(Collectors.toSet());
  }

  private static String group(MatchResult found) {
    return found.group(1);
  }

  private boolean hasUnderReplicatedGroups(ZonedNode node) {
    return status(node).matches(".*\"lacking\":[1-9].*");
  }

  @Test
  void countsGroupsWithoutReplacementAsUnderReplicated() {
    region.start();
    simulator.await(() -> region.serves() && agreement.isQuiescent());
    assertThat(region.nodes()).noneMatch(this::hasUnderReplicatedGroups);
    ZonedNode gone = region.nodes().iterator().next();
    gone.losePower(CrashLoss.NOTHING, 5 * SECOND);
    simulator.await(() -> region.nodes().stream().anyMatch(this::hasUnderReplicatedGroups));
    assertThat(region.nodes())
        .filteredOn(this::hasUnderReplicatedGroups)
        .allSatisfy(node -> {
          assertThat(status(node)).as("no node replaces the lost one").contains(NOTHING);
        });
    simulator.await(() -> region.nodes().stream().noneMatch(this::hasUnderReplicatedGroups));
  }

  /// With two of three nodes down, the third leads nothing and reports which groups are unavailable
  /// and why.
  @Test
  void isolatedNodeReportsUnavailableGroups() {
    region.start();
    simulator.await(() -> region.serves() && agreement.isQuiescent());
    ZonedNode survivor = region.nodes().iterator().next();
    assertThat(statusWithVerdict(survivor)).endsWith("\"state\":\"sound\",\"problems\":[]}");
    region.nodes().stream()
        .filter(node -> node != survivor)
        .forEach(node -> node.losePower(CrashLoss.NOTHING, 15 * SECOND));
    simulator.await(() -> status(survivor).contains("\"stopped\":[1"));
    assertThat(statusWithVerdict(survivor))
        .contains(
            "\"state\":\"unknown\"",
            "\"stopped\":[1",
            "can be neither written nor read consistently");
    simulator.await(() ->
        status(survivor)
            .matches(
                ".*\"away\":\\[\\{\"node\":2,\"zone\":\"b\",\"since\":.*\"node\":3,\"zone\":\"c\".*"));
    simulator.await(() -> region.serves() && agreement.isQuiescent());
    // The replicas can agree before all connections and heartbeats are back.
    long deadline = region.simulator().nowNanos() + 10 * SECOND;
    while (!statusWithVerdict(survivor).contains("\"state\":\"sound\"")) {
      assertThat(region.simulator().nowNanos()).as("the time of the recovery").isLessThan(deadline);
    }
  }

  @Test
  void listsRepairsAndRestoresInProgress() {
    region.start();
    simulator.await(() -> region.serves() && agreement.isQuiescent());
    assertThat(region.nodes()).allMatch(node -> status(node).contains(NOTHING));
    ZonedNode lost = region.nodes().iterator().next();
    lost.loseDisk();
    simulator.await(() -> {
      region.nodes().forEach(node -> repaired.addAll(groups(REPAIR, status(node))));
      restored.addAll(groups(RESTORE, status(lost)));
      return lost.serves() && agreement.isQuiescent();
    });
    assertThat(restored).isNotEmpty();
    assertThat(repaired).isNotEmpty();
    assertThat(region.nodes()).allMatch(node -> status(node).contains(NOTHING));
  }
}
