package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.config.SettingValue;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Fields;
import dev.evenkeel.tools.cluster.ClusterClient;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `evenkeel safe-to-stop`: checks whether a node can be stopped without making data unavailable.
@Command(
    name = "safe-to-stop",
    description = "Check whether all data stays available if a node stops.",
    footer = {
      "",
      "Exits with status 0 if it is safe. Otherwise it prints the reason and exits with status 1.",
      "Pass --reserve if you are about to stop the node. Otherwise, two nodes can both be reported as safe.",
    })
public final class SafeToStopCommand extends ClientCommand {
  @Parameters(index = "0", paramLabel = "NODE", description = "Node number.")
  private int node;

  @Option(
      names = "--reserve",
      paramLabel = "DURATION",
      description =
          "Let no other node stop until this one has restarted, for at most this long, such as 5m; 0 ends the permission.")
  private @Nullable String reserve;

  public SafeToStopCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(DynamoClient client)
      throws ClientException, CommandException, InterruptedException {
    long seconds =
        reserve == null ? 0 : new SettingValue("--reserve", reserve).duration().toSeconds();
    if (seconds > Duration.ofDays(1).toSeconds()) {
      throw CommandException.usage("--reserve: must be at most 1d");
    }
    ClusterClient cluster = ClusterClient.of(client);
    Fields response =
        reserve == null
            ? cluster.read("DescribeSafeToStop", "Node", node)
            : cluster.read("ReserveStop", "Node", node, "Seconds", seconds);
    boolean cancels = reserve != null && seconds == 0;
    String message = response.text("message");
    if (!cancels && !response.bool("safe")) {
      throw CommandException.failure(message);
    }
    print(message);
    return ExitCodes.OK;
  }
}
