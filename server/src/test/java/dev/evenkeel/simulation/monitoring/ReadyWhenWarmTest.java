package dev.evenkeel.simulation.monitoring;

import static dev.evenkeel.simulation.monitoring.ObservedRegion.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.tools.client.Responses;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests when a restarted node counts as serving.
@Tag("extended")
@ExtendWith(Silence.class)
class ReadyWhenWarmTest {
  private final ObservedRegion cluster = new ObservedRegion(1, 3);
  private final ZonedNode node = cluster.nodes.getLast();

  @Test
  void onlyUnderLoadDoesANodeFirstLeadACanaryPartition() {
    restart();
    assertThat(isWarmingUp()).isFalse();

    load();
    restart();
    assertThat(isWarmingUp()).isTrue();
    var verdict = cluster.admin(cluster.router, "DescribeSafeToStop", "{'Node':1}");
    assertThat(Responses.isTrue(verdict.get("safe"))).as("%s", verdict).isFalse();
    cluster.calls.await(() -> !isWarmingUp());

    var plan = cluster.admin(node, "DescribeCanaries", "{}");
    assertThat(Responses.objects(plan.get("targets")))
        .extracting(each -> Responses.number(each.get("leader")))
        .contains(3L);
    assertThat(cluster.leaders(3)).as("no client's partition yet").isEqualTo(1);
    assertThat(cluster.failures).isZero();
  }

  @Test
  void aWarmUpWhoseRequestsTimeOutEnds() {
    load();
    restart();
    cluster.calls.sleep(SECOND / 10);
    assertThat(isWarmingUp()).isTrue();
    cluster.isLoading = false;
    cluster.canaries.cut((_, to) -> to == 3);

    cluster.calls.sleep(12 * SECOND);

    assertThat(isWarmingUp()).isFalse();
  }

  private void load() {
    cluster.load(SECOND / 250, cluster.nodes.subList(0, 2));
    cluster.calls.sleep(25 * SECOND);
  }

  private void restart() {
    node.restartGracefully(2 * SECOND);
    cluster.calls.await(() -> !node.serves());
    cluster.calls.await(node::serves);
  }

  private boolean isWarmingUp() {
    return Objects.requireNonNull(node.storage()).peers().isWarmingUp();
  }
}
