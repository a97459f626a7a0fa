package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.platform.runtime.ExternalCommand;
import dev.evenkeel.tools.client.ClientException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Makes the log of a running node fail, with a file size limit below its write position.
@Tag("chaos")
class FailedLogTest {
  private static final int LIMIT_BYTES = 200_000;

  @TempDir private Path directory;

  @Test
  void nodeExitsWithTheErrorAndKeepsItsItems() throws Exception {
    ExternalCommand.assumeInstalled("prlimit");
    try (SecureCluster cluster = new SecureCluster(directory, "east", 1)) {
      Process node = cluster.launch(0);
      cluster.launch(1);
      cluster.awaitReady();
      cluster.run("create", "things", "p:N");
      // Overwrites take the log past the limit, but not the store.
      String put =
          "'TableName':'things','Item':{'p':{'N':'1'},'v':{'S':'%s'}}"
              .formatted("x".repeat(LIMIT_BYTES / 10));
      for (int i = 0; i < 10; i++) {
        cluster.call(0, "PutItem", put);
      }

      ExternalCommand.run(directory, "prlimit --pid " + node.pid() + " --fsize=" + LIMIT_BYTES)
          .orFail();

      assertThatThrownBy(() -> cluster.call(0, "PutItem", put)).isInstanceOf(ClientException.class);
      assertThat(node.onExit()).succeedsWithin(Duration.ofMinutes(2));
      assertThat(node.exitValue()).isNotZero();
      assertThat(cluster.output(0))
          .contains("cannot write the log", "File too large; restart the node");
      cluster.launch(0);
      cluster.awaitReady();
      assertThat(cluster.count("things")).isEqualTo(1);
    }
  }
}
