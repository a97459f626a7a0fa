package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.config.Settings;
import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.tools.cli.server.Launcher;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Verifies that CLI commands sign their requests with the configured access key.
class SignedCommandsTest {
  private final Shell shell = new Shell();

  @Test
  void serverAcceptsOnlyCorrectlySignedRequests(@TempDir Path directory) throws Exception {
    Settings settings = SettingsFixture.of(directory, "region=eu-1", "zones=1");
    new NodeLauncher().start(settings, _ -> {}).close();
    assertThat(shell.run("keys", "add", "--data-dir", directory.toString())).isZero();
    shell
        .out()
        .lines()
        .map(line -> line.split("=", 2))
        .forEach(pair -> shell.variables.put(pair[0], pair[1]));
    try (Launcher.Running node = new NodeLauncher().start(settings, _ -> {})) {
      shell.variables.put("AWS_ENDPOINT_URL", "http://127.0.0.1:" + node.address().getPort());
      shell.variables.put("AWS_REGION", "eu-1");
      assertThat(shell.run("create", "places", "city")).as(shell.err()).isZero();
      assertThat(shell.run("put", "places", "{\"city\":\"Évora\"}")).isZero();
      assertThat(shell.run("get", "places", "Évora")).isZero();
      assertThat(shell.run("partitions", "places")).as(shell.err()).isZero();
      assertThat(shell.run("tables", "--region", "eu-2")).isEqualTo(1);
      assertThat(shell.err())
          .isEqualTo(
              "evenkeel: Credential should be scoped to a valid region, not 'eu-2'. Pass the server's"
                  + " region with --region.\n");
      shell.variables.put("AWS_SECRET_ACCESS_KEY", "other");
      assertThat(shell.run("tables")).isEqualTo(1);
      assertThat(shell.err()).contains("signature").hasLineCount(1);
    }
  }
}
