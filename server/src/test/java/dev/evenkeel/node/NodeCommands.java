package dev.evenkeel.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.config.Settings;
import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.tools.cli.RootCommand;
import dev.evenkeel.tools.cli.server.Launcher;
import dev.evenkeel.tools.cli.shell.CommandContext;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/// Base class for tests that run CLI commands against a dedicated in-memory node.
abstract class NodeCommands {
  private static Launcher.Running node;

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  final Map<String, String> variables =
      new HashMap<>(Map.of("AWS_ENDPOINT_URL_DYNAMODB", endpoint()));

  /// The standard input of the next command.
  String in = "";

  /// Whether commands treat their output as a terminal.
  boolean isTerminal;

  /// Whether commands treat standard error as a terminal, and so ask questions.
  boolean isInteractive;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    Settings settings = SettingsFixture.of(directory, "in-memory=true");
    node = new NodeLauncher().start(settings, _ -> {});
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  static String endpoint() {
    return "http://127.0.0.1:" + node.address().getPort();
  }

  /// Runs a command and returns its exit status. In JSON arguments, single quotes stand for double
  /// quotes.
  final int run(String... command) {
    out.reset();
    err.reset();
    for (int at = 0; at < command.length; at++) {
      command[at] = command[at].startsWith("{") ? command[at].replace('\'', '"') : command[at];
    }
    CommandContext context =
        new CommandContext(
            variables,
            new ByteArrayInputStream(in.getBytes(UTF_8)),
            new PrintStream(out, true, UTF_8),
            new PrintStream(err, true, UTF_8),
            isTerminal,
            isInteractive);
    return RootCommand.run(command, new NodeLauncher(), context);
  }

  /// Returns the standard output of the last command.
  final String output() {
    return out.toString(UTF_8);
  }

  /// Returns the standard error of the last command.
  final String errors() {
    return err.toString(UTF_8);
  }

  /// Runs a command, asserts that it succeeds and returns its output.
  final String succeed(String... command) {
    assertThat(run(command)).as(err.toString(UTF_8)).isZero();
    assertThat(err.size()).isZero();
    return out.toString(UTF_8).replace('"', '\'');
  }

  final void assertRejected(int code, String message, String... command) {
    assertThat(run(command)).isEqualTo(code);
    assertThat(err.toString(UTF_8)).isEqualTo("evenkeel: " + message + "\n");
    assertThat(out.size()).isZero();
  }
}
