package dev.evenkeel.simulation.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.model.CapacityMode;
import dev.evenkeel.simulation.ZonedNode;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests a node that is only a follower for two tables and can handle just half of their writes.
@ExtendWith(Silence.class)
@Tag("extended")
class CrowdedFollowerTest {
  private static final int STEPS_A_SECOND = 10;

  /// Writes per step: the rate of each table, and the follower's capacity.
  private static final int NOISY = 60;

  private static final int QUIET = 6;
  private static final int ROOM = 33;

  /// The queueing delay at which a node is overloaded.
  private static final long DELAY_AT_LIMIT = RegionCalls.SECOND / 5;

  private RegionCalls calls;
  private ZonedNode follower;
  private final Map<String, Integer> taken = new HashMap<>();

  @BeforeEach
  void begin() {
    calls = RegionCalls.begin(1, 3, 1, each -> each.capacity(CapacityMode.ENFORCE));
    calls.createTable("noisy");
    calls.createTable("quiet");
    follower =
        calls.region().nodes().stream()
            .filter(CrowdedFollowerTest::onlyFollows)
            .findFirst()
            .orElseThrow();
  }

  private static boolean onlyFollows(ZonedNode node) {
    return Objects.requireNonNull(node.storage()).replicas().stream()
        .noneMatch(each -> each.serves() && each.use().isOfClients());
  }

  private void write(int seconds) {
    taken.clear();
    ZonedNode router =
        calls.region().nodes().stream().filter(each -> each != follower).findFirst().orElseThrow();
    for (int step = 0; step < seconds * STEPS_A_SECOND; step++) {
      int before = taken("noisy") + taken("quiet");
      for (int i = 0; i < NOISY + QUIET; i++) {
        String table = i % (1 + NOISY / QUIET) == 0 ? "quiet" : "noisy";
        calls
            .region()
            .call(
                router,
                "PutItem",
                "{\"TableName\":\"%s\",\"Item\":{\"p\":{\"S\":\"%d\"}}}".formatted(table, i),
                answer -> taken.merge(table, answer.isOk() ? 1 : 0, Integer::sum));
        calls.rest(RegionCalls.SECOND / STEPS_A_SECOND / (NOISY + QUIET));
      }
      int writes = taken("noisy") + taken("quiet") - before;
      follower.machine().queueDelayNanos(writes * DELAY_AT_LIMIT / ROOM);
    }
  }

  private int taken(String table) {
    return taken.getOrDefault(table, 0);
  }

  @Test
  void theLeaderRefusesTheHeavierOneForItUntilItFallsSilent() {
    write(2);
    write(4);

    assertThat(onlyFollows(follower)).isTrue();
    assertThat(taken("quiet") / (4.0 * STEPS_A_SECOND * QUIET)).isGreaterThan(0.95);
    assertThat(taken("noisy") / (4.0 * STEPS_A_SECOND * (ROOM - QUIET))).isBetween(0.6, 1.0);

    follower.machine().pause(10 * RegionCalls.SECOND);
    calls.rest(2 * RegionCalls.SECOND);
    write(1);

    assertThat((double) taken("noisy") / (STEPS_A_SECOND * NOISY)).isGreaterThan(0.95);
  }
}
