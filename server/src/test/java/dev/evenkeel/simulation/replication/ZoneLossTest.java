package dev.evenkeel.simulation.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.OneGroup;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.tools.gameday.disk.CrashLoss;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Uses four nodes in zones a, b, c and a. While the node in zone c is down, the second node in
/// zone a takes over its replicas. They must move back when zone c returns, so that the cluster can
/// then survive the loss of zone a.
@ExtendWith(Silence.class)
@Tag("extended")
class ZoneLossTest {
  private static final long LIMIT = 60 * OneGroup.SECOND;
  private static final long OUTAGE = 3 * OneGroup.SECOND;
  private static final long HOURS = 3_600 * OneGroup.SECOND;
  private static final int ITEMS = 20;

  private final OneGroup group = new OneGroup(1, 4, LIMIT);

  private ZonedNode node(int number) {
    return List.copyOf(group.region.nodes()).get(number - 1);
  }

  /// Returns the configurations of all groups, according to their leaders.
  private List<Configuration> configurations() {
    List<Configuration> all = new ArrayList<>();
    for (ZonedNode node : group.region.nodes()) {
      StorageNode storage = node.storage();
      if (storage != null) {
        storage.replicas().stream()
            .filter(StorageReplica::serves)
            .map(StorageReplica::configuration)
            .forEach(all::add);
      }
    }
    return all;
  }

  private long zones(Configuration configuration) {
    return configuration.members().stream()
        .map(member -> group.region.zones().of(member.node()))
        .distinct()
        .count();
  }

  private boolean areSpread() {
    return group.agreement.isQuiescent()
        && configurations().stream().allMatch(each -> zones(each) == each.members().size());
  }

  @Test
  void writesContinueAfterLosingAZoneThatCoveredForAnother() {
    group.start();
    group.calls.sleep(OneGroup.SECOND);
    for (int i = 0; i < ITEMS; i++) {
      OneGroup.assertOk(group.put(node(2), i));
    }
    node(3).losePower(CrashLoss.NOTHING, OUTAGE);
    group.calls.await(() -> configurations().stream().anyMatch(each -> zones(each) == 2));
    group.calls.await(this::areSpread);
    group.agreement.check();

    node(1).losePower(CrashLoss.NOTHING, HOURS);
    node(4).losePower(CrashLoss.NOTHING, HOURS);
    group.calls.sleep(10 * ZonedRegion.leaseNanos());
    ClientResponse written = group.put(node(2), ITEMS);
    assertThat(written.isOk()).as("a write without zone a: " + written).isTrue();
    for (int i = 0; i <= ITEMS; i++) {
      assertThat(group.get(node(3), i).body()).contains("\"" + i + "\"");
    }
  }

  /// The replaced member stays reachable throughout, and keeps its copy until the new replica is
  /// complete.
  @Test
  void replacedMemberDeletesItsReplica() {
    group.start();
    node(3).losePower(CrashLoss.NOTHING, OUTAGE);
    group.calls.await(() -> configurations().stream().anyMatch(each -> zones(each) == 2));
    group.calls.await(this::areSpread);
    group.calls.await(() -> {
      StorageNode four = Objects.requireNonNull(node(4).storage());
      return four.replicas().stream()
          .allMatch(replica -> replica.configuration().contains(four.self()));
    });
    group.agreement.check();
  }
}
