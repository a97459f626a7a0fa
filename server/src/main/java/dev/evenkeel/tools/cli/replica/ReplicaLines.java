package dev.evenkeel.tools.cli.replica;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.Fields;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// Formats the description of a global table.
///
/// @param findings empty unless the description is of one table
record ReplicaLines(
    String name,
    String status,
    String problem,
    boolean isVerifying,
    long damaged,
    List<Replica> replicas,
    List<Map<String, AttributeValue>> findings) {
  static final List<String> HEADINGS =
      List.of("TABLE", "REPLICA", "STATUS", "LAG", "RECEIVED UP TO", "VERIFIED");

  /// @param details the members that are only shown, and are absent while they are unknown
  record Replica(String region, String problem, Map<String, AttributeValue> details) {}

  /// @param table an element of the response to `DescribeReplicas`
  static ReplicaLines parse(Fields table) throws ClientException {
    return new ReplicaLines(
        table.text("table"),
        table.text("status"),
        table.text("problem"),
        table.bool("verifying"),
        table.number("damaged"),
        table.list(
            "replicas",
            each -> new Replica(each.text("region"), each.text("problem"), each.members())),
        table.has("findings") ? table.list("findings", Fields::members) : List.of());
  }

  boolean isMember() {
    return !status.equals("REMOVED") && !status.equals("OUTDATED");
  }

  List<List<String>> rows() {
    return replicas().stream()
        .map(replica ->
            List.of(
                name(),
                replica.region,
                !isMember()
                    ? "unknown"
                    : !replica.problem.isEmpty()
                        ? "unreachable"
                        : ReplicaCommand.text(replica.details, "status"),
                replica.details.containsKey("lagMillis")
                    ? lag(Responses.number(replica.details.get("lagMillis")))
                    : "unknown",
                time(replica, "receivedUpTo", "unknown"),
                time(replica, "verified", "not yet") + progress(replica)))
        .toList();
  }

  private static String lag(long millis) {
    return millis < 10_000 ? millis + " ms" : millis / 1_000 + " s";
  }

  static String time(Replica replica, String member, String absent) {
    return ReplicaCommand.text(replica.details, member).isEmpty()
        ? absent
        : ReplicaCommand.text(replica.details, member);
  }

  private static String progress(Replica replica) {
    int percent = percent(replica);
    return percent == 100 ? "" : " (comparing: " + percent + "%)";
  }

  static int percent(Replica replica) {
    return replica.details.get("compared") instanceof AttributeValue.N(var share)
        ? share.movePointRight(2).intValue()
        : 0;
  }

  /// Returns why the table's replication does not work, or cannot be checked.
  List<String> obstacles() {
    if (status().equals("OUTDATED")) {
      return List.of(
          name()
              + ": this replica is outdated, and rejects writes; see 'evenkeel replicas rejoin --help'");
    }
    if (status().equals("REMOVED")) {
      return List.of(
          name() + ": this replica has been removed from its global table, and rejects writes");
    }
    return Stream.concat(Stream.of(problem), replicas.stream().map(Replica::problem))
        .filter(each -> !each.isEmpty())
        .map(each -> name + ": " + each)
        .toList();
  }

  /// Returns one line for each damaged item, or their number if the description names none.
  List<String> damage() {
    List<String> lines = findings.stream().map(this::finding).toList();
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
