package dev.evenkeel.tools.cli.replica;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `evenkeel replicas promote`: continues a global table from this region's outdated replica.
@Command(
    name = "promote",
    description = "Make an outdated replica writable, if no other region is up to date.",
    footer = {
      "",
      "The table continues with this region's items. Other outdated replicas then rejoin it. Without --yes, nothing is changed."
    })
final class PromoteCommand extends ReplicaCommand {
  @Parameters(index = "0", paramLabel = "TABLE", description = "Table name.")
  private String table = "";

  @Option(names = "--yes", description = "Confirm the promotion.")
  private boolean isConfirmed;

  PromoteCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected String table() {
    return table;
  }

  @Override
  protected int run(DynamoClient client)
      throws ClientException, CommandException, InterruptedException {
    List<String> removed =
        callTyped(client, "PromoteReplica", "TableName", table, "DryRun", !isConfirmed)
            .texts("removed");
    for (String region : removed) {
      print(
          table
              + ": the replica in "
              + region
              + (isConfirmed ? " was" : " will be")
              + " removed with its later writes, because it is unreachable or incomplete");
    }
    if (!isConfirmed) {
      throw CommandException.usage("this cannot be undone; pass --yes to confirm");
    }
    print(table + " continues here; run 'evenkeel replicas rejoin' in any other outdated region");
    return ExitCodes.OK;
  }
}
