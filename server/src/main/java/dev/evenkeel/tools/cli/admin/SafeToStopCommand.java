package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Responses;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `evenkeel safe-to-stop`: checks whether a node can be stopped without making data unavailable.
@Command(
    name = "safe-to-stop",
    description = "Check whether a node can be stopped without making any data unavailable.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    footer = {
      "",
      "Exits with status 0 if it is safe. Otherwise it prints the reason and exits with status 1.",
      "The result holds for one node at a time: check again before you stop the next one.",
    })
public final class SafeToStopCommand extends ClientCommand {
  @Parameters(index = "0", paramLabel = "NODE", description = "Node number.")
  private int node;

  public SafeToStopCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(DynamoClient client)
      throws ClientException, CommandException, InterruptedException {
    Map<String, AttributeValue> response =
        client.call(
            DynamoClient.ADMIN + "DescribeSafeToStop", Map.of("Node", AttributeValue.N.of(node)));
    String message = Responses.text(response.get("sentence"));
    if (!Responses.isTrue(response.get("safe"))) {
      throw CommandException.failure(message);
    }
    print(message);
    return ExitCodes.OK;
  }
}
