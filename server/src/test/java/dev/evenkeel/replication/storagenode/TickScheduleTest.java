package dev.evenkeel.replication.storagenode;

import static dev.evenkeel.replication.storagenode.TickSchedule.REPLICAS_MAX;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.catalogue.SystemPartition;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class TickScheduleTest {
  private static final long TURN = 1_000;

  private final TickSchedule schedule = new TickSchedule(Duration.ofNanos(TURN));

  private static List<Long> groups(long from, long count) {
    return LongStream.range(from, from + count).boxed().toList();
  }

  @Test
  void finishedElectionsMakeRoomForOthers() {
    assertThat(schedule.next(groups(10, 3 * REPLICAS_MAX), List.of(), 0))
        .containsExactlyElementsOf(groups(10, REPLICAS_MAX));

    assertThat(schedule.next(groups(15, REPLICAS_MAX - 5), List.of(), 1))
        .containsExactlyElementsOf(groups(15, REPLICAS_MAX));
    assertThat(schedule.isEmpty()).isFalse();
  }

  @Test
  void groupsWithoutAQuorumTakeTurns() {
    Set<Long> first = schedule.next(groups(10, 2 * REPLICAS_MAX), List.of(), 0);
    assertThat(schedule.next(first, List.of(), TURN - 1)).isEqualTo(first);

    Set<Long> second = schedule.next(first, List.of(), TURN);

    assertThat(second).hasSize(REPLICAS_MAX).doesNotContainAnyElementsOf(first);
    assertThat(schedule.next(second, List.of(), 2 * TURN)).isEqualTo(first);
  }

  @Test
  void systemPartitionGetsTheNextFreeTurn() {
    schedule.next(groups(10, 3 * REPLICAS_MAX), List.of(), 0);

    assertThat(schedule.next(List.of(SystemPartition.ID), List.of(), 1))
        .contains(SystemPartition.ID);
  }

  @Test
  void busyReplicasAreTickedInRotationBesideElections() {
    Set<Long> first = schedule.next(groups(10_000, REPLICAS_MAX), groups(10, REPLICAS_MAX + 1), 0);
    assertThat(first).hasSize(2 * REPLICAS_MAX).doesNotContain(10L + REPLICAS_MAX);

    assertThat(schedule.next(List.of(), List.of(), 1)).containsExactly(10L + REPLICAS_MAX);
    assertThat(schedule.isEmpty()).isTrue();
  }
}
