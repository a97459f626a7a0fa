package dev.evenkeel.data.admin;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The response to `GET /status`: one process's view of its region. Long lists are truncated, but
/// the counts beside them are not.
///
/// @param nodes the storage nodes in this process; omitted from the console's summary
/// @param fleet all nodes of the region; like `jobs`, it may be a few seconds old
/// @param indexes the global indexes that follow a locally led partition
/// @param settings omitted from the console's summary
/// @param clock missing before release 0.7.0
/// @param tolerates the largest failure that the cluster's layout survives: `zone`, `node` or
///   `nothing`
/// @param state `sound`, `at risk`, `failing` or `unknown`
/// @param problems what is wrong and how to fix it
public record StatusReport(
    String region,
    @Nullable List<LocalNode> nodes,
    List<NodeList.Node> fleet,
    List<JobList.Job> jobs,
    List<Index> indexes,
    Disaster disaster,
    Backups backups,
    Archive archive,
    Encryption encryption,
    @Nullable Settings settings,
    Scrub scrub,
    @Nullable ClockReport clock,
    List<GlobalTableReport> globalTables,
    String tolerates,
    String state,
    List<String> problems) {
  public boolean isHealthy() {
    return state.equals("sound");
  }

  /// @param lacking the number of locally led groups that are missing a storage replica, because a
  ///   member has long been silent with no replacement or a log replica holds its place
  /// @param away the nodes that are not connected
  /// @param stopped the groups with a local replica that cannot reach a quorum
  /// @param repairs the locally led groups in which a member is being replaced or rebuilt
  /// @param restores the local replicas that are being rebuilt
  public record LocalNode(
      int node,
      String identity,
      String zone,
      List<String> peers,
      long groups,
      long leads,
      List<Long> leading,
      long lacking,
      List<Unreachable> away,
      List<Long> stopped,
      List<AtRisk> endangered,
      List<Repair> repairs,
      List<Rebuild> restores) {}

  public record Unreachable(int node, String zone, String since, String why, String message) {}

  /// The groups that would become unavailable without a zone.
  public record AtRisk(String zone, List<Long> groups) {}

  public record Repair(long group, List<String> members) {}

  public record Rebuild(long group, long fetchedBytes) {}

  /// @param filled the share of the backfill that is complete
  public record Index(long group, long table, BigDecimal filled, long backlog) {}

  /// What the loss of all nodes would cost.
  ///
  /// @param loss `bounded`, `unknown` or `everything`
  /// @param lossSeconds present if the loss is bounded
  public record Disaster(String loss, @Nullable Long lossSeconds, boolean archiveImpaired) {}

  /// @param tables the scheduled tables, starting with those whose backup is missing or oldest
  public record Backups(long scheduled, long missing, List<LastBackup> tables) {}

  /// The optional members are missing if the table has no good backup.
  public record LastBackup(String table, @Nullable String created, @Nullable Long ageSeconds) {}

  /// All members are missing if no node has an archive.
  ///
  /// @param rehearsed the time of the latest archive verification, or empty
  public record Archive(
      @Nullable Long behindSeconds,
      @Nullable String rehearsed,
      @Nullable Integer compared,
      @Nullable String problem,
      @Nullable Boolean full) {
    public static final Archive NONE = new Archive(null, null, null, null, null);

    public boolean hasProblem() {
      return problem != null && !problem.isEmpty();
    }
  }

  /// @param archiveKey the ID of the key that encrypts new archive objects, or empty
  public record Encryption(String archiveKey, boolean volumesDeclared, String warning) {}

  /// Compares the settings that must be equal in all processes. It has no values, because the
  /// status may be public.
  ///
  /// @param compared the number of nodes and routers that reported their settings
  /// @param unknown the processes that did not, such as `node 3`
  public record Settings(int compared, List<String> unknown, List<Difference> differences) {}

  /// @param processes those that do not have the most common value
  public record Difference(String setting, List<String> processes) {}

  /// @param schedule `on` or `off`
  /// @param verified the time of the oldest verification, or empty if some data has none
  /// @param tablesVerified the time for each table that was verified on its own after
  ///   `partitionsVerified`, by name; missing before release 0.7.0
  public record Scrub(
      String schedule,
      String verified,
      long ageSeconds,
      String partitionsVerified,
      @Nullable Map<String, String> tablesVerified,
      ScrubReport.Run cycle,
      ScrubReport.Run request,
      List<ScrubReport.Finding> findings) {}
}
