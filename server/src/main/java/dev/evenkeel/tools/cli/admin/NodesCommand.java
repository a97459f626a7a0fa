package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.data.admin.NodeList;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.cli.shell.ByteSizes;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.TextTable;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Fields;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.cluster.ClusterClient;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `evenkeel nodes`: lists the nodes of the cluster.
@Command(name = "nodes", description = "List the nodes with their state, replica count and size.")
public final class NodesCommand extends ClientCommand {
  @Option(names = "--json", description = "Print the result as a JSON array.")
  private boolean json;

  public NodesCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(DynamoClient client) throws ClientException, InterruptedException {
    Fields response = ClusterClient.of(client).read("ListNodes");
    if (json) {
      print(JsonText.text(new AttributeValue.L(response.elements("Nodes"))));
    } else {
      table(response.as(NodeList.class).nodes()).lines().forEach(this::print);
    }
    return ExitCodes.OK;
  }

  /// Translates a node's state in the JSON, whose spelling is fixed, into the term shown to users.
  static String stateLabel(String state) {
    return switch (state) {
      case "here" -> "up";
      case "away" -> "unreachable";
      case "leaving" -> "draining";
      case "full" -> "disk full";
      case "slow" -> "disk slow";
      case "routes" -> "router";
      default -> state;
    };
  }

  /// An unreachable node reports nothing, and a zero would suggest that it has no data.
  static String reported(NodeList.Node node, String figure) {
    return node.state().equals("away") ? "-" : figure;
  }

  static TextTable table(List<NodeList.Node> nodes) {
    TextTable table = new TextTable();
    table.add(List.of("NODE", "ZONE", "STATE", "REPLICAS", "LEADERS", "SIZE", "ADDRESS"));
    for (NodeList.Node node : nodes) {
      table.add(
          List.of(
              Long.toString(node.node()),
              node.zone(),
              stateLabel(node.state()),
              reported(node, Long.toString(node.replicas())),
              reported(node, Long.toString(node.leads())),
              reported(node, ByteSizes.format(node.bytes())),
              node.address()));
    }
    return table;
  }
}
