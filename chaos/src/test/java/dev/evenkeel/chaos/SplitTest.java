package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs three nodes in separate network namespaces and drops the leader's packets in one direction,
/// to or from one or both followers. Skipped if this process is not allowed to create namespaces.
@Tag("chaos")
@Tag("timed")
class SplitTest {
  /// Covers a lease, an election and the time to detect that messages are being lost.
  private static final Duration RESUME_TIMEOUT = Duration.ofSeconds(6);

  /// How long the cut lasts. Longer than [#RESUME_TIMEOUT], so that a failure to resume is
  /// detected.
  private static final Duration CUT_DURATION = Duration.ofSeconds(8);

  @TempDir private Path directory;

  @Test
  void writesResumeWhenTheLeaderIsCutOffInOneDirection() throws Exception {
    try (SplitNetwork network = SplitNetwork.open(RegionProcesses.NODES)) {
      RegionRun.of(
          SplitTest.class,
          new RegionProcesses(directory, RegionSetup.plain().in(network.networks())),
          CheckedLoad::registers,
          faults -> {
            for (int others = 1; others < RegionProcesses.NODES; others++) {
              cut(faults, network, others, true);
              cut(faults, network, others, false);
            }
          });
    }
  }

  /// @param others the number of other nodes to cut off from the leader
  private static void cut(RegionFaults faults, SplitNetwork network, int others, boolean outgoing)
      throws Exception {
    faults.awaitFullyReplicated();
    int leader = faults.region().leader();
    faults.counts().gapMillis();
    for (int i = 1; i <= others; i++) {
      int other = (leader + i) % RegionProcesses.NODES;
      network.cut(outgoing ? leader : other, outgoing ? other : leader);
    }
    Await.sleep(CUT_DURATION);
    long gap = faults.counts().gapMillis();
    int receiver = outgoing ? (leader + 1) % RegionProcesses.NODES : leader;
    assertThat(faults.region().unreachable(receiver))
        .as("nodes to which node %s has no direct connection", receiver + 1)
        .isNotEmpty();
    network.heal();
    long healedAt = System.nanoTime();
    faults.awaitFullyReplicated();
    faults
        .counts()
        .report(
            "the leader's %s packets lost, of %d others: %d ms without writes, whole %d ms after",
            outgoing ? "outgoing" : "incoming",
            others,
            gap,
            (System.nanoTime() - healedAt) / 1_000_000);
    assertThat(gap).as("milliseconds without writes").isLessThan(RESUME_TIMEOUT.toMillis());
  }
}
