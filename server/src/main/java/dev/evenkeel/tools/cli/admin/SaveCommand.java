package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import java.util.Map;
import picocli.CommandLine.Command;

/// `evenkeel save`: sets the state to which a test server resets.
@Command(
    name = "save",
    description = "Make a test server's tables, items and triggers the state to which it resets.",
    footer = {"", "The state replaces --init until the server stops. It needs test controls."})
public final class SaveCommand extends ClientCommand {
  public SaveCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(DynamoClient client) throws ClientException, InterruptedException {
    client.call(DynamoClient.ADMIN + "Save", Map.of());
    print("a reset now returns to this state");
    return ExitCodes.OK;
  }
}
