package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Responses;
import java.util.Map;
import picocli.CommandLine.Command;

/// `evenkeel reset`: returns a test server to its initial state.
@Command(
    name = "reset",
    description = "Delete all data of a test server, and load its --init or saved tables again.",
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
    printWarnings(client.call(DynamoClient.ADMIN + "Reset", Map.of()), context());
    print("the server is in its initial state");
    return ExitCodes.OK;
  }

  /// Prints the warnings that a response of the test controls carries.
  static void printWarnings(Map<String, AttributeValue> response, CommandContext context) {
    Responses.elements(response.get("warnings"))
        .forEach(each -> context.err().println("warning: " + Responses.text(each)));
  }
}
