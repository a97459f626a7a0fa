package dev.evenkeel.service.archive;

import dev.evenkeel.data.model.RestoreState;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.task.Parallel;
import dev.evenkeel.platform.task.TaskRunner;
import dev.evenkeel.replication.replica.StorageReplica;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Archives the logs of partitions that have replicas in this process. Also takes snapshots of
/// locally led partitions, in a separate loop because snapshots are slow.
public final class LogArchiver {

  /// Maximum number of groups archived concurrently.
  private static final int CONCURRENCY = 8;

  private static final int SNAPSHOT_CONCURRENCY = 2;
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private final ArchiveContext context;
  private final Clock clock;
  private final RandomGenerator random;
  private final ArchiveFaults faults;
  private final ArchivedTables tables;
  private final Map<Long, GroupArchiver> groups = new ConcurrentHashMap<>();
  private final BackgroundTask logs;
  private final BackgroundTask snapshots;

  /// Watermarks of the groups that this process leads or has led.
  private final ArchiveWatermarks watermarks = new ArchiveWatermarks();

  /// Whether the next iteration should archive immediately because something may be waiting for it.
  private final AtomicBoolean isUrgent = new AtomicBoolean(true);

  /// The archived tables by table ID, as of the last iteration.
  private volatile Map<Long, ArchiveRequirement> requirements = Map.of();

  /// When the archive was last fully caught up. This field and the next two use the monotonic
  /// clock.
  private volatile long caughtUpAt;

  private long followedAt;
  private long archivedAt;

  public LogArchiver(ArchiveContext context) {
    this.context = context;
    this.clock = context.time();
    this.faults = new ArchiveFaults(context.telemetry());
    this.tables = new ArchivedTables(context);
    this.random = context.environment().entropy().stream("archive");
    this.caughtUpAt = clock.monotonicNanos();
    this.followedAt = caughtUpAt;
    this.archivedAt = caughtUpAt;
    this.logs = BackgroundTask.onDemand("log-archiver", this::runOnce);
    this.snapshots = BackgroundTask.onDemand("snapshot-archiver", this::archiveSnapshots);
    context.covered().onChange(this::archiveNow);
    context.loading().onChange(this::archiveNow);
    context.backups().onChange(context.catalogue(), this::archiveNow);
    context
        .telemetry()
        .gauge(
            "archive.lag.seconds",
            "Seconds since the archive was last caught up with the groups this node leads.",
            this::lagSeconds);
  }

  public void start(TaskRunner runner) {
    runner.start(logs);
    runner.start(snapshots);
  }

  /// Returns the seconds since the archive was last caught up with all locally led groups.
  public double lagSeconds() {
    return (clock.monotonicNanos() - caughtUpAt) / 1e9;
  }

  private void archiveNow() {
    isUrgent.set(true);
    logs.wake();
  }

  private void runOnce() {
    Duration interval = context.options().timing().archiveInterval();
    long now = clock.monotonicNanos();
    if (isUrgent.getAndSet(false)
        || now - archivedAt >= interval.toNanos()
        || isRestoreWaiting()
        || hasNewLeader()) {
      archivedAt = now;
      try {
        archive();
      } catch (IOException | RuntimeException e) {
        isUrgent.set(true);
        logs.failed("cannot archive the log", e);
        return;
      }
    }
    logs.wakeAfter(
        !requirements.isEmpty() && interval.compareTo(POLL_INTERVAL) < 0
            ? interval
            : POLL_INTERVAL);
  }

  /// Whether a group has gained a local leader since the last iteration. Its table cannot be
  /// restored until the group has a watermark.
  private boolean hasNewLeader() {
    return !requirements.isEmpty()
        && context.localNodes().replicas().stream()
            .anyMatch(each ->
                requirements.containsKey(each.partition().table())
                    && each.serves()
                    && watermarks.of(each.group()).equals(ArchiveWatermarks.Watermark.NONE));
  }

  /// Whether a point-in-time restore is waiting for recent commits to be archived.
  private boolean isRestoreWaiting() {
    return context.loading().tables().stream()
        .map(Table::restoreState)
        .anyMatch(each ->
            each != null
                && each.phase() == RestoreState.Phase.LOADING
                && each.backupArn().isEmpty()
                && !each.isStalled());
  }

  private void archiveSnapshots() {
    try {
      takeSnapshots();
    } catch (IOException | RuntimeException e) {
      snapshots.failed("cannot archive a snapshot", e);
    }
  }

