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
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `evenkeel rehearse`: the training runs for the JVM's ahead-of-time (AOT) caches. One starts
/// servers and sends them typical first requests. The other runs short client commands.
@Command(name = "rehearse", hidden = true, description = "Make an AOT training run.")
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
          List.of("update", "typed", "a", "1", "--set", "u=1"),
          List.of("delete", "typed", "a", "1"),
          List.of("truncate", "typed", "--yes"),
          List.of("jobs"),
          List.of("--help"),
          List.of("fault", "error", "--count", "1"),
          List.of("fault", "clear"),
          List.of("status"),
          List.of("health"),
          List.of("drop", "typed", "--yes"),
          List.of("reset"));

  private static final String TABLE =
      """
      {"TableName":"initial","BillingMode":"PAY_PER_REQUEST",
       "AttributeDefinitions":[{"AttributeName":"p","AttributeType":"S"},
                               {"AttributeName":"v","AttributeType":"N"}],
       "KeySchema":[{"AttributeName":"p","KeyType":"HASH"}],
       "StreamSpecification":{"StreamEnabled":true,"StreamViewType":"NEW_IMAGE"},
       "GlobalSecondaryIndexes":[{"IndexName":"values","Projection":{"ProjectionType":"ALL"},
                                  "KeySchema":[{"AttributeName":"v","KeyType":"HASH"}]}]}
      """;

  private final Launcher launcher;

  @Option(names = "--data-dir", paramLabel = "PATH")
  private @Nullable Path directory;

  @Option(names = "--endpoint", paramLabel = "URL")
  private @Nullable String endpoint;

  RehearseCommand(Launcher launcher) {
    this.launcher = launcher;
  }

  @Override
  public Integer call() throws CommandException, IOException {
    if (endpoint != null) {
      runClientCommands(endpoint);
    } else if (directory != null) {
      runOnDisk(directory.resolve("data"));
      runInMemory(directory);
    } else {
      throw CommandException.usage("--data-dir or --endpoint is required");
    }
    return ExitCodes.OK;
  }

  private void runOnDisk(Path data) throws CommandException, IOException {
    try (Launcher.Running node = start(Map.of("port", "0", "data-dir", data.toString()))) {
      AotTraining.run(node.address());
    }
  }

  private void runInMemory(Path scratch) throws CommandException, IOException {
    Path init = Files.createDirectories(scratch.resolve("init"));
    Files.writeString(init.resolve("initial.json"), TABLE);
    Files.writeString(init.resolve("initial.csv"), "p,v\na,1\n");
    Files.writeString(init.resolve("initial.jsonl"), "{\"p\":\"b\",\"v\":2}\n");
    Map<String, String> flags =
        Map.of(
            "port",
            "0",
            "in-memory",
            "true",
            "data-dir",
            scratch.resolve("unused").toString(),
            "init",
            init.toString());
    try (Launcher.Running node = start(flags)) {
      AotTraining.run(node.address());
      runClientCommands(Banner.endpoint(node.address()));
    }
  }

  private Launcher.Running start(Map<String, String> flags) throws CommandException {
    run(List.of("start", "--help"), Map.of());
    Settings settings = SettingsReader.readFlags(flags);
    Launcher.Running node = launcher.start(settings, _ -> {});
    if (Banner.of(settings, node).isEmpty()) {
      throw new IllegalStateException("the banner is empty");
    }
    return node;
  }

  private void runClientCommands(String url) {
    COMMANDS.forEach(command -> run(command, Map.of("AWS_ENDPOINT_URL_DYNAMODB", url)));
  }

  private void run(List<String> command, Map<String, String> variables) {
    PrintStream silent =
        new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
    CommandContext context = new CommandContext(variables, silent, System.err);
    int code = RootCommand.run(command.toArray(String[]::new), launcher, context);
    // The status of a server that has just started may not be healthy yet.
    if (code != ExitCodes.OK && !List.of("status", "health").contains(command.getFirst())) {
      throw new IllegalStateException(command + " exited with status " + code);
    }
  }
}
