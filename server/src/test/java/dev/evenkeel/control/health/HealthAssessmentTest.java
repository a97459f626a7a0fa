package dev.evenkeel.control.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.HealthVerdict;
import dev.evenkeel.cluster.message.HealthVerdict.FailureDomain;
import dev.evenkeel.cluster.message.HealthVerdict.State;
import dev.evenkeel.cluster.message.Inventory;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.control.membership.Survey;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.paxos.PeerDisks;
import dev.evenkeel.engine.rpc.NodeIdentity;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Tests the health verdict for one group on nodes 1 to 3, led by node 1.
class HealthAssessmentTest {
  private static final long GROUP = 7;
  private static final long SLOT = 100;

  private final Map<Integer, Inventory.State> states =
      new TreeMap<>(
          Map.of(
              1, Inventory.State.LEADER, 2, Inventory.State.FOLLOWER, 3, Inventory.State.FOLLOWER));
  private final Map<Integer, Long> slots = new HashMap<>();
  private final Map<Integer, PeerDisks.State> disks = new HashMap<>();
  private final Map<Long, Long> targetSlots = new HashMap<>();

  /// Pairs of nodes in which the second receives no heartbeats from the first.
  private final Set<List<Integer>> cuts = new HashSet<>();

  private Map<Integer, String> zones = Map.of(1, "a", 2, "b", 3, "c");
  private Configuration configuration =
      Configuration.first(
          Stream.of(1, 2, 3).map(node -> new Member(id(node), Member.Kind.STORAGE)).toList());

  private static long id(int node) {
    return NodeIdentity.of(node, 1);
  }

  private HealthAssessment assess() {
    Map<Long, Inventory> nodes = new TreeMap<>();
    Map<Long, Inventory.Replica> replicas = new TreeMap<>();
    states.forEach((node, state) -> {
      Inventory.Replica replica =
          new Inventory.Replica(state, slots.getOrDefault(node, SLOT), configuration);
      SortedSet<Long> peers = new TreeSet<>();
      states.keySet().stream()
          .filter(from -> !cuts.contains(List.of(from, node)))
          .forEach(from -> peers.add(id(from)));
      replicas.put(id(node), replica);
      nodes.put(
          id(node),
          new Inventory(
              disks.getOrDefault(node, PeerDisks.State.HEALTHY), peers, Map.of(GROUP, replica)));
    });
    boolean isParent = states.containsValue(Inventory.State.SPLIT_PARENT);
    Survey survey = new Survey(nodes, List.of(new Survey.Group(GROUP, true, isParent, replicas)));
    return new HealthAssessment(survey, new Zones(zones), targetSlots, _ -> Optional.empty());
  }

  private void expect(State state, Integer... indispensable) {
    HealthVerdict verdict = assess().verdict();
    assertThat(verdict.state()).isEqualTo(state);
    assertThat(verdict.indispensable().keySet()).containsExactly(indispensable);
  }

  @Test
  void threeCompleteReplicasInThreeZonesAreHealthy() {
    expect(State.HEALTHY);
    assertThat(assess().verdict().tolerates()).isEqualTo(FailureDomain.ZONE);
    assertThat(assess().verdict().problems()).isEmpty();
  }

  @Test
  void aReplicaThatIsBeingRebuiltDoesNotCount() {
    states.put(3, Inventory.State.INCOMPLETE);
    expect(State.AT_RISK, 1, 2);
    assertThat(assess().verdict().problems().getLast().message())
        .isEqualTo("node 3 is still rebuilding or catching up 1 group (7)");
  }

  @Test
  void aLogReplicaDoesNotCountButMayBeNeededForTheQuorum() {
    configuration = configuration.with(new Member(id(3), Member.Kind.LOG));
    expect(State.AT_RISK, 1, 2);
    states.remove(2);
    expect(State.AT_RISK, 1, 3);
  }

  @Test
  void followerCountsOnceItReachesLeadersFirstSurveyedSlot() {
    slots.put(3, SLOT - 1);
    expect(State.AT_RISK, 1, 2);
    assertThat(assess().isTransient()).isTrue();
    slots.putAll(Map.of(1, SLOT + 50, 2, SLOT + 40, 3, SLOT));
    expect(State.HEALTHY);
    assertThat(assess().isTransient()).isFalse();
  }

  @Test
  void aNodeThatCannotWriteDoesNotCount() {
    disks.put(3, new PeerDisks.State(false, true));
    expect(State.AT_RISK, 1, 2);
    disks.put(3, new PeerDisks.State(true, false));
    expect(State.AT_RISK, 1, 2);
    disks.put(2, new PeerDisks.State(true, false));
    expect(State.FAILING, 1, 2, 3);
  }

  @Test
  void followersThatDoNotReachEachOtherDependOnTheLeader() {
    cuts.add(List.of(2, 3));
    expect(State.AT_RISK, 1);
  }

  @Test
  void aGroupWithoutALeaderIsUnavailable() {
    states.put(1, Inventory.State.FOLLOWER);
    expect(State.FAILING, 1, 2, 3);
    assertThat(assess().isTransient()).isTrue();
  }

  @Test
  void twoReplicasInOneZoneAreAtRiskAlthoughEachNodeMayStop() {
    zones = Map.of(1, "a", 2, "a", 3, "b");
    expect(State.AT_RISK);
  }

  @Test
  void aSingleZoneHasToSurviveTheLossOfANode() {
    zones = Map.of(1, "a", 2, "a", 3, "a");
    expect(State.HEALTHY);
    assertThat(assess().verdict().tolerates()).isEqualTo(FailureDomain.NODE);
    states.remove(3);
    expect(State.AT_RISK, 1, 2);
  }

  @Test
  void aSplitParentNeedsCopiesInTwoZones() {
    states.putAll(
        Map.of(
            1,
            Inventory.State.SPLIT_PARENT,
            2,
            Inventory.State.INCOMPLETE,
            3,
            Inventory.State.INCOMPLETE));
    expect(State.AT_RISK, 1);
    states.put(2, Inventory.State.SPLIT_PARENT);
    expect(State.HEALTHY);
  }
}
