package dev.evenkeel.tools.cli.replica;

import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `evenkeel isolate`: simulates the outage of one region of a process.
@Command(
    name = "isolate",
    description =
        "Cut a region of 'start --regions' off from its clients and from the other regions.",
    footer = {"", "The region's clients get HTTP status 503. It keeps its data."})
public final class IsolateCommand extends ReplicaCommand {
  @Parameters(index = "0", paramLabel = "REGION", description = "Name of the region.")
  private String isolated = "";

  @Option(names = "--end", description = "End the isolation.")
  private boolean ends;

  public IsolateCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(DynamoClient client) throws ClientException, InterruptedException {
    LinkCommand.printLinks(
        this, call(client, "SetLink", "Regions", List.of(isolated), "Cut", !ends));
    return ExitCodes.OK;
  }
}
