package dev.evenkeel.cluster.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.router.InMemorySystemTable;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests which runs of a peer stop a region after its fork.
class WitnessTest {
  private final InMemorySystemTable items = new InMemorySystemTable();

  private RegionHistory start(long run) {
    RegionHistory history =
        new RegionHistory(items, Catalogue.open(items), "east", new RegionHistory.Run(run, 0), 100);
    history.recordedRun();
    return history;
  }

  @Test
  void delayedRequestWithAbandonedRunsIsNoEvidence() {
    start(1).forgetWitnesses();
    RegionHistory forked = start(10);
    assertThat(forked.isContradictedBy("west", List.of(1L, 2L, 3L))).isFalse();
    assertThat(forked.isWitnessedBy("west", 10)).isTrue();

    RegionHistory other = start(11);
    assertThat(other.isContradictedBy("west", List.of(1L, 2L, 3L))).isFalse();
    assertThat(other.isContradictedBy("west", List.of(1L, 2L))).isFalse();
    assertThat(other.isContradictedBy("west", List.of(1L, 10L, 12L))).isTrue();
  }
}
