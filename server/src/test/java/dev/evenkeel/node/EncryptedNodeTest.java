package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.config.Settings;
import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.engine.rpc.Certificates;
import dev.evenkeel.platform.runtime.NetworkOptions.TlsFiles;
import dev.evenkeel.tools.cli.server.Launcher;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests CLI commands against a node that serves clients over TLS.
@Tag("extended")
class EncryptedNodeTest {
  @TempDir private Path directory;
  private final Shell shell = new Shell();
  private TlsFiles files;
  private Launcher.Running node;
  private String endpoint;

  @BeforeEach
  void start() throws Exception {
    files = Certificates.in(directory).issue("localhost");
    Settings settings =
        SettingsFixture.of(
            directory.resolve("data"),
            "in-memory=true",
            "cert=" + files.certificate(),
            "key=" + files.key());
    node = new NodeLauncher().start(settings, _ -> {});
    endpoint = "https://" + node.certifiedHost() + ":" + node.address().getPort();
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void commandsTrustConfiguredCa() {
    shell.variables.put("AWS_CA_BUNDLE", files.authority().toString());
    assertThat(shell.run("create", "places", "country", "--endpoint", endpoint)).isZero();
    assertThat(shell.run("tables", "--endpoint", endpoint)).isZero();
    assertThat(shell.out()).contains("places");
    assertThat(shell.run("status", "--endpoint", endpoint)).isZero();
  }

  @Test
  void rejectsUntrustedCertificateWithHint() {
    for (String command : new String[] {"tables", "status"}) {
      assertThat(shell.run(command, "--endpoint", endpoint)).isNotZero();
      assertThat(shell.err()).contains("set AWS_CA_BUNDLE to the CA's PEM file");
    }
  }

  @Test
  void healthTrustsConfiguredCertificate() throws Exception {
    shell.variables.put("EVENKEEL_PORT", Integer.toString(node.address().getPort()));
    shell.variables.put("EVENKEEL_CERT", files.certificate().toString());
    shell.variables.put("EVENKEEL_KEY", files.key().toString());
    assertThat(shell.run("health")).as(shell.err()).isZero();
    TlsFiles another = Certificates.in(directory.resolve("another")).issue("localhost");
    shell.variables.put("EVENKEEL_CERT", another.certificate().toString());
    assertThat(shell.run("health")).isEqualTo(1);
  }
}
