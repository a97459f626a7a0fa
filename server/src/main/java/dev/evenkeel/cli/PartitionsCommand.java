package dev.evenkeel.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.client.Answers;
import dev.evenkeel.client.CallFailure;
import dev.evenkeel.client.DynamoClient;
import dev.evenkeel.client.JsonText;
import dev.evenkeel.client.TableShape;
import dev.evenkeel.model.AttributeValue;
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
    mixinStandardHelpOptions = true,
    sortOptions = false,
    footer = {
      "",
      "  evenkeel partitions places",
      "  evenkeel partitions places --index by_size --json",
      "",
      "Each partition ranges from its first key up to the first key of the next partition.",
    })
final class PartitionsCommand extends PartitionTask {
  @Option(names = "--json", description = "Print the result as a JSON array.")
  private boolean json;

  PartitionsCommand(Surroundings surroundings) {
    super(surroundings);
  }

  @Override
  void run(DynamoClient client, TableShape divided, Map<String, AttributeValue> request)
      throws CallFailure, InterruptedException {
    List<AttributeValue> partitions =
        Answers.elements(client.call(SERVICE + "ListPartitions", request).get("Partitions"));
    if (json) {
      print(new String(JsonText.bytes(new AttributeValue.L(partitions)), UTF_8));
    } else {
      table(partitions).lines().forEach(this::print);
    }
  }

  /// Formats the partitions as a table with one column per zone.
  static TextTable table(List<AttributeValue> partitions) {
    SortedSet<String> zones = new TreeSet<>();
    for (AttributeValue partition : partitions) {
      members(partition).forEach(member -> zones.add(text(member, "zone")));
    }
    TextTable table = new TextTable();
    List<String> titles = new ArrayList<>(List.of("PARTITION", "FROM", "ITEMS", "SIZE"));
    zones.forEach(zone -> titles.add("ZONE " + zone));
    table.add(titles);
    for (AttributeValue partition : partitions) {
      String from = text(partition, "from");
      List<String> row = new ArrayList<>();
      row.add(text(partition, "partition"));
      row.add(from.isEmpty() ? "start" : from);
      row.add(Long.toString(number(partition, "items")));
      row.add(ByteSizes.format(number(partition, "bytes")));
      zones.forEach(zone -> row.add(replicas(partition, zone)));
      table.add(row);
    }
    return table;
  }

  /// Lists the nodes in a zone that have a replica of the partition: `1 leads`, `2`, `3 log`.
  private static String replicas(AttributeValue partition, String zone) {
    long leader = number(partition, "leader");
    return members(partition).stream()
        .filter(member -> text(member, "zone").equals(zone))
        .map(member -> {
          long node = number(member, "node");
          boolean isLog = text(member, "kind").equals("log");
          return node + (node == leader ? " leads" : isLog ? " log" : "");
        })
        .collect(Collectors.joining(", "));
  }

  private static List<AttributeValue> members(AttributeValue partition) {
    return Answers.elements(Answers.members(partition).get("members"));
  }

  private static String text(AttributeValue object, String name) {
    return Answers.text(Answers.members(object).get(name));
  }

  private static long number(AttributeValue object, String name) {
    return Answers.number(Answers.members(object).get(name));
  }
}
