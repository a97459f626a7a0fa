package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.Settings;
import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.frontend.auth.AccessKeys;
import dev.evenkeel.platform.telemetry.CapturedWarnings;
import dev.evenkeel.tools.cli.server.Launcher;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests how a server on a non-loopback address starts without `evenkeel keys add`.
class FirstAccessTest {
  private static final String SECRET = "0123456789abcdef";

  @TempDir private Path directory;

  @Test
  void anonymousServerWarnsAndAcceptsAnyCredentials() throws Exception {
    try (CapturedWarnings warnings = CapturedWarnings.ofPackage(Node.class);
        Launcher.Running node = start("allow-anonymous=true")) {
      assertThat(accepts(node, "any", "any")).isTrue();
      assertThat(warnings.messages()).anyMatch(it -> it.startsWith("allow-anonymous is set"));
    }
  }

  @Test
  void anonymousServerRequiresSignaturesOnceItHasAKey() throws Exception {
    new NodeLauncher().accessKeys(settings()).add("first", SECRET);
    try (Launcher.Running node = start("allow-anonymous=true")) {
      assertThat(accepts(node, "any", "any")).isFalse();
      assertThat(accepts(node, "first", SECRET)).isTrue();
    }
  }

  @Test
  void initialKeyIsTheOnlyAcceptedKey() throws Exception {
    try (Launcher.Running node = start("initial-key-id=first", "initial-key-secret=" + SECRET)) {
      assertThat(accepts(node, "first", SECRET)).isTrue();
      assertThat(accepts(node, "first", SECRET + "0")).isFalse();
    }
  }

  @Test
  void malformedInitialKeyIsRejected() {
    assertThatThrownBy(() -> start("initial-key-id=first", "initial-key-secret=short"))
        .hasMessageStartingWith("invalid initial access key: a secret must be");
  }

  @Test
  void removedInitialKeyDoesNotReturn() throws Exception {
    AccessKeys keys = new NodeLauncher().accessKeys(settings());
    assertThat(keys.addInitial("first", SECRET)).isTrue();
    keys.remove("first");
    assertThat(keys.addInitial("first", SECRET)).isFalse();

    AccessKeys later = new NodeLauncher().accessKeys(SettingsFixture.of(directory.resolve("new")));
    assertThat(later.addInitial("first", SECRET)).isTrue();
    keys.merge(later.merge(""));
    assertThat(keys.list()).isEmpty();
  }

  private Launcher.Running start(String... more) throws CommandException {
    return new NodeLauncher().start(settings(more), _ -> {});
  }

  private Settings settings(String... more) {
    return SettingsFixture.of(
        directory.resolve("data"),
        Stream.concat(
                Stream.of("bind=0.0.0.0", "allow-plaintext=clients", "in-memory=true"),
                Stream.of(more))
            .toArray(String[]::new));
  }

  private static boolean accepts(Launcher.Running node, String id, String secret) {
    Shell shell = new Shell();
    shell.variables.put("AWS_ACCESS_KEY_ID", id);
    shell.variables.put("AWS_SECRET_ACCESS_KEY", secret);
    return shell.run("tables", "--endpoint", "http://127.0.0.1:" + node.address().getPort()) == 0;
  }
}
