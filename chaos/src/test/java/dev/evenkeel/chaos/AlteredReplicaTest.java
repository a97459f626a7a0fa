package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that a chaos test fails if one replica is wrong, although no client reads the wrong item
/// and scrub repairs it.
@Tag("slow")
@Tag("mutants")
class AlteredReplicaTest {
  private static final String FINDING = "of table chaos had a wrong replica on node 2";

  @Test
  void aRunWithAnAlteredReplicaFails(@TempDir Path directory) throws Exception {
    RegionProcesses region = new RegionProcesses(directory);
    assertThatThrownBy(() ->
            RegionRun.of(
                AlteredReplicaTest.class,
                region,
                seed -> CheckedLoad.registers(seed, Duration.ofMillis(100)),
                AlteredReplicaTest::alterReplica))
        .isInstanceOf(AssertionError.class)
        .cause()
        .hasMessageContainingAll("the findings of the final scrub", FINDING)
        // Tests without a final scrub rely on this check of the logs.
        .satisfies(failure -> assertThat(failure.getSuppressed()[0]).hasMessageContaining(FINDING));
  }

  private static void alterReplica(RegionFaults faults) throws Exception {
    RegionProcesses region = faults.region();
    try (Connection connection = region.connect(0)) {
      assertThat(Table.put(connection, "victim", "item", "unaltered").isSuccess()).isTrue();
    }
    // Equal replicas have all applied the write.
    Scrubs.awaitClean(() -> region.connect(0));
    region.stopGracefully(1);
    Scrubs.alter(region.directory(1).resolve("store"));
    region.restart(1);
  }
}
