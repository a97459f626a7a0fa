package dev.evenkeel.replication.storagenode;

import dev.evenkeel.data.model.RetentionLimits;
import dev.evenkeel.engine.paxos.Options;
import dev.evenkeel.platform.task.Pace;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/// The settings of a storage node.
///
/// @param checkpointInterval how often the log's length is checked
/// @param logSegmentsMax a log with more segments than this triggers a checkpoint
/// @param failedAfter a node that has not responded for this long is replaced in its groups
/// @param rebuildAfter how long a failed node may take to return before its items are copied
/// @param copyLimit the maximum bytes per second that a node fetches to rebuild replicas
/// @param queriesRoutes whether the node queries other nodes for routes; otherwise it is a MemDS
///   server and keeps the partition map
/// @param admits whether the node is a global admission control server
/// @param backlog how much unarchived log the node may retain
/// @param protocol the Paxos timeouts and limits
/// @param retention the same for all nodes of a cluster
/// @param leaderZones the zones whose nodes should lead, the most preferred first
public record StorageOptions(
    Duration checkpointInterval,
    int logSegmentsMax,
    Duration failedAfter,
    Supplier<Duration> rebuildAfter,
    Pace.Limit copyLimit,
    boolean queriesRoutes,
    boolean admits,
    ArchiveBacklog backlog,
    Options protocol,
    RetentionLimits retention,
    Supplier<List<String>> leaderZones) {
  private static final Pace.Limit COPY_LIMIT = Pace.Limit.always(16 << 20);

  public static final StorageOptions DEFAULT =
      new StorageOptions(Duration.ofSeconds(1), 4, Duration.ofSeconds(4), Options.DEFAULT)
          .withRebuildAfter(() -> Duration.ofMinutes(10));

  public StorageOptions(
      Duration checkpointInterval, int logSegmentsMax, Duration failedAfter, Options protocol) {
    this(
        checkpointInterval,
        logSegmentsMax,
        failedAfter,
        () -> Duration.ZERO,
        COPY_LIMIT,
        false,
        true,
        ArchiveBacklog.NONE,
        protocol,
        RetentionLimits.DEFAULT,
        List::of);
  }

  public StorageOptions(Duration checkpointInterval, int logSegmentsMax) {
    this(checkpointInterval, logSegmentsMax, Duration.ofSeconds(4), Options.DEFAULT);
  }

  public StorageOptions withLimits(Pace.Limit copies, int logSegments) {
    return new StorageOptions(
        checkpointInterval,
        logSegments,
        failedAfter,
        rebuildAfter,
        copies,
        queriesRoutes,
        admits,
        backlog,
        protocol,
        retention,
        leaderZones);
  }

  /// Returns a copy with the given MemDS and global admission control roles.
  public StorageOptions withRoles(boolean memds, boolean admission) {
    return new StorageOptions(
        checkpointInterval,
        logSegmentsMax,
        failedAfter,
        rebuildAfter,
        copyLimit,
        !memds,
        admission,
        backlog,
        protocol,
        retention,
        leaderZones);
  }

  /// Returns a copy for a node whose log is archived.
  public StorageOptions withArchiveBacklog(ArchiveBacklog next) {
    return new StorageOptions(
        checkpointInterval,
        logSegmentsMax,
        failedAfter,
        rebuildAfter,
        copyLimit,
        queriesRoutes,
        admits,
        next,
        protocol,
        retention,
        leaderZones);
  }

  public StorageOptions withRebuildAfter(Supplier<Duration> wait) {
    return new StorageOptions(
        checkpointInterval,
        logSegmentsMax,
        failedAfter,
        wait,
        copyLimit,
        queriesRoutes,
        admits,
        backlog,
        protocol,
        retention,
        leaderZones);
  }

  public StorageOptions withRetention(RetentionLimits next) {
    return new StorageOptions(
        checkpointInterval,
        logSegmentsMax,
        failedAfter,
        rebuildAfter,
        copyLimit,
        queriesRoutes,
        admits,
        backlog,
        protocol,
        next,
        leaderZones);
  }

  public StorageOptions withSites(Duration roundTrip, List<String> leaders) {
    return new StorageOptions(
        checkpointInterval,
        logSegmentsMax,
        failedAfter,
        rebuildAfter,
        copyLimit,
        queriesRoutes,
        admits,
        backlog,
        protocol.withRoundTrip(roundTrip),
        retention,
        () -> leaders);
  }

  public StorageOptions withLeaderZones(Supplier<List<String>> leaders) {
    return new StorageOptions(
        checkpointInterval,
        logSegmentsMax,
        failedAfter,
        rebuildAfter,
        copyLimit,
        queriesRoutes,
        admits,
        backlog,
        protocol,
        retention,
        leaders);
  }

  /// Returns the position of a zone among the leader zones. All others share the last position.
  int leaderRank(String zone) {
    List<String> leaders = leaderZones.get();
    return leaders.contains(zone) ? leaders.indexOf(zone) : leaders.size();
  }
}
