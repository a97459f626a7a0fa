package dev.evenkeel.tools.cli.item;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.cli.shell.CommandContext;
import java.util.Map;
import picocli.CommandLine.Command;

/// `evenkeel scan`: reads a whole table.
@Command(
    name = "scan",
    description = "Read or count the items of a table or index.",
    footer = {
      "",
      "  evenkeel scan places --limit 10",
      "  evenkeel scan places --count",
      "  evenkeel scan places --filter 'city contains \"ort\"' --select country,city",
      "",
      "To copy a whole table, 'evenkeel export' is faster.",
    })
public final class ScanCommand extends PageCommand {
  public ScanCommand(CommandContext context) {
    super(context);
  }

  @Override
  String operation() {
    return "Scan";
  }

  @Override
  void addParameters(Map<String, AttributeValue> request, ConditionTranslator conditions) {}
}
