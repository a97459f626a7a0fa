package dev.evenkeel.cli;

import dev.evenkeel.model.AttributeValue;
import java.util.Map;
import picocli.CommandLine.Command;

/// `evenkeel scan`: reads a whole table.
@Command(
    name = "scan",
    description = "Read all items of a table or index, optionally with a filter.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    footer = {
      "",
      "  evenkeel scan places --limit 10",
      "  evenkeel scan places --filter 'city contains \"ort\"' --select country,city",
      "",
      "To copy a whole table, 'evenkeel export' is faster.",
    })
final class ScanCommand extends SearchTask {
  ScanCommand(Surroundings surroundings) {
    super(surroundings);
  }

  @Override
  String operation() {
    return "Scan";
  }

  @Override
  void ask(Map<String, AttributeValue> request, Conditions conditions) {}
}
