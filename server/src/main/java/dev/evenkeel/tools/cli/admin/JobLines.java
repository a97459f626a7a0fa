package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.cli.shell.ByteSizes;
import dev.evenkeel.tools.cli.shell.TextTable;
import dev.evenkeel.tools.client.Responses;
import java.util.List;
import java.util.Map;

/// Formats cluster jobs for display.
final class JobLines {

  private JobLines() {}

  static boolean isActive(AttributeValue job) {
    String state = text(job, "state");
    return state.equals("running") || state.equals("waiting");
  }

  static TextTable table(List<AttributeValue> jobs) {
    TextTable table = new TextTable(Integer.MAX_VALUE);
    table.add(List.of("JOB", "DESCRIPTION", "STATE", "PROGRESS", "SINCE", "REASON"));
    for (AttributeValue job : jobs) {
      table.add(
          List.of(
              Long.toString(number(job, "job")),
              describe(job),
              text(job, "state"),
              progress(job),
              text(job, "since").replaceFirst("\\.\\d+", ""),
              text(job, "reason")));
    }
    return table;
  }

  /// Describes a job, for example `move partition 17 of places, node 1 to 4`.
  private static String describe(AttributeValue job) {
    String kind = text(job, "kind");
    String from = "node " + number(job, "from");
    String partition = partition(job);
    return switch (kind) {
      case "move" -> "move " + partition + ", " + from + " to " + number(job, "to");
      case "drain" -> "drain " + from;
      case "repair" -> "replace " + from;
      case "restore", "export", "import" -> kind + " " + text(job, "table");
      case "backup" -> "back up " + text(job, "table");
      default -> kind + " " + partition;
    };
  }

  private static String partition(AttributeValue job) {
    AttributeValue partition = Responses.members(job).get("partition");
    String number =
        partition instanceof AttributeValue.S(var text)
            ? text
            : Long.toString(Responses.number(partition));
    String table = text(job, "table");
    return "partition " + number + (table.isEmpty() ? "" : " of " + table);
  }

  /// Formats a job's progress, for example `41%, 420 MB of 1.0 GB`.
  static String progress(AttributeValue job) {
    long done = number(job, "done");
    long total = number(job, "total");
    if (total == 0) {
      return "";
    }
    boolean isBytes = text(job, "kind").equals("move");
    return 100 * Math.min(done, total) / total
        + "%, "
        + (isBytes ? ByteSizes.format(done) : done)
        + " of "
        + (isBytes ? ByteSizes.format(total) : total);
  }

  static String text(AttributeValue object, String name) {
    return Responses.text(members(object).get(name));
  }

  static long number(AttributeValue object, String name) {
    return Responses.number(members(object).get(name));
  }

  private static Map<String, AttributeValue> members(AttributeValue object) {
    return Responses.members(object);
  }
}
