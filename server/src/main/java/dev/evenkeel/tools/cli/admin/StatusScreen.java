package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.cli.shell.ByteSizes;
import dev.evenkeel.tools.cli.shell.TextTable;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.Fields;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.cluster.JobStatus;
import dev.evenkeel.tools.cluster.NodeStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Formats the cluster's status as a one-screen summary, with problems first.
final class StatusScreen {
  static final String NO_ARCHIVE =
      "WARNING: no archive, so losing two nodes can lose data for good (see --archive)";

  private static final int PROBLEMS_MAX = 5;
  private static final int NODES_MAX = 12;
  private static final int JOBS_MAX = 5;

  private final Map<String, AttributeValue> status;
  private final List<String> lines = new ArrayList<>();

  private StatusScreen(Map<String, AttributeValue> status) {
    this.status = status;
  }

  /// @param status the response to `GET /status`
  static List<String> lines(Map<String, AttributeValue> status) throws ClientException {
    StatusScreen screen = new StatusScreen(status);
    screen.write();
    return screen.lines;
  }

  /// Release 0.1.0 reports neither the fleet nor jobs.
  private <T> List<T> optionalList(String name, Fields.Parser<T> parser) throws ClientException {
    return status.containsKey(name) ? new Fields("/status", status).list(name, parser) : List.of();
  }

  private void write() throws ClientException {
    String state = Responses.text(status.get("state"));
    DisasterSummary disaster = new DisasterSummary(status);
    String healthy =
        disaster.isArchiveImpaired() ? "available, but its archive needs attention" : "healthy";
    lines.add(
        "region "
            + Responses.text(status.get("region"))
            + " is "
            + (state.equals(StatusCommand.HEALTHY) ? healthy : state));
    List<AttributeValue> problems = Responses.elements(status.get("problems"));
    problems.stream()
        .limit(PROBLEMS_MAX)
        .forEach(problem -> lines.add("  - " + Responses.text(problem)));
    more(problems.size() - PROBLEMS_MAX, "--json shows all");
    List<NodeStatus> nodes = optionalList("fleet", NodeStatus::parse);
    layout();
    // Only a storage node knows whether there is an archive.
    if (nodes.stream().anyMatch(node -> !node.isRouter() && !node.isUnreachable())) {
      archive(disaster);
    }
    disaster.lines().forEach(line -> lines.add("  " + line));
    encryption();
    scrub();
    globalTables();
    lines.add("");
    lines.addAll((nodes.size() > NODES_MAX ? byZone(nodes) : NodesCommand.table(nodes)).lines());
    List<JobStatus> jobs =
        optionalList("jobs", JobStatus::parse).stream().filter(JobStatus::isActive).toList();
    if (!jobs.isEmpty()) {
      lines.add("");
      lines.addAll(JobLines.table(jobs.stream().limit(JOBS_MAX).toList()).lines());
      more(jobs.size() - JOBS_MAX, "'evenkeel jobs' shows all");
    }
  }

  /// Notes the failures that a healthy cluster with fewer than two zones cannot tolerate.
  private void layout() {
    if (!Responses.text(status.get("state")).equals(StatusCommand.HEALTHY)) {
      return;
    }
    switch (Responses.text(status.get("tolerates"))) {
      case "node" -> lines.add("  one zone: it survives the loss of a node, but not of the zone");
      case "nothing" -> lines.add("  one node: there is no second replica");
      default -> {}
    }
  }

  private void encryption() {
    Map<String, AttributeValue> encryption = Responses.members(status.get("encryption"));
    String key = Responses.text(encryption.get("archiveKey"));
    if (!key.isEmpty()) {
      lines.add("  new archive objects are encrypted with key " + key);
    }
    if (Responses.isTrue(encryption.get("volumesDeclared"))) {
      lines.add("  volume encryption is declared, not verified");
    }
    String warning = Responses.text(encryption.get("warning"));
    if (!warning.isEmpty()) {
      lines.add("  warning: " + warning);
    }
  }

