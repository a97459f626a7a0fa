package dev.evenkeel.tools.cli;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.config.Settings;
import dev.evenkeel.config.SettingsReader;
import dev.evenkeel.tools.cli.server.Banner;
import dev.evenkeel.tools.cli.server.Launcher;
import dev.evenkeel.tools.cli.shell.CommandContext;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `evenkeel rehearse`: the training run for the JVM's ahead-of-time (AOT) cache. Starts a node in
/// a separate directory, sends typical first requests, and exits.
@Command(
    name = "rehearse",
    hidden = true,
    description = "Start a node, send it a few requests and stop (AOT training run).")
final class RehearseCommand implements Callable<Integer> {
  private static final List<List<String>> COMMANDS =
      List.of(
          List.of("create", "typed", "p", "s:N"),
          List.of("tables"),
          List.of("put", "typed", "{\"p\":\"a\",\"s\":1,\"t\":{\"SS\":[\"u\"]}}"),
          List.of("get", "typed", "a", "1"),
          List.of("query", "typed", "p = a and s > 0", "--filter", "t contains 'u'"),
          List.of("scan", "typed"),
          List.of("export", "typed"),
          List.of("sql", "SELECT * FROM typed"),
          List.of("delete", "typed", "a", "1"),
          List.of("drop", "typed", "--yes"));

  private final Launcher launcher;

  @Option(names = "--data-dir", required = true, paramLabel = "PATH")
  private @Nullable Path dataDirectory;

  RehearseCommand(Launcher launcher) {
    this.launcher = launcher;
  }

  /// Runs common CLI commands, so that the AOT cache speeds them up too.
  private void runCliCommands(String endpoint) {
    CommandContext silent =
        new CommandContext(
            Map.of("AWS_ENDPOINT_URL_DYNAMODB", endpoint),
            new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8),
            new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
    for (List<String> command : COMMANDS) {
      int code = RootCommand.run(command.toArray(String[]::new), launcher, silent);
      if (code != ExitCodes.OK) {
        throw new IllegalStateException(command + " exited with status " + code);
      }
    }
  }

  @Override
  public Integer call() throws CommandException, IOException {
    if (dataDirectory == null) {
      throw CommandException.usage("--data-dir is required");
    }
    Settings settings =
        SettingsReader.ofFlags(Map.of("port", "0", "data-dir", dataDirectory.toString())).read();
    try (Launcher.Running node = launcher.start(settings, _ -> {})) {
      String banner = Banner.of(settings, node);
      if (banner.isEmpty()) {
        throw new IllegalStateException("the banner is empty");
      }
      AotTraining.run(node.address());
      runCliCommands(Banner.endpoint(node.address()));
    }
    return ExitCodes.OK;
  }
}
