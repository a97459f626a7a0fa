package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.data.admin.ClockReport;
import dev.evenkeel.data.admin.GlobalTableReport;
import dev.evenkeel.data.admin.JobList;
import dev.evenkeel.data.admin.NodeList;
import dev.evenkeel.data.admin.StatusReport;
import dev.evenkeel.tools.cli.shell.ByteSizes;
import dev.evenkeel.tools.cli.shell.TextTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Formats the cluster's status as a one-screen summary, with problems first.
///
/// The cluster's state covers only its replication groups. The first line must not say "healthy"
/// above a warning about something else, so each such warning also records a caveat for it.
final class StatusScreen {
  static final String NO_ARCHIVE =
      "WARNING: no archive, so losing two nodes can lose data for good (see --archive)";

  private static final int PROBLEMS_MAX = 5;
  private static final int NODES_MAX = 12;
  private static final int JOBS_MAX = 5;
  private static final Duration LAG_SHOWN = Duration.ofHours(1);

  private final StatusReport status;
  private final List<String> lines = new ArrayList<>();

  /// The reasons why an available cluster is not healthy. The first is shown.
  private final List<String> caveats = new ArrayList<>();

  private StatusScreen(StatusReport status) {
    this.status = status;
  }

  static List<String> lines(StatusReport status) {
    StatusScreen screen = new StatusScreen(status);
    screen.write();
    screen.lines.addFirst("region " + status.region() + " is " + screen.verdict());
    return screen.lines;
  }

  private String verdict() {
    if (!status.isHealthy()) {
      return status.state();
    }
    return caveats.isEmpty() ? "healthy" : "available, but " + caveats.getFirst();
  }

  private void warn(String caveat, String line) {
    caveats.add(caveat);
    lines.add("  " + line);
  }

  private void write() {
    DisasterSummary disaster = new DisasterSummary(status);
    if (disaster.isArchiveImpaired()) {
      caveats.add("its archive needs attention");
    }
    status.problems().stream()
        .limit(PROBLEMS_MAX)
        .forEach(problem -> warn("needs attention", "- " + problem));
    more(status.problems().size() - PROBLEMS_MAX, "--json shows all");

    List<NodeList.Node> nodes = status.fleet();
    layout();
    // Only a storage node knows whether there is an archive.
    if (nodes.stream().anyMatch(node -> !node.isRouter() && !node.isUnreachable())) {
      archive(disaster);
    }
    disaster.caveat().ifPresent(caveats::add);
    disaster.lines().forEach(line -> lines.add("  " + line));
    encryption();
    settingWarnings(status)
        .forEach(warning -> warn("its processes have different settings", warning));
    scrub();
    clock();
    globalTables();
    if (nodes.stream().anyMatch(node -> Set.of("away", "full", "slow").contains(node.state()))) {
      caveats.add("a node needs attention");
    }
    lines.add("");
    lines.addAll((nodes.size() > NODES_MAX ? byZone(nodes) : NodesCommand.table(nodes)).lines());
    List<JobList.Job> jobs = status.jobs().stream().filter(JobList.Job::isActive).toList();
    if (!jobs.isEmpty()) {
      lines.add("");
      lines.addAll(JobLines.table(jobs.stream().limit(JOBS_MAX).toList()).lines());
      more(jobs.size() - JOBS_MAX, "'evenkeel jobs' shows all");
    }
  }

  /// Notes the failures that a healthy cluster with fewer than two zones cannot tolerate.
  private void layout() {
    if (!status.isHealthy()) {
      return;
    }
    switch (status.tolerates()) {
      case "node" -> lines.add("  one zone: it survives the loss of a node, but not of the zone");
      case "nothing" -> lines.add("  one node: there is no second replica");
      default -> {}
    }
  }

  private void encryption() {
    StatusReport.Encryption encryption = status.encryption();
    if (!encryption.archiveKey().isEmpty()) {
      lines.add(
          "  new archive objects are encrypted with key "
              + encryption.archiveKey()
              + (isKeyEverywhere() ? " on every node" : ""));
    }
    if (encryption.volumesDeclared()) {
      lines.add("  volume encryption is declared, not verified");
    }
    if (!encryption.warning().isEmpty()) {
      warn("its encryption needs attention", "warning: " + encryption.warning());
    }
  }