  /// Adds the archive's status. Earlier releases do not report it.
  private void archive(DisasterSummary disaster) {
    @Nullable AttributeValue reported = status.get("archive");
    if (reported == null) {
      return;
    }
    Map<String, AttributeValue> archive = Responses.members(reported);
    if (archive.isEmpty()) {
      lines.add("  " + NO_ARCHIVE);
      return;
    }
    String problem = Responses.text(archive.get("problem"));
    String rehearsed = Responses.text(archive.get("rehearsed"));
    String state = disaster.isArchiveImpaired() ? "is impaired" : "is in use";
    lines.add(
        "  archive "
            + (disaster.isMeasured()
                ? state
                : Responses.number(archive.get("behindSeconds")) + " s behind")
            + (Responses.isTrue(archive.get("full")) ? " and full" : "")
            + (rehearsed.isEmpty() || !problem.isEmpty()
                ? ""
                : "; last verified " + rehearsed + ": no differences")
            + (problem.isEmpty() || disaster.isMeasured() ? "" : "; needs attention"));
  }

  /// Adds scrub's status. Earlier releases do not report it.
  private void scrub() {
    Map<String, AttributeValue> scrub = Responses.members(status.get("scrub"));
    String schedule = Responses.text(scrub.get("schedule"));
    String verified = Responses.text(scrub.get("verified"));
    int findings = Responses.elements(scrub.get("findings")).size();
    if (schedule.equals("awaiting-finalization")) {
      lines.add("  scrub starts after 'evenkeel upgrade finalize'");
    } else if (!scrub.isEmpty()) {
      lines.add(
          "  scrub"
              + (schedule.equals("off") ? " is off" : "")
              + ": "
              + (verified.isEmpty()
                  ? "not all data is verified yet"
                  : "oldest verification " + verified)
              + (findings == 0
                  ? ""
                  : "; "
                      + findings
                      + (findings == 1 ? " finding" : " findings")
                      + ": see 'evenkeel scrub --status'"));
    }
  }

  private void globalTables() {
    List<Map<String, AttributeValue>> tables = Responses.objects(status.get("globalTables"));
    if (!tables.isEmpty()) {
      List<Map<String, AttributeValue>> replicas =
          tables.stream()
              .flatMap(table -> Responses.objects(table.get("replicas")).stream())
              .toList();
      long lag =
          replicas.stream()
              .mapToLong(replica -> Responses.number(replica.get("lagMillis")))
              .max()
              .orElse(0);
      String verified =
          replicas.stream()
              .map(replica -> Responses.text(replica.get("verified")))
              .min(Comparator.naturalOrder())
              .orElse("");
      lines.add(
          "  global tables: "
              + (replicas.stream().allMatch(replica -> replica.containsKey("lagMillis"))
                  ? "highest lag " + lag + " ms"
                  : "lag unknown")
              + "; "
              + (verified.isEmpty()
                  ? "not all replicas are verified yet"
                  : "oldest verification " + verified));
    }
  }

  private void more(int count, String hint) {
    if (count > 0) {
      lines.add("  and " + count + " more: " + hint);
    }
  }

  /// Summarizes nodes with one row per zone and role, plus one row for each node in an abnormal
  /// state.
  private static TextTable byZone(List<NodeStatus> nodes) {
    TextTable table = new TextTable();
    table.add(List.of("ZONE", "NODES", "STATE", "REPLICAS", "LEADERS", "SIZE"));
    SortedMap<String, List<NodeStatus>> groups = new TreeMap<>();
    for (NodeStatus node : nodes) {
      String state = node.state();
      String name = state.equals("here") || node.isRouter() ? state : state + " " + node.node();
      groups.computeIfAbsent(node.zone() + "\n" + name, _ -> new ArrayList<>()).add(node);
    }
    groups.forEach((key, group) -> {
      boolean isOne = group.size() == 1;
      table.add(
          List.of(
              group.getFirst().zone(),
              isOne ? "node " + group.getFirst().node() : group.size() + " nodes",
              NodesCommand.stateLabel(group.getFirst().state()),
              Long.toString(group.stream().mapToLong(NodeStatus::replicas).sum()),
              Long.toString(group.stream().mapToLong(NodeStatus::leaders).sum()),
              ByteSizes.format(group.stream().mapToLong(NodeStatus::bytes).sum())));
    });
    return table;
  }
}
