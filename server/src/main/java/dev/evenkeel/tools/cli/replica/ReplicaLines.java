package dev.evenkeel.tools.cli.replica;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// Formats the description of a global table.
///
/// @param table an element of the response to `DescribeReplicas`
record ReplicaLines(Map<String, AttributeValue> table) {
  static final List<String> HEADINGS =
      List.of("TABLE", "REPLICA", "STATUS", "LAG", "RECEIVED UP TO", "VERIFIED");

  String name() {
    return ReplicaCommand.text(table, "table");
  }

  String status() {
    return ReplicaCommand.text(table, "status");
  }

  List<Map<String, AttributeValue>> replicas() {
    return Responses.objects(table.get("replicas"));
  }

  long damaged() {
    return Responses.number(table.get("damaged"));
  }

  List<List<String>> rows() {
    return replicas().stream()
        .map(replica ->
            List.of(
                name(),
                ReplicaCommand.text(replica, "region"),
                status().equals("REMOVED")
                    ? "unknown"
                    : !ReplicaCommand.text(replica, "problem").isEmpty()
                        ? "unreachable"
                        : ReplicaCommand.text(replica, "status"),
                replica.containsKey("lagMillis")
                    ? lag(Responses.number(replica.get("lagMillis")))
                    : "unknown",
                time(replica, "receivedUpTo", "unknown"),
                time(replica, "verified", "not yet") + progress(replica)))
        .toList();
  }

  private static String lag(long millis) {
    return millis < 10_000 ? millis + " ms" : millis / 1_000 + " s";
  }

  static String time(Map<String, AttributeValue> replica, String member, String absent) {
    return ReplicaCommand.text(replica, member).isEmpty()
        ? absent
        : ReplicaCommand.text(replica, member);
  }

  private static String progress(Map<String, AttributeValue> replica) {
    int percent = percent(replica);
    return percent == 100 ? "" : " (comparing: " + percent + "%)";
  }

  static int percent(Map<String, AttributeValue> replica) {
    return replica.get("compared") instanceof AttributeValue.N(var share)
        ? share.movePointRight(2).intValue()
        : 0;
  }

  /// Returns why the table's replication does not work, or cannot be checked.
  List<String> obstacles() {
    if (status().equals("REMOVED")) {
      return List.of(
          name() + ": this replica has been removed from its global table, and rejects writes");
    }
    return Stream.concat(Stream.of(table), replicas().stream())
        .map(each -> ReplicaCommand.text(each, "problem"))
        .filter(problem -> !problem.isEmpty())
        .map(problem -> name() + ": " + problem)
        .toList();
  }

  /// Returns one line for each damaged item, or their number if the description names none.
  List<String> damage() {
    List<String> lines =
        Responses.objects(table.get("findings")).stream().map(this::finding).toList();
    return lines.isEmpty() && damaged() > 0
        ? List.of(name() + ": items differ between regions; see 'evenkeel replicas " + name() + "'")
        : lines;
  }

  private String finding(Map<String, AttributeValue> finding) {
    String region = ReplicaCommand.text(finding, "region");
    String other = ReplicaCommand.text(finding, "comparedWith");
    AttributeValue key = Objects.requireNonNull(finding.get("key"));
    return name()
        + (Responses.members(key).isEmpty() ? ": an item" : ": item " + JsonText.text(key))
        + switch (ReplicaCommand.text(finding, "kind")) {
          case "missing" -> " is in " + other + ", but not in " + region;
          case "outdated" ->
              " was outdated in " + region + ", and has been overwritten from " + other;
          default -> " in " + region + " differs from " + other;
        };
  }
}
