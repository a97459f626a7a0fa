package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.TextTable;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `evenkeel upgrade`: shows and raises the cluster version.
@Command(name = "upgrade", description = "Show the progress of an upgrade, or finalize it.")
public final class UpgradeCommand {
  private UpgradeCommand() {}

  public static CommandLine line(CommandContext context) {
    return new CommandLine(new UpgradeCommand())
        .addSubcommand(new Status(context))
        .addSubcommand(new Finalize(context));
  }

  @Command(
      name = "status",
      description = "Show each node's version and whether a rollback is still possible.")
  private static final class Status extends ClientCommand {
    @Option(names = "--json", description = "Print the result as a JSON object.")
    private boolean json;

    Status(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(DynamoClient client) throws ClientException, InterruptedException {
      Map<String, AttributeValue> status =
          client.call(DynamoClient.ADMIN + "DescribeUpgrade", Map.of());
      if (json) {
        print(JsonText.text(AttributeValue.M.of(status)));
        return ExitCodes.OK;
      }
      print(
          "Cluster "
              + Responses.text(status.get("clusterId"))
              + " is at version "
              + Responses.number(status.get("clusterVersion"))
              + ".");
      print("");
      TextTable table = new TextTable();
      table.add(List.of("NODE", "ZONE", "STATE", "VERSION"));
      Responses.elements(status.get("nodes"))
          .forEach(node -> table.add(row(Responses.members(node))));
      table.lines().forEach(this::print);
      print("");
      print(Responses.text(status.get("message")));
      return ExitCodes.OK;
    }

    private static List<String> row(Map<String, AttributeValue> node) {
      String state = Responses.isTrue(node.get("router")) ? "router" : "up";
      return List.of(
          Long.toString(Responses.number(node.get("node"))),
          Responses.text(node.get("zone")),
          Responses.isTrue(node.get("reachable")) ? state : "unreachable",
          node.containsKey("version")
              ? Long.toString(Responses.number(node.get("version")))
              : "unknown");
    }
  }

  @Command(
      name = "finalize",
      description = "Raise the cluster version. After this, the upgrade cannot be rolled back.",
      footer = {"", "All nodes must be up, and all nodes and routers must run the new release."})
  private static final class Finalize extends FleetCommand {
    Finalize(CommandContext context) {
      super(context);
    }

    @Override
    protected String operation() {
      return "FinalizeUpgrade";
    }

    @Override
    protected Map<String, AttributeValue> request() {
      return Map.of();
    }
  }
}
