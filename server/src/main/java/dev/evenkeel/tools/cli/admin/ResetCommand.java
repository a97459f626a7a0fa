package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import java.util.Map;
import picocli.CommandLine.Command;

/// `evenkeel reset`: returns a test server to its initial state.
@Command(
    name = "reset",
    description = "Delete all data of a test server, and load its --init tables again.",
    footer = {
      "",
      "This also deletes backups, IAM users and roles, and faults. The server must run with --in-memory or --test-controls."
    })
public final class ResetCommand extends ClientCommand {
  public ResetCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(DynamoClient client) throws ClientException, InterruptedException {
    client.call(DynamoClient.ADMIN + "Reset", Map.of());
    print("the server is in its initial state");
    return ExitCodes.OK;
  }
}
