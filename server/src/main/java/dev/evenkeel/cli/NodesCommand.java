package dev.evenkeel.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.client.Answers;
import dev.evenkeel.client.CallFailure;
import dev.evenkeel.client.DynamoClient;
import dev.evenkeel.client.JsonText;
import dev.evenkeel.model.AttributeValue;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `evenkeel nodes`: lists the nodes of the cluster.
@Command(
    name = "nodes",
    description = "List the cluster's nodes with their state, replica count and size.",
    mixinStandardHelpOptions = true,
    sortOptions = false)
final class NodesCommand extends TableTask {
  @Option(names = "--json", description = "Print the result as a JSON array.")
  private boolean json;

  NodesCommand(Surroundings surroundings) {
    super(surroundings);
  }

  @Override
  int run(DynamoClient client) throws CallFailure, InterruptedException {
    List<AttributeValue> nodes =
        Answers.elements(client.call(PartitionTask.SERVICE + "ListNodes", Map.of()).get("Nodes"));
    if (json) {
      print(new String(JsonText.bytes(new AttributeValue.L(nodes)), UTF_8));
    } else {
      table(nodes).lines().forEach(this::print);
    }
    return ExitCodes.DONE;
  }

  static TextTable table(List<AttributeValue> nodes) {
    TextTable table = new TextTable();
    table.add(List.of("NODE", "ZONE", "STATE", "REPLICAS", "LEADS", "SIZE", "ADDRESS"));
    for (AttributeValue node : nodes) {
      Map<String, AttributeValue> members = Answers.members(node);
      table.add(
          List.of(
              Long.toString(Answers.number(members.get("node"))),
              Answers.text(members.get("zone")),
              Answers.text(members.get("state")),
              Long.toString(Answers.number(members.get("replicas"))),
              Long.toString(Answers.number(members.get("leads"))),
              ByteSizes.format(Answers.number(members.get("bytes"))),
              Answers.text(members.get("address"))));
    }
    return table;
  }
}
