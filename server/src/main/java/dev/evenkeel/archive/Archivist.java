package dev.evenkeel.archive;

import dev.evenkeel.environment.Clock;
import dev.evenkeel.environment.Routine;
import dev.evenkeel.environment.Tasks;
import dev.evenkeel.model.Restoration;
import dev.evenkeel.model.Table;
import dev.evenkeel.replica.StorageReplica;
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
public final class Archivist implements AutoCloseable {
  private static final System.Logger LOGGER = System.getLogger(Archivist.class.getName());

  /// Maximum number of groups archived concurrently.
  private static final int AT_ONCE = 8;

  private static final int SNAPSHOTS_AT_ONCE = 2;
  private static final Duration SOON = Duration.ofSeconds(1);

  private final ArchiveParts parts;
  private final Clock clock;
  private final RandomGenerator random;
  private final Faults faults;
  private final WantedTables tables;
  private final Map<Long, GroupArchivist> groups = new ConcurrentHashMap<>();
  private final Routine logs;
  private final Routine snapshots;

  /// Watermarks of the groups that this process leads or has led.
  private final Progress progress = new Progress();

  /// Whether the next iteration should archive immediately because something may be waiting for it.
  private final AtomicBoolean isUrgent = new AtomicBoolean(true);

  /// The last logged failure of each activity, used to suppress repeated log lines.
  private final Map<String, String> told = new ConcurrentHashMap<>();

  /// The archived tables by table ID, as of the last iteration.
  private volatile Map<Long, Wanted> wanted = Map.of();

  /// When the archive was last fully caught up. This field and the next two use the monotonic
  /// clock.
  private volatile long levelAt;

  private long followedAt;
  private long archivedAt;

  public Archivist(ArchiveParts parts) {
    this.parts = parts;
    this.clock = parts.time();
    this.faults = new Faults(parts.telemetry());
    this.tables = new WantedTables(parts);
    this.random = parts.environment().entropy().stream("archive");
    this.levelAt = clock.monotonicNanos();
    this.followedAt = levelAt;
    this.archivedAt = levelAt;
    Tasks tasks = parts.environment().tasks();
    this.logs = Routine.onCall(tasks, "archive", this::look);
    this.snapshots =
        Routine.onCall(tasks, "snapshots", () -> attempt("a snapshot", this::snapshots));
    parts.catalogue().onChange(this::hurry);
    parts
        .telemetry()
        .gauge(
            "archive.lag.seconds",
            "Seconds since the archive was last caught up with the groups this node leads.",
            this::lagSeconds);
  }

  public void start() {
    logs.start();
    snapshots.start();
  }

  @Override
  public void close() {
    logs.close();
    snapshots.close();
  }

  /// Returns the seconds since the archive was last caught up with all locally led groups.
  public double lagSeconds() {
    return (clock.monotonicNanos() - levelAt) / 1e9;
  }

  private void hurry() {
    isUrgent.set(true);
    logs.wake();
  }

  private void look() {
    Duration every = parts.options().pace().archived();
    long now = clock.monotonicNanos();
    if (isUrgent.getAndSet(false)
        || now - archivedAt >= every.toNanos()
        || isAwaited()
        || hasNewcomer()) {
      archivedAt = now;
      attempt("the log", this::archive);
    }
    if (!logs.isClosed()) {
      logs.wakeAfter(!wanted.isEmpty() && every.compareTo(SOON) < 0 ? every : SOON);
    }
  }

  /// Whether a group has gained a local leader since the last iteration. Its table cannot be
  /// restored until the group has a watermark.
  private boolean hasNewcomer() {
    return !wanted.isEmpty()
        && parts.replicas().stream()
            .anyMatch(each ->
                wanted.containsKey(each.partition().table())
                    && each.serves()
                    && progress.of(each.group()).equals(Progress.Mark.NONE));
  }

  /// Whether a point-in-time restore is waiting for recent commits to be archived.
  private boolean isAwaited() {
    return parts.catalogue().tables().stream()
        .map(Table::restoration)
        .anyMatch(each ->
            each != null
                && each.phase() == Restoration.Phase.LOADING
                && each.backupArn().isEmpty()
                && !each.waits());
  }