  private void archive() throws IOException {
    long startedAt = clock.monotonicNanos();
    requirements = tables.current();
    boolean follows = startedAt - followedAt > context.options().timing().takeoverDelay().toNanos();
    followedAt = follows ? startedAt : followedAt;
    SortedMap<Long, StorageReplica> archivingReplicas = archivingReplicas();
    groups.keySet().retainAll(archivingReplicas.keySet());
    AtomicBoolean isCaughtUp = new AtomicBoolean(true);
    List<Parallel.Job> jobs = new ArrayList<>();
    for (StorageReplica replica : archivingReplicas.values()) {
      if (leads(replica)) {
        jobs.add(() -> isCaughtUp.compareAndSet(true, archiveAsLeader(replica)));
      } else {
        archiver(replica).onLeadershipLost();
        if (follows) {
          jobs.add(() -> archiver(replica).archiveAsFollower(replica));
        }
      }
    }
    try {
      Parallel.run(context.environment().tasks(), "archive", CONCURRENCY, jobs);
    } finally {
      release();
      if (!jobs.isEmpty()) {
        watermarks.forget(this::isGone);
        watermarks.write(context.archive(), context.node());
      }
    }
    caughtUpAt = isCaughtUp.get() ? startedAt : caughtUpAt;
  }

  /// Picks one replica of each archived group, preferring a local leader. All replicas of these
  /// groups retain their log from now on.
  private SortedMap<Long, StorageReplica> archivingReplicas() {
    SortedMap<Long, StorageReplica> archivingReplicas = new TreeMap<>();
    for (StorageReplica replica : context.localNodes().replicas()) {
      if (requirements.containsKey(replica.partition().table()) && replica.state().isServing()) {
        replica.progress().archived().retain();
        archivingReplicas.merge(
            replica.group(), replica, (one, other) -> leads(other) ? other : one);
      } else {
        replica.progress().archived().release(Long.MAX_VALUE);
      }
    }
    return archivingReplicas;
  }

  private void release() {
    for (StorageReplica replica : context.localNodes().replicas()) {
      @Nullable GroupArchiver group = groups.get(replica.group());
      if (group != null) {
        replica.progress().archived().release(group.slot());
      }
    }
  }

  /// Whether this replica archives as its group's leader. Once a group has ended, no lease is
  /// required.
  private static boolean leads(StorageReplica replica) {
    return replica.state().isSplit() ? replica.lineage().deliversChanges() : replica.serves();
  }

  private GroupArchiver archiver(StorageReplica replica) {
    return groups.computeIfAbsent(
        replica.group(), group -> new GroupArchiver(context, group, faults));
  }

  /// Archives a leader's log and returns whether the archive is as current as it can be.
  private boolean archiveAsLeader(StorageReplica replica) throws IOException {
    ArchiveRequirement table =
        Objects.requireNonNull(requirements.get(replica.partition().table()));
    GroupArchiver group = archiver(replica);
    if (replica.progress().archived().startSlot() > 0
        && table.table().origin(replica.group()) == null) {
      // The cached catalogue is stale.
      return false;
    }
    // A replica that holds the lease at this time knows of every earlier commit, by any node's
    // clock.
    long until = clock.wallMicros() - Coverage.CLOCK_SKEW_MAX;
    boolean serves = replica.serves();
    boolean isCaughtUp = group.archiveAsLeader(replica, table);
    if (serves && isCaughtUp) {
      watermarks.add(replica.group(), new ArchiveWatermarks.Watermark(until, group.slot()));
    }
    if (serves && group.needsSnapshot()) {
      snapshots.wake();
    }
    return isCaughtUp || !serves;
  }

  private void takeSnapshots() throws IOException {
    List<Parallel.Job> jobs = new ArrayList<>();
    for (StorageReplica replica : context.localNodes().replicas()) {
      @Nullable GroupArchiver group = groups.get(replica.group());
      @Nullable ArchiveRequirement table = requirements.get(replica.partition().table());
      if (group != null && table != null && group.needsSnapshot() && replica.serves()) {
        int nonce = random.nextInt();
        jobs.add(() -> {
          group.snapshot(replica, table, nonce);
          if (!group.needsSnapshot()) {
            archiveNow();
          }
        });
      }
    }
    Parallel.run(context.environment().tasks(), "snapshot", SNAPSHOT_CONCURRENCY, jobs);
  }

  private boolean isGone(long group) {
    return context.localNodes().stream().allMatch(node -> node.replica(group) == null);
  }
}
