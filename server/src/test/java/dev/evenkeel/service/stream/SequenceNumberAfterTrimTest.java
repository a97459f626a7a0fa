package dev.evenkeel.service.stream;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.ChangePosition;
import org.junit.jupiter.api.Test;

/// Tests the first sequence number of a shard whose old records have been deleted.
class SequenceNumberAfterTrimTest {

  @Test
  void followsARecordOrAWholeSlot() {
    assertThat(SequenceNumber.local(new ChangePosition(7, 2).next()).text())
        .endsWith("70000000003");
    assertThat(SequenceNumber.local(ChangePosition.endOf(7).next()).text()).endsWith("80000000000");
  }
}
