package dev.evenkeel.simulation;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.cluster.message.PlacementMessage.Declined;
import dev.evenkeel.cluster.message.PlacementMessage.Result;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.replication.storagenode.StorageNode;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests opening a replica on a node whose store is failing.
@Tag("seeded")
@ExtendWith(Silence.class)
class OpeningTest {
  private static final long GROUP = 77;

  private final Simulator simulator = new Simulator(1);
  private final ZonedRegion region = new ZonedRegion(simulator, 3);

  private StorageNode storage(ZonedNode node) {
    return Objects.requireNonNull(node.storage());
  }

  @Test
  void openSucceedsOnRetryAfterStoreFailure() {
    region.start();
    simulator.await(region::serves, 10 * SECOND);
    List<Member> members =
        region.nodes().stream()
            .map(node -> new Member(storage(node).self(), Member.Kind.STORAGE))
            .toList();
    PlacementMessage.Open open =
        new PlacementMessage.Open(Partition.whole(GROUP), 0, false, Configuration.first(members));
    ZonedNode node = region.nodes().iterator().next();
    node.machine().store().full(true);
    assertThat(storage(node).open(open))
        .isInstanceOf(Declined.class)
        .asString()
        .contains("No space left");
    assertThat(storage(node).replica(GROUP)).isNull();
    node.machine().store().full(false);
    assertThat(storage(node).open(open)).isEqualTo(Result.CONFIRMED);
    assertThat(storage(node).replica(GROUP)).isNotNull();
  }
}
