package dev.evenkeel.tools.cli.replica;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.ProgressLine;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `evenkeel replicas rejoin`: replaces this region's outdated replica with a new one.
@Command(
    name = "rejoin",
    description =
        "Save the unsent writes of an outdated replica, and fill it again from its peers.",
    footer = {
      "",
      "Run it in a region that was recovered or put back. Without --yes, it only saves the writes. You can interrupt and repeat it."
    })
final class RejoinCommand extends ReplicaCommand {
  @Parameters(index = "0", paramLabel = "TABLE", description = "Table name.")
  private String table = "";

  @Option(
      names = "--output",
      required = true,
      paramLabel = "DIR",
      description = "Directory for the unsent writes.")
  private Path output = Path.of("");

  @Option(names = "--yes", description = "Delete the outdated replica.")
  private boolean isConfirmed;

  RejoinCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected String table() {
    return table;
  }

  @Override
  protected int run(DynamoClient client)
      throws ClientException, CommandException, InterruptedException {
    UnsentWrites.Saved saved;
    try {
      saved = new UnsentWrites(client, table).save(output);
    } catch (IOException e) {
      throw CommandException.failure("cannot save the unsent writes in " + output + ": " + e);
    }
    saved.lines().forEach(this::print);
    if (!isConfirmed) {
      throw CommandException.usage(
          "this deletes the replica here, which serves no requests until it is filled again. It keeps"
              + " its tags, policy, deletion protection and point-in-time recovery, but gets a new"
              + " stream without triggers or destinations; pass --yes to confirm");
    }
    call(client, "RejoinReplica", "TableName", table, "Code", saved.code());
    try {
      ReplicasCommand.TIMING.await(() -> poll(client));
    } finally {
      ProgressLine.show(context(), "");
    }
    print(table + " has rejoined its global table");
    return ExitCodes.OK;
  }

  private Optional<ReplicaLines> poll(DynamoClient client)
      throws ClientException, InterruptedException {
    Optional<ReplicaLines> state =
        ReplicasCommand.tables(ReplicasCommand.describe(client, null)).stream()
            .filter(each -> each.name().equals(table) && each.isMember())
            .findFirst();
    ProgressLine.show(
        context(),
        state
            .flatMap(each -> each.obstacles().stream().findFirst())
            .orElse("filling the new replica"));
    return state.filter(each -> !each.status().equals("CREATING"));
  }
}
