package dev.evenkeel.tools.gameday;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.tools.cluster.Member;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FaultTest {
  private static final List<Member> NODES =
      IntStream.rangeClosed(1, 6)
          .mapToObj(node -> new Member(node, "zone-" + node % 3, "host", "url"))
          .toList();

  private final Random random = new Random(1);

  private List<Fault> draw(Fault.Kind kind, boolean mayLoseQuorum) {
    return Stream.generate(() -> Fault.draw(kind, NODES, mayLoseQuorum, random))
        .limit(100)
        .toList();
  }

  @ParameterizedTest
  @EnumSource(
      names = {"CUT_LINK", "LOSE_QUORUM"},
      mode = EnumSource.Mode.EXCLUDE)
  void aFaultInARealClusterAffectsAtMostOneZone(Fault.Kind kind) {
    assertThat(draw(kind, false))
        .allMatch(fault -> fault.nodes().stream().map(Member::zone).distinct().count() <= 1);
  }

  @Test
  void aLocalPowerFailureHitsOneTwoOrAllNodes() {
    assertThat(draw(Fault.Kind.POWER_OFF, true))
        .extracting(fault -> fault.nodes().size())
        .containsOnly(1, 2, 6);
  }
}
