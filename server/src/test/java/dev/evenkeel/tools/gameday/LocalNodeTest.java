package dev.evenkeel.tools.gameday;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.tools.cluster.Member;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests a local node with a script in place of the server.
class LocalNodeTest {
  @Test
  void aRecoveryThatHangsTimesOut(@TempDir Path directory) throws IOException {
    LocalNode node =
        new LocalNode(
            new Member(1, "a", "127.0.0.1", "http://127.0.0.1:1"),
            new LocalNode.Launch(List.of("sh", "-c", "exec sleep 600"), List.of(), ""),
            directory,
            null);

    assertThatThrownBy(() -> node.recover("", Duration.ofMillis(10)))
        .isInstanceOf(Site.RecoveryException.class)
        .hasMessageContaining("did not finish");
  }
}
