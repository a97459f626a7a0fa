package dev.evenkeel.cli;

import dev.evenkeel.client.Answers;
import dev.evenkeel.model.AttributeValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Formats the cluster's status as a one-screen summary, with problems first.
final class StatusScreen {
  private static final int PROBLEMS_MAX = 5;
  private static final int NODES_MAX = 12;
  private static final int JOBS_MAX = 5;

  private final Map<String, AttributeValue> status;
  private final List<String> lines = new ArrayList<>();

  private StatusScreen(Map<String, AttributeValue> status) {
    this.status = status;
  }

  /// @param status the response to `GET /status`
  static List<String> lines(AttributeValue status) {
    StatusScreen screen = new StatusScreen(Answers.members(status));
    screen.write();
    return screen.lines;
  }

  private List<AttributeValue> list(String name) {
    return Answers.elements(status.get(name));
  }

  private void write() {
    lines.add(
        "region "
            + Answers.text(status.get("region"))
            + " is "
            + Answers.text(status.get("state")));
    List<AttributeValue> problems = list("problems");
    problems.stream()
        .limit(PROBLEMS_MAX)
        .forEach(problem -> lines.add("  - " + Answers.text(problem)));
    more(problems.size() - PROBLEMS_MAX, "--json shows all");
    layout();
    archive();
    lines.add("");
    List<AttributeValue> nodes = list("fleet");
    lines.addAll((nodes.size() > NODES_MAX ? byZone(nodes) : NodesCommand.table(nodes)).lines());
    List<AttributeValue> jobs = list("jobs").stream().filter(JobLines::isOpen).toList();
    if (!jobs.isEmpty()) {
      lines.add("");
      lines.addAll(JobLines.table(jobs.stream().limit(JOBS_MAX).toList()).lines());
      more(jobs.size() - JOBS_MAX, "'evenkeel jobs' shows all");
    }
  }

  /// Notes the failures that a healthy cluster with fewer than two zones cannot tolerate.
  private void layout() {
    if (!Answers.text(status.get("state")).equals(StatusCommand.HEALTHY)) {
      return;
    }
    switch (Answers.text(status.get("tolerates"))) {
      case "node" -> lines.add("  one zone: it survives the loss of a node, but not of the zone");
      case "nothing" -> lines.add("  one node: there is no second replica");
      default -> {}
    }
  }

  /// Adds the archive's status. Earlier releases do not report it.
  private void archive() {
    @Nullable AttributeValue said = status.get("archive");
    if (said == null) {
      return;
    }
    Map<String, AttributeValue> archive = Answers.members(said);
    if (archive.isEmpty()) {
      lines.add("  no archive: data cannot be restored if all nodes are lost (see --archive)");
      return;
    }
    String problem = Answers.text(archive.get("problem"));
    String rehearsed = Answers.text(archive.get("rehearsed"));
    lines.add(
        "  archive "
            + Answers.number(archive.get("behindSeconds"))
            + " s behind"
            + (rehearsed.isEmpty() ? "" : "; last verified " + rehearsed + ": ")
            + (rehearsed.isEmpty() ? "" : problem.isEmpty() ? "equal" : problem));
  }

  private void more(int count, String where) {
    if (count > 0) {
      lines.add("  and " + count + " more: " + where);
    }
  }

  /// Summarizes nodes with one row per zone and role, plus one row for each node in an abnormal
  /// state.
  private static TextTable byZone(List<AttributeValue> nodes) {
    TextTable table = new TextTable();
    table.add(List.of("ZONE", "NODES", "STATE", "REPLICAS", "LEADS", "SIZE"));
    SortedMap<String, List<AttributeValue>> alike = new TreeMap<>();
    for (AttributeValue node : nodes) {
      String state = JobLines.text(node, "state");
      String name =
          state.equals("here") || state.equals("routes")
              ? state
              : state + " " + JobLines.number(node, "node");
      alike
          .computeIfAbsent(JobLines.text(node, "zone") + "\n" + name, _ -> new ArrayList<>())
          .add(node);
    }
    alike.forEach((key, same) -> {
      boolean isOne = same.size() == 1;
      table.add(
          List.of(
              JobLines.text(same.getFirst(), "zone"),
              isOne ? "node " + JobLines.number(same.getFirst(), "node") : same.size() + " nodes",
              JobLines.text(same.getFirst(), "state"),
              sum(same, "replicas"),
              sum(same, "leads"),
              ByteSizes.format(total(same, "bytes"))));
    });
    return table;
  }

  private static String sum(List<AttributeValue> nodes, String name) {
    return Long.toString(total(nodes, name));
  }

  private static long total(List<AttributeValue> nodes, String name) {
    return nodes.stream().mapToLong(node -> JobLines.number(node, name)).sum();
  }
}
