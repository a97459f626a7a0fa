package dev.evenkeel.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.tools.cli.RootCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.HashMap;
import java.util.Map;

/// Runs CLI commands in-process and captures the output of the last one.
final class Shell {
  final Map<String, String> variables = new HashMap<>();

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  int run(String... command) {
    out.reset();
    err.reset();
    CommandContext context =
        new CommandContext(
            variables, new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8));
    return RootCommand.run(command, new NodeLauncher(), context);
  }

  String out() {
    return out.toString(UTF_8);
  }

  String err() {
    return err.toString(UTF_8);
  }
}
