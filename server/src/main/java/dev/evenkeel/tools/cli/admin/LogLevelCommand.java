package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.config.MonitoringSettings;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Fields;
import dev.evenkeel.tools.cluster.ClusterClient;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `evenkeel log-level`: shows or changes the log level of the running processes.
@Command(
    name = "log-level",
    description = "Show or change the log level of the running nodes and routers.",
    footer = {
      "",
      "A change lasts until the process restarts.",
      "Exits with status 1 unless every process responded."
    })
public final class LogLevelCommand extends ClientCommand {
  @Parameters(
      arity = "0..1",
      paramLabel = "LEVEL",
      description = "The new level: error, warn, info or debug.")
  private @Nullable String level;

  @Option(names = "--node", paramLabel = "NUMBER", description = "Change only this node or router.")
  private @Nullable Integer node;

  private record Result(String process, String level, String error) {}

  public LogLevelCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(DynamoClient client)
      throws ClientException, CommandException, InterruptedException {
    List<Result> results =
        request(ClusterClient.of(client))
            .list(
                "processes",
                each ->
                    new Result(
                        each.text("role") + " " + each.number("node"),
                        each.text("level"),
                        each.text("error")));
    for (Result result : results) {
      print(
          result.process
              + ": "
              + (result.error.isEmpty() ? result.level : "failed: " + result.error));
    }
    return results.stream().allMatch(each -> each.error.isEmpty())
        ? ExitCodes.OK
        : ExitCodes.FAILURE;
  }

  private Fields request(ClusterClient cluster)
      throws ClientException, CommandException, InterruptedException {
    if (level == null) {
      if (node != null) {
        throw CommandException.usage("--node needs a level: error, warn, info or debug");
      }
      return cluster.read("ListLogLevels");
    }
    String label = MonitoringSettings.LOG_LEVEL.parse("LEVEL", level).label();
    return node == null
        ? cluster.read("SetLogLevel", "Level", label)
        : cluster.read("SetLogLevel", "Level", label, "Node", node);
  }
}
