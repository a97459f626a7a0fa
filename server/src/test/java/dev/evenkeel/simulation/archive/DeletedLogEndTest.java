package dev.evenkeel.simulation.archive;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.control.Administration;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.fault.ObservedObjects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A table with point-in-time recovery is deleted while the archiving of its log is stalled.
@ExtendWith(Silence.class)
@Tag("extended")
class DeletedLogEndTest {
  private final ObservedObjects archive = new ObservedObjects();
  private final Calls calls = Calls.start(1, 3, 1, region -> region.archiveAll(archive));

  @BeforeEach
  void stallArchiving() {
    calls.create("tab");
    calls.recovery("tab", true);
    calls.sleep(10 * SECOND);
    // The final backup is stored elsewhere, so it does not delay the deletion.
    archive.rejected = "regions/";
    calls.ok("PutItem", "{\"TableName\":\"tab\",\"Item\":{\"p\":{\"S\":\"last\"}}}");
    calls.sleep(2 * SECOND);
  }

  @Test
  void deletionWaitsForTheLastWrites() {
    long time = calls.seconds();
    calls.sleep(SECOND);
    calls.simulator.after(15 * SECOND, "archive", () -> archive.rejected = null);
    calls.delete("tab");

    calls.restore("tab", "copy", time);

    assertThat(calls.items("copy")).contains("last");
  }

  @Test
  void twoLeadersThatBothWriteTheEndLeaveNoGap() {
    archive.rejected = null;
    calls.sleep(10 * SECOND);
    String partition = Calls.member(calls.ok("ListPartitions", Calls.named("tab")), "partition");
    archive.delay(calls.simulator, "archive.*|log-archiver", SECOND / 2);
    calls.ok("DeleteTable", Calls.named("tab"));
    for (int i = 0; i < 12; i++) {
      calls.once("TransferPartition", "{'Partition':'%s','To':%d}".formatted(partition, 1 + i % 3));
      calls.sleep(SECOND);
    }
    archive.onRequest = () -> {};
    calls.delete("tab");

    new Administration(calls, calls.simulator.stream("admin"))
        .request("VerifyArchive", "auditsUpTo");
    assertThat(calls.ok("DescribeArchive", "{}").body()).contains("\"findings\":[]");
  }

  @Test
  void deletionDoesNotWaitForever() {
    long start = calls.seconds();

    calls.delete("tab");

    // The wait of 30 seconds passes on one node's clock, which may run 5% fast.
    assertThat(calls.seconds() - start).isBetween(28L, 60L);
  }
}
