package dev.evenkeel.tools.cli.server;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Fields;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;

/// `evenkeel keys safe-to-revoke`: shows what remains to be done in a rotation of the cluster
/// secret.
@Command(
    name = "safe-to-revoke",
    description = "List the credentials that still depend on the old cluster secret.",
    footer = "%nThe exit status is 0 only if a rotation is in progress and none remain.")
final class SafeToRevokeCommand extends ClientCommand {
  SafeToRevokeCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(DynamoClient client)
      throws ClientException, CommandException, InterruptedException {
    Fields response =
        new Fields(
            "ListOldCredentials", client.call(DynamoClient.ADMIN + "ListOldCredentials", Map.of()));
    if (!response.bool("rotating")) {
      throw CommandException.failure(
          "no rotation is in progress; 'evenkeel keys rotate-iam' starts one within seconds");
    }
    List<String> steps = new ArrayList<>();
    for (Fields key : response.list("accessKeys", each -> each)) {
      steps.add("replace access key " + key.text("id") + " of user " + key.text("user"));
    }
    response.texts("peers").forEach(region -> steps.add("pair with " + region + " again"));
    if (!response.text("sessionsUntil").isEmpty()) {
      steps.add("wait until " + response.text("sessionsUntil") + " for role sessions to expire");
    }
    if (steps.isEmpty()) {
      print(
          "nothing depends on the old cluster secret; run 'evenkeel keys revoke-iam --old --yes'");
      return ExitCodes.OK;
    }
    steps.forEach(this::print);
    return ExitCodes.FAILURE;
  }
}
