package dev.evenkeel.simulation.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.CapacityMode;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.control.Calls;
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
  private static final int STEPS_PER_SECOND = 10;

  /// Writes per step: the rate of each table, and the follower's capacity.
  private static final int NOISY = 60;

  private static final int QUIET = 6;
  private static final int CAPACITY = 33;

  /// The queueing delay at which a node is overloaded.
  private static final long DELAY_AT_LIMIT = Calls.SECOND / 5;

  private Calls calls;
  private ZonedNode follower;
  private final Map<String, Integer> accepted = new HashMap<>();

  @BeforeEach
  void setUp() {
    calls = Calls.start(1, 3, 1, each -> each.capacity(CapacityMode.ENFORCE));
    calls.create("noisy");
    calls.create("quiet");
    follower =
        calls.region.nodes().stream()
            .filter(CrowdedFollowerTest::onlyFollows)
            .findFirst()
            .orElseThrow();
  }

  private static boolean onlyFollows(ZonedNode node) {
    return Objects.requireNonNull(node.storage()).replicas().stream()
        .noneMatch(each -> each.serves() && each.limiter().isClientTable());
  }

  private void write(int seconds) {
    accepted.clear();
    ZonedNode router =
        calls.region.nodes().stream().filter(each -> each != follower).findFirst().orElseThrow();
    for (int step = 0; step < seconds * STEPS_PER_SECOND; step++) {
      int before = accepted("noisy") + accepted("quiet");
      for (int i = 0; i < NOISY + QUIET; i++) {
        String table = i % (1 + NOISY / QUIET) == 0 ? "quiet" : "noisy";
        calls.region.call(
            router,
            "PutItem",
            "{\"TableName\":\"%s\",\"Item\":{\"p\":{\"S\":\"%d\"}}}".formatted(table, i),
            response -> accepted.merge(table, response.isOk() ? 1 : 0, Integer::sum));
        calls.sleep(Calls.SECOND / STEPS_PER_SECOND / (NOISY + QUIET));
      }
      int writes = accepted("noisy") + accepted("quiet") - before;
      follower.machine().queueDelayNanos(writes * DELAY_AT_LIMIT / CAPACITY);
    }
  }

  private int accepted(String table) {
    return accepted.getOrDefault(table, 0);
  }

  @Test
  void leaderThrottlesTheNoisyTableUntilTheFollowerStopsResponding() {
    write(2);
    write(4);

    assertThat(onlyFollows(follower)).isTrue();
    assertThat(accepted("quiet") / (4.0 * STEPS_PER_SECOND * QUIET)).isGreaterThan(0.95);
    assertThat(accepted("noisy") / (4.0 * STEPS_PER_SECOND * (CAPACITY - QUIET)))
        .isBetween(0.6, 1.0);

    follower.machine().pause(10 * Calls.SECOND);
    calls.sleep(2 * Calls.SECOND);
    write(1);

    assertThat((double) accepted("noisy") / (STEPS_PER_SECOND * NOISY)).isGreaterThan(0.95);
  }
}
