package dev.evenkeel.tools.cli.replica;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Fields;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `evenkeel replicas remove-lost`: removes regions that will not return from this region's global
/// tables.
@Command(
    name = "remove-lost",
    description = "Remove regions that will not return from all global tables.",
    footer = {
      "",
      "Writes that these regions have not sent are lost. Without --yes, nothing is changed. All other regions of a table must be reachable."
    })
final class RemoveLostCommand extends ReplicaCommand {
  @Parameters(arity = "1..*", paramLabel = "REGION", description = "Names of the lost regions.")
  private List<String> lost = new ArrayList<>();

  @Option(names = "--table", paramLabel = "NAME", description = "Change only this table.")
  private @Nullable String table;

  @Option(names = "--yes", description = "Confirm the removal.")
  private boolean isConfirmed;

  RemoveLostCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected @Nullable String table() {
    return table;
  }

  @Override
  protected int run(DynamoClient client)
      throws ClientException, CommandException, InterruptedException {
    List<ReplicaLines> affected =
        ReplicasCommand.tables(ReplicasCommand.describe(client, table)).stream()
            .filter(each -> each.isMember() && !lostOf(each).isEmpty())
            .toList();
    if (affected.isEmpty()) {
      throw CommandException.withExitCode(
          ExitCodes.NOT_FOUND,
          "no table has another replica in "
              + String.join(" or ", lost)
              + "; see 'evenkeel replicas'");
    }
    if (!isConfirmed) {
      affected.forEach(this::preview);
      throw CommandException.usage("this cannot be undone; pass --yes to confirm");
    }
    int status = ExitCodes.OK;
    for (ReplicaLines each : affected) {
      List<String> regions = lostOf(each).stream().map(ReplicaLines.Replica::region).toList();
      try {
        Fields result =
            callTyped(client, "RemoveLostReplicas", "TableName", each.name(), "Regions", regions);
        if (result.bool("incomplete")) {
          print(
              each.name()
                  + ": incomplete: no filled replica remains; the items that this region has"
                  + " received are kept read-only");
          status = ExitCodes.FAILURE;
        } else {
          print(each.name() + ": removed " + String.join(", ", regions));
        }
      } catch (ClientException e) {
        print(each.name() + ": not changed: " + e.reason());
        status = ExitCodes.FAILURE;
      }
    }
    return status;
  }

  private void preview(ReplicaLines each) {
    lostOf(each).forEach(replica -> print(each.name() + ": " + risk(replica)));
    if (each.status().equals("CREATING") && lostOf(each).size() == each.replicas().size()) {
      print(
          each.name()
              + ": warning: the only surviving replica is still being filled;"
              + " items of any age may be lost, and the table may become read-only");
    }
  }

  private List<ReplicaLines.Replica> lostOf(ReplicaLines each) {
    return each.replicas().stream().filter(replica -> lost.contains(replica.region())).toList();
  }

  private static String risk(ReplicaLines.Replica replica) {
    return "writes in "
        + replica.region()
        + " since "
        + ReplicaLines.time(replica, "receivedUpTo", "an unknown time")
        + " may be lost"
        + (replica.problem().isEmpty()
            ? "; the region still responds, so use 'evenkeel replicas remove' instead"
            : "");
  }
}