  private void attempt(String what, SideBySide.Job job) {
    try {
      job.run();
      told.remove(what);
    } catch (IOException | RuntimeException e) {
      String why = Objects.requireNonNullElse(e.getMessage(), e.toString());
      if (!why.equals(told.put(what, why)) && !logs.isClosed()) {
        LOGGER.log(System.Logger.Level.WARNING, "cannot archive " + what + ", will retry: " + why);
      }
    }
  }

  private void archive() throws IOException {
    long begun = clock.monotonicNanos();
    wanted = tables.now();
    boolean follows = begun - followedAt > parts.options().pace().helpsAfter().toNanos();
    followedAt = follows ? begun : followedAt;
    SortedMap<Long, StorageReplica> agents = agents();
    groups.keySet().retainAll(agents.keySet());
    AtomicBoolean isLevel = new AtomicBoolean(true);
    List<SideBySide.Job> jobs = new ArrayList<>();
    for (StorageReplica replica : agents.values()) {
      if (leads(replica)) {
        jobs.add(() -> isLevel.compareAndSet(true, lead(replica)));
      } else {
        of(replica).yields();
        if (follows) {
          jobs.add(() -> of(replica).follow(replica));
        }
      }
    }
    try {
      SideBySide.run(parts.environment().tasks(), "archive", AT_ONCE, jobs);
    } finally {
      release();
      if (!jobs.isEmpty()) {
        progress.forget(this::isGone);
        progress.write(parts.archive(), parts.node());
      }
    }
    levelAt = isLevel.get() ? begun : levelAt;
  }

  /// Picks one replica of each archived group, preferring a local leader. All replicas of these
  /// groups retain their log from now on.
  private SortedMap<Long, StorageReplica> agents() {
    SortedMap<Long, StorageReplica> agents = new TreeMap<>();
    for (StorageReplica replica : parts.replicas()) {
      if (wanted.containsKey(replica.partition().table()) && replica.state().isServing()) {
        replica.progress().archived().retain();
        agents.merge(replica.group(), replica, (one, other) -> leads(other) ? other : one);
      } else {
        replica.progress().archived().release(Long.MAX_VALUE);
      }
    }
    return agents;
  }

  private void release() {
    for (StorageReplica replica : parts.replicas()) {
      @Nullable GroupArchivist group = groups.get(replica.group());
      if (group != null) {
        replica.progress().archived().release(group.slot());
      }
    }
  }

  /// Whether this replica archives as its group's leader. Once a group has ended, no lease is
  /// required.
  private static boolean leads(StorageReplica replica) {
    return replica.state().hasEnded() ? replica.lineage().tellsChanges() : replica.serves();
  }

  private GroupArchivist of(StorageReplica replica) {
    return groups.computeIfAbsent(
        replica.group(), group -> new GroupArchivist(parts, group, faults));
  }

  /// Archives a leader's log and returns whether the archive is as current as it can be.
  private boolean lead(StorageReplica replica) throws IOException {
    Wanted table = Objects.requireNonNull(wanted.get(replica.partition().table()));
    GroupArchivist group = of(replica);
    if (replica.progress().archived().birth() > 0
        && table.table().origin(replica.group()) == null) {
      // The cached catalogue is stale.
      return false;
    }
    // A replica that holds the lease at this time knows of every earlier commit, by any node's
    // clock.
    long until = clock.wallMicros() - Coverage.CLOCKS;
    boolean serves = replica.serves();
    boolean isLevel = group.lead(replica, table);
    if (serves && isLevel) {
      progress.add(replica.group(), new Progress.Mark(until, group.slot()));
    }
    if (serves && group.wantsSnapshot()) {
      snapshots.wake();
    }
    return isLevel || !serves;
  }

  private void snapshots() throws IOException {
    List<SideBySide.Job> jobs = new ArrayList<>();
    for (StorageReplica replica : parts.replicas()) {
      @Nullable GroupArchivist group = groups.get(replica.group());
      @Nullable Wanted table = wanted.get(replica.partition().table());
      if (group != null && table != null && group.wantsSnapshot() && replica.serves()) {
        int chance = random.nextInt();
        jobs.add(() -> {
          group.snapshot(replica, table, chance);
          if (!group.wantsSnapshot()) {
            hurry();
          }
        });
      }
    }
    SideBySide.run(parts.environment().tasks(), "snapshot", SNAPSHOTS_AT_ONCE, jobs);
  }

  private boolean isGone(long group) {
    return parts.here().stream().allMatch(node -> node.replica(group) == null);
  }
}
