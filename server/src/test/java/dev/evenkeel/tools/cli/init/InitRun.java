package dev.evenkeel.tools.cli.init;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.node.NodeLauncher;
import dev.evenkeel.tools.cli.RootCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/// The result of a CLI command that ran in this process.
///
/// @param output standard output and standard error
record InitRun(int status, String output) {
  /// Runs `evenkeel init` with space-separated arguments. A new cluster gets `--no-archive` unless
  /// they mention the archive.
  static InitRun init(Path root, String arguments) {
    boolean isComplete =
        arguments.matches("(add|replace-ca|load-balancer)\\b.*|.*(renew|-archive)( .*)?");
    Stream<String> words =
        Stream.of(
            ("init " + arguments + (isComplete ? "" : " --no-archive")).strip().split(" ", -1));
    return evenkeel(
        Map.of(), Stream.concat(words, Stream.of("--dir", root.toString())).toArray(String[]::new));
  }

  static InitRun evenkeel(Map<String, String> variables, String... arguments) {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PrintStream stream = new PrintStream(output, true, UTF_8);
    int status =
        RootCommand.run(
            arguments, new NodeLauncher(), new CommandContext(variables, stream, stream));
    return new InitRun(status, output.toString(UTF_8));
  }

  String orFail() {
    assertThat(status).as(output).isZero();
    return output;
  }

  void assertFailed(int expected, String message) {
    assertThat(output).contains(message).hasLineCount(1);
    assertThat(status).isEqualTo(expected);
  }
}
