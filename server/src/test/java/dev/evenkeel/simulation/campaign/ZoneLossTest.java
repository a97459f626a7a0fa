package dev.evenkeel.simulation.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.paxos.Configuration;
import dev.evenkeel.replica.StorageReplica;
import dev.evenkeel.simulation.Answer;
import dev.evenkeel.simulation.CrashLoss;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.storagenode.StorageNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Four nodes in the zones a, b, c and a. While the one of zone c is away, the second of zone a has
/// its replicas; they go back to zone c once it has a node again, and then zone a may be lost.
@ExtendWith(Silence.class)
@Tag("extended")
class ZoneLossTest {
  private static final long LIMIT = 60 * OneGroup.SECOND;
  private static final long AWAY = 3 * OneGroup.SECOND;
  private static final long HOURS = 3_600 * OneGroup.SECOND;
  private static final int ITEMS = 20;

  private OneGroup group = new OneGroup(1, 4, LIMIT);

  /// Called in a mutant's own classes: what is found; empty for nothing.
  static String verdict(long seed) {
    ZoneLossTest test = new ZoneLossTest();
    test.group = new OneGroup(seed, 4, LIMIT);
    try {
      test.loseZoneAfterRepair();
      return "";
    } catch (AssertionError e) {
      return String.valueOf(e.getMessage());
    }
  }

  private ZonedNode node(int number) {
    return List.copyOf(group.region.nodes()).get(number - 1);
  }

  /// The configurations of all groups, as their leaders have them.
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
    return group.agreement.isAtRest()
        && configurations().stream().allMatch(each -> zones(each) == each.members().size());
  }

  @Test
  void writesGoOnWhenTheZoneIsLostThatStoodInForAnother() {
    loseZoneAfterRepair();
  }

  private void loseZoneAfterRepair() {
    group.start();
    group.pass(OneGroup.SECOND);
    for (int i = 0; i < ITEMS; i++) {
      OneGroup.isOk(group.put(node(2), i));
    }
    node(3).losePower(CrashLoss.NOTHING, AWAY);
    group.await(() -> configurations().stream().anyMatch(each -> zones(each) == 2));
    group.await(this::areSpread);
    group.agreement.check();

    node(1).losePower(CrashLoss.NOTHING, HOURS);
    node(4).losePower(CrashLoss.NOTHING, HOURS);
    group.pass(10 * ZonedRegion.leaseNanos());
    Answer written = group.put(node(2), ITEMS);
    assertThat(written.isOk()).as("a write without zone a: " + written).isTrue();
    for (int i = 0; i <= ITEMS; i++) {
      assertThat(group.get(node(3), i).body()).contains("\"" + i + "\"");
    }
  }

  /// A member that gave way was there all the time, and keeps its copy until the new one is whole.
  @Test
  void theMemberThatGaveWayForgetsWhatItHad() {
    group.start();
    node(3).losePower(CrashLoss.NOTHING, AWAY);
    group.await(() -> configurations().stream().anyMatch(each -> zones(each) == 2));
    group.await(this::areSpread);
    group.await(() -> {
      StorageNode four = Objects.requireNonNull(node(4).storage());
      return four.replicas().stream()
          .allMatch(replica -> replica.configuration().contains(four.self()));
    });
    group.agreement.check();
  }
}
