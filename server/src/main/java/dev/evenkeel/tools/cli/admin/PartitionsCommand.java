package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.data.admin.PartitionList;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.cli.shell.ByteSizes;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.TextTable;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Fields;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.TableShape;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `evenkeel partitions`: lists a table's partitions and the locations of their replicas.
@Command(
    name = "partitions",
    description = "List a table's partitions and the nodes that host them.",
    footer = {
      "",
      "  evenkeel partitions places",
      "  evenkeel partitions places --index by_size --json",
      "",
      "Each partition ranges from its first key up to the first key of the next partition.",
    })
public final class PartitionsCommand extends AdminCommand {
  @Option(names = "--json", description = "Print the result as a JSON array.")
  private boolean json;

  public PartitionsCommand(CommandContext context) {
    super(context);
  }

  @Override
  void run(DynamoClient client, TableShape tableOrIndex, Map<String, AttributeValue> request)
      throws ClientException, InterruptedException {
    Fields response =
        new Fields("ListPartitions", client.call(DynamoClient.ADMIN + "ListPartitions", request));
    if (json) {
      print(JsonText.text(new AttributeValue.L(response.elements("Partitions"))));
    } else {
      table(response.as(PartitionList.class).partitions()).lines().forEach(this::print);
    }
  }

  /// Formats the partitions as a table with one column per zone.
  static TextTable table(List<PartitionList.Partition> partitions) {
    SortedSet<String> zones = new TreeSet<>();
    for (PartitionList.Partition partition : partitions) {
      partition.members().forEach(member -> zones.add(member.zone()));
    }
    TextTable table = new TextTable();
    List<String> titles = new ArrayList<>(List.of("PARTITION", "FROM", "ITEMS", "SIZE"));
    zones.forEach(zone -> titles.add("ZONE " + zone));
    table.add(titles);
    for (PartitionList.Partition partition : partitions) {
      String from = partition.from();
      List<String> row = new ArrayList<>();
      row.add(partition.partition());
      row.add(from.isEmpty() ? "start" : from);
      row.add(Long.toString(partition.items()));
      row.add(ByteSizes.format(partition.bytes()));
      zones.forEach(zone -> row.add(replicas(partition, zone)));
      table.add(row);
    }
    return table;
  }

  /// Lists the nodes in a zone that have a replica of the partition: `1 (leader)`, `2`, `3 (log)`.
  private static String replicas(PartitionList.Partition partition, String zone) {
    long leader = partition.leader();
    return partition.members().stream()
        .filter(member -> member.zone().equals(zone))
        .map(member -> {
          long node = member.node();
          boolean isLog = member.kind().equals("log");
          return node + (node == leader ? " (leader)" : isLog ? " (log)" : "");
        })
        .collect(Collectors.joining(", "));
  }
}
