package dev.evenkeel.replication.storagenode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.Roster;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.rpc.NodeIdentity;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Tests that the replicas of a group are placed in different zones.
class ZonePlacementTest {
  private static final ZonePlacement PLACEMENT =
      new ZonePlacement(new Zones(Map.of(1, "a", 2, "b", 3, "c", 4, "a", 5, "b")));

  private static final long GROUP = 11;

  private static long node(int number) {
    return NodeIdentity.of(number, 7);
  }

  private static List<Long> nodes(int... numbers) {
    return IntStream.of(numbers).mapToObj(ZonePlacementTest::node).toList();
  }

  private static Configuration members(int... numbers) {
    return Configuration.first(
        nodes(numbers).stream().map(node -> new Member(node, Member.Kind.STORAGE)).toList());
  }

  @Test
  void movesOneOfTwoMembersInAZoneToAnEmptyZone() {
    assertThat(PLACEMENT.move(GROUP, members(1, 2, 4), node(2), nodes(1, 2, 3, 4, 5)))
        .contains(new ZonePlacement.Move(node(4), node(3)));
  }

  @Test
  void neverMovesTheLeader() {
    assertThat(PLACEMENT.move(GROUP, members(1, 2, 4), node(4), nodes(1, 2, 3, 5)))
        .contains(new ZonePlacement.Move(node(1), node(3)));
  }

  @Test
  void movesNothingWithoutANeedAndATarget() {
    assertThat(PLACEMENT.move(GROUP, members(1, 2, 3), node(1), nodes(2, 3, 4, 5))).isEmpty();
    assertThat(PLACEMENT.move(GROUP, members(1, 2, 4), node(1), nodes(2, 4, 5))).isEmpty();
  }

  /// Returns a placement in which the given nodes are draining. Nodes 1 and 4 are in zone a, 2 and
  /// 5 in zone b, and 3 in zone c.
  private static ZonePlacement leaving(int... numbers) {
    Roster roster = Roster.NONE;
    for (int node = 1; node <= 5; node++) {
      roster = roster.with(node, new Roster.Location("abcab".substring(node - 1, node), "h", node));
    }
    for (int node : numbers) {
      roster = roster.leaving(node, true);
    }
    Zones zones = Zones.of(Roster.NONE);
    zones.learn(roster);
    return new ZonePlacement(zones);
  }

  @Test
  void aSplitParentIsCopiedUntilThreeZonesHaveIt() {
    List<Long> all = nodes(1, 2, 3, 4, 5);
    assertThat(PLACEMENT.copies(GROUP, members(1, 2, 3), all)).isEmpty();
    assertThat(PLACEMENT.copies(GROUP, members(1), all))
        .extracting(PLACEMENT.zones()::of)
        .containsExactlyInAnyOrder("b", "c");
    assertThat(PLACEMENT.copies(GROUP, members(1, 2, 4), all)).isEqualTo(nodes(3));
    assertThat(PLACEMENT.copies(GROUP, members(1, 2, 3), nodes(2, 3, 4, 5))).isEqualTo(nodes(4));
    assertThat(leaving(2).copies(GROUP, members(1, 2, 3), all)).isEqualTo(nodes(5));
  }

  @Test
  void drainsAMemberToANodeInTheSameZone() {
    assertThat(leaving(1).move(GROUP, members(1, 2, 3), node(2), nodes(1, 3, 4, 5)))
        .contains(new ZonePlacement.Move(node(1), node(4)));
    assertThat(leaving(3).move(GROUP, members(1, 2, 3), node(2), nodes(1, 3, 4, 5))).isEmpty();
    assertThat(leaving(1, 4).move(GROUP, members(1, 2, 3), node(2), nodes(1, 3, 4, 5))).isEmpty();
  }

  @Test
  void drainingLeaderTransfersLeadershipFirst() {
    assertThat(leaving(1).move(GROUP, members(1, 2, 3), node(1), nodes(2, 3, 4, 5))).isEmpty();
    assertThat(leaving(1, 2).successor(members(1, 2, 3), node(1), nodes(2, 3, 4, 5)))
        .contains(node(3));
  }

  @Test
  void drainingNodeIsTheLastChoiceForASpare() {
    assertThat(leaving(4).spare(GROUP, members(1, 2, 3), node(1), nodes(2, 3, 4, 5), 0))
        .contains(node(5));
    assertThat(leaving(4).spare(GROUP, members(1, 2, 3), node(1), nodes(2, 3, 4), 0))
        .contains(node(4));
  }

  @Test
  void growsASmallGroupIntoANewZoneFirst() {
    assertThat(PLACEMENT.move(GROUP, members(1), node(1), nodes(3, 4)))
        .contains(new ZonePlacement.Move(0, node(3)));
    assertThat(PLACEMENT.move(GROUP, members(1, 2), node(1), nodes(2, 4)))
        .contains(new ZonePlacement.Move(0, node(4)));
    assertThat(PLACEMENT.move(GROUP, members(1, 2), node(1), nodes(2))).isEmpty();
  }

  @Test
  void drainsAMemberWhenTwoShareAZone() {
    assertThat(leaving(4).move(GROUP, members(1, 2, 4), node(2), nodes(1, 4, 5)))
        .contains(new ZonePlacement.Move(node(4), node(5)));
    assertThat(leaving(2).move(GROUP, members(1, 2, 4), node(1), nodes(2, 4, 5)))
        .contains(new ZonePlacement.Move(node(2), node(5)));
  }

  @Test
  void replacesAFailedMemberInItsZoneOrAnEmptyOne() {
    assertThat(PLACEMENT.spare(GROUP, members(1, 2, 3), node(2), nodes(1, 3, 4, 5), 0))
        .contains(node(5));
    assertThat(PLACEMENT.spare(GROUP, members(1, 2, 4), node(4), nodes(1, 2, 3, 5), 0))
        .contains(node(3));
    assertThat(PLACEMENT.spare(GROUP, members(1, 2, 3), node(3), nodes(1, 2, 4), 0))
        .contains(node(4));
    assertThat(PLACEMENT.spare(GROUP, members(1, 2, 3), node(3), nodes(1, 2), 0)).isEmpty();
  }

  @Test
  void nodeThatDeclinedLosesTies() {
    Configuration members = members(2, 3, 4);
    assertThat(PLACEMENT.spare(GROUP, members, node(3), nodes(1, 2, 4, 5), node(1)))
        .contains(node(5));
    assertThat(PLACEMENT.spare(GROUP, members, node(4), nodes(1, 2, 3, 5), node(1)))
        .contains(node(1));
  }

  @Test
  void spreadsTheGroupsOfALostNodeOverItsZone() {
    SortedMap<Integer, String> zones = new TreeMap<>();
    for (int node = 1; node <= 30; node++) {
      zones.put(node, Character.toString('a' + node % 3));
    }
    ZonePlacement placement = new ZonePlacement(new Zones(zones));
    List<Long> left = nodes(IntStream.rangeClosed(2, 30).toArray());
    Map<Long, Integer> spares = new HashMap<>();
    for (long group = 0; group < 900; group++) {
      Optional<Long> spare = placement.spare(group, members(1, 2, 3), node(1), left, 0);
      spares.merge(spare.orElseThrow(), 1, Integer::sum);
    }
    assertThat(spares).hasSize(9);
    assertThat(spares.values()).allSatisfy(count -> assertThat(count).isBetween(60, 140));
  }
}