  private boolean isKeyEverywhere() {
    StatusReport.@Nullable Settings settings = status.settings();
    return settings != null
        && settings.compared() > 1
        && settings.unknown().isEmpty()
        && settings.differences().stream()
            .noneMatch(each -> each.setting().contains("encryption-key"));
  }

  /// Returns one line for each setting in which the processes differ.
  static List<String> settingWarnings(StatusReport status) {
    return Stream.ofNullable(status.settings())
        .flatMap(settings -> settings.differences().stream())
        .map(each ->
            "warning: "
                + each.setting()
                + " differs on "
                + String.join(", ", each.processes())
                + ": see 'evenkeel config get "
                + each.setting()
                + "'")
        .toList();
  }

  private void archive(DisasterSummary disaster) {
    StatusReport.Archive archive = status.archive();
    if (archive.equals(StatusReport.Archive.NONE)) {
      warn("has no archive", NO_ARCHIVE);
      return;
    }

    String verified = Objects.requireNonNullElse(archive.rehearsed(), "");
    String state = disaster.isArchiveImpaired() ? "is impaired" : "is in use";
    lines.add(
        "  archive "
            + (disaster.isMeasured() ? state : archive.behindSeconds() + " s behind")
            + (Boolean.TRUE.equals(archive.full()) ? " and full" : "")
            + (verified.isEmpty() || archive.hasProblem()
                ? ""
                : "; last verified " + verified + ": no differences")
            + (!archive.hasProblem() || disaster.isMeasured() ? "" : "; needs attention"));
  }

  private void scrub() {
    String schedule = status.scrub().schedule();
    String verified = status.scrub().verified();
    int findings = status.scrub().findings().size();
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

  /// A short lag is normal after a restart, and harmless.
  private void clock() {
    @Nullable ClockReport clock = status.clock();
    if (clock != null && clock.lagSeconds() > LAG_SHOWN.toSeconds()) {
      lines.add("  " + ClockCommand.lag(clock));
    }
  }

  private void globalTables() {
    if (status.globalTables().isEmpty()) {
      return;
    }

    List<GlobalTableReport.Replica> replicas =
        status.globalTables().stream().flatMap(table -> table.replicas().stream()).toList();
    List<Long> lags =
        replicas.stream().flatMap(replica -> Stream.ofNullable(replica.lagMillis())).toList();
    String verified =
        replicas.stream()
            .map(GlobalTableReport.Replica::verified)
            .min(Comparator.naturalOrder())
            .orElse("");
    lines.add(
        "  global tables: "
            + (lags.size() == replicas.size()
                ? "highest lag " + lags.stream().reduce(0L, Math::max) + " ms"
                : "lag unknown")
            + "; "
            + (verified.isEmpty()
                ? "not all replicas are verified yet"
                : "oldest verification " + verified));
  }

  private void more(int count, String hint) {
    if (count > 0) {
      lines.add("  and " + count + " more: " + hint);
    }
  }

  /// Summarizes nodes with one row per zone and role, plus one row for each node in an abnormal
  /// state.
  private static TextTable byZone(List<NodeList.Node> nodes) {
    TextTable table = new TextTable();
    table.add(List.of("ZONE", "NODES", "STATE", "REPLICAS", "LEADERS", "SIZE"));
    SortedMap<String, List<NodeList.Node>> groups = new TreeMap<>();
    for (NodeList.Node node : nodes) {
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
              NodesCommand.reported(
                  group.getFirst(),
                  Long.toString(group.stream().mapToLong(NodeList.Node::replicas).sum())),
              NodesCommand.reported(
                  group.getFirst(),
                  Long.toString(group.stream().mapToLong(NodeList.Node::leads).sum())),
              NodesCommand.reported(
                  group.getFirst(),
                  ByteSizes.format(group.stream().mapToLong(NodeList.Node::bytes).sum()))));
    });
    return table;
  }
}
