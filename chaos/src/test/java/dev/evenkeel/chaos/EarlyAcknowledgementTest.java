package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that the load and the power cuts of [RegionTest] expose a build that acknowledges a write
/// before its sync.
@Tag("slow")
@Tag("mutants")
class EarlyAcknowledgementTest {
  /// A cut loses an acknowledged write only if no node has synced it, so one cut is not enough.
  private static final int CUTS = 6;

  /// How the checkers of the registers, the stream and the bank report a lost write.
  private static final String LOST_WRITE =
      "a write was lost|acknowledged operations allow only|but its writes were|was acknowledged"
          + "|acknowledged transfers leave";

  @Test
  void thePowerCutsLoseAnAcknowledgedWrite(@TempDir Path directory) throws Exception {
    Executable build = BadBuild.ACKNOWLEDGES_BEFORE_SYNC.compile(directory);
    RegionTest test = new RegionTest();
    // An application's retries do not outlast the loss of a quorum.
    test.application.stop();
    assertThatThrownBy(() -> test.run(directory, build, EarlyAcknowledgementTest::cutPower))
        .satisfies(failure -> failure.printStackTrace(System.out))
        .message()
        .containsPattern(LOST_WRITE);
  }

  private static void cutPower(RegionFaults faults) throws Exception {
    for (int cut = 0; cut < CUTS; cut++) {
      faults.cutPower(RegionTest.ALL);
    }
  }
}
