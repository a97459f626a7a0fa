package dev.evenkeel.chaos;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs scenarios with their own tables on one secure cluster, and then scrubs all their data.
@Tag("chaos")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SecureFeaturesTest {
  private SecureCluster cluster;
  private int functionPort;

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    functionPort = ServerProcess.freePort();
    cluster = new SecureCluster(directory, "east");
    cluster.configure(
        "archive=file:" + directory.resolve("archive"), TriggerScenario.setting(functionPort));
    cluster.start();
  }

  /// The previous scenario may have just restarted a node.
  @BeforeEach
  void awaitHealth() throws Exception {
    cluster.run("status", "--wait");
  }

  @AfterAll
  void scrubAndStop() throws Exception {
    try (SecureCluster used = cluster) {
      used.scrub();
    }
  }

  @Test
  void vectorSearchesAgreeWithBruteForceThroughASplitALostNodeAndARestore() throws Exception {
    new VectorScenario().run(cluster);
  }

  @Test
  void aTriggerDeliversEveryChangeInOrderWhileNodesAreKilled(@TempDir Path directory)
      throws Exception {
    try (TriggerScenario scenario = new TriggerScenario(directory)) {
      scenario.run(cluster, functionPort);
    }
  }

  @ParameterizedTest(name = "through a proxy: {0}")
  @ValueSource(booleans = {false, true})
  void aTableMovesToTheClusterAndBack(boolean isProxied, @TempDir Path directory) throws Exception {
    try (MigrationScenario scenario = new MigrationScenario(directory, isProxied)) {
      scenario.run(cluster);
    }
  }
}
