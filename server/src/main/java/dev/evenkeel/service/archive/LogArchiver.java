package dev.evenkeel.service.archive;

import dev.evenkeel.cluster.message.ArchiveMessage;
import dev.evenkeel.cluster.message.ArchivePosition;
import dev.evenkeel.cluster.message.ArchiveProgress;
import dev.evenkeel.cluster.message.MessageHandler;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.data.model.RestoreState;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.task.Parallel;
import dev.evenkeel.platform.task.TaskRunner;
import dev.evenkeel.platform.telemetry.Bugs;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.LocalNodes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// Archives the logs of partitions that have replicas in this process. Snapshots and compactions
/// are slow, so each has a loop of its own.
public final class LogArchiver implements MessageHandler<ArchiveMessage>, AutoCloseable {
  private static final System.Logger LOGGER = System.getLogger(LogArchiver.class.getName());

  /// How long a shutdown waits for a slow archive.
  private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(10);

  private static final int DRAIN_ROUNDS_MAX = 3;

  private static final int SNAPSHOT_CONCURRENCY = 4;

  /// A snapshot up to this size takes little memory, and its time is spent on request latency.
  private static final long SMALL_SNAPSHOT_BYTES = 1 << 20;

  private static final int SMALL_SNAPSHOT_CONCURRENCY = 32;
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /// An iteration visits all groups, so with more than this, even urgent ones wait for the next
  /// poll.
  private static final int FEW_GROUPS = 1_000;

  /// A restore to a time that is older than this does not wait for the archiver.
  private static final Duration RECENT = Duration.ofMinutes(10);

  private final ArchiveContext context;
  private final ArchiveGuard guard;
  private final MessageHandler<ArchiveProgress> progressHandler;
  private final Clock clock;
  private final TimelineConflict conflict;
  private final ArchiveFaults faults;
  private final ArchivedTables tables;
  private final ClockSteps steps;
  private final Semaphore snapshotBuffers;

  /// Guards `claim`, `conflict` and the replacement of the session.
  private final ReentrantLock lock = new ReentrantLock();

  private final BackgroundTask clockWatch =
      BackgroundTask.every("archive-clock", POLL_INTERVAL, this::observeClock);
  private final BackgroundTask logs = BackgroundTask.onDemand("log-archiver", this::runOnce);
  private final BackgroundTask snapshots =
      BackgroundTask.onDemand("snapshot-archiver", this::takeSnapshots);
  private final BackgroundTask compaction =
      BackgroundTask.onDemand("journal-compactor", this::compact);

  /// Whether the next iteration should archive immediately because something may be waiting for it.
  private final AtomicBoolean isUrgent = new AtomicBoolean(true);

  /// Null until there is something to archive.
  private volatile @Nullable ArchiveSession session;

  /// Null until the timeline is claimed.
  private @Nullable WriterClaim claim;

  /// The archived tables by table ID, as of the last iteration.
  private volatile Map<Long, ArchiveRequirement> requirements = Map.of();

  /// The number of groups in the last iteration.
  private volatile int groups;

  private volatile long snapshotsUpTo;
  private volatile String problem = "";

  /// Whether the latest upload failed. Accessed only by the log task.
  private boolean hasFailed;

  /// When the archive was last fully caught up. This field and the next two use the monotonic
  /// clock.
  private volatile long caughtUpAt;

  private long followedAt;
  private long archivedAt;

  /// @param progressHandler receives the progress that the other processes receive as a message
  public LogArchiver(
      ArchiveContext context, ArchiveGuard guard, MessageHandler<ArchiveProgress> progressHandler) {
    this.progressHandler = progressHandler;
    this.context = context;
    this.guard = guard;
    this.clock = context.time();
    this.faults = new ArchiveFaults(context);
    this.tables = new ArchivedTables(context);
    this.steps = new ClockSteps(clock);
    this.snapshotBuffers =
        new Semaphore(
            Math.clamp(
                context.environment().memory().jobBytes() / SnapshotProgress.BUFFER_BYTES,
                1,
                SNAPSHOT_CONCURRENCY),
            true);
    this.conflict =
        new TimelineConflict(context, faults, context.environment().entropy().stream("archive"));
    this.caughtUpAt = clock.monotonicNanos();
    this.followedAt = caughtUpAt;
    this.archivedAt = caughtUpAt;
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
    context.localNodes().first().dispatcher().register(ArchiveMessage.class, this);
    List.of(logs, snapshots, compaction, clockWatch).forEach(runner::start);
  }

  /// Returns the seconds since the archive was last caught up with all locally led groups.
  public double lagSeconds() {
    return (clock.monotonicNanos() - caughtUpAt) / 1e9;
  }

  /// Describes why uploads keep failing or cannot be restored by time, or returns an empty string.
  public String problem() {
    @Nullable Gap gap = steps.current();
    return problem.isEmpty() && gap != null
        ? gap.describe()
            + "; backups and the latest state can. To end that sooner, restore the region into a new cluster"
        : problem;
  }

  /// Returns the latest request for snapshots that this process has fulfilled.
  public long snapshotsUpTo() {
    return snapshotsUpTo;
  }

  private void observeClock() {
    @Nullable ArchiveSession current = session;
    context.localNodes().replicas().stream()
        .filter(each -> requirements.containsKey(each.partition().table()) && each.serves())
        .mapToLong(each -> each.state().newestCommit())
        .max()
        .ifPresentOrElse(
            newest ->
                steps.observe(Math.max(newest, current == null ? 0 : current.inheritedMicros())),
            steps::onIdle);
  }

  /// Archives the remaining entries before the process stops.
  @Override
  public void close() {
    Tasks tasks = context.environment().tasks();
    CompletableFuture<String> failure = new CompletableFuture<>();
    Tasks.Timer timer = tasks.after(DRAIN_TIMEOUT, () -> failure.complete("timed out"));
    tasks.fork(
        "archive-drain",
        () -> {
          try {
            drain(failure::isDone);
            failure.complete("");
          } catch (IOException | RuntimeException e) {
            failure.complete(String.valueOf(e.getMessage()));
          }
        });
    String reason = failure.join();
    timer.cancel();
    if (!reason.isEmpty()) {
      LOGGER.log(
          System.Logger.Level.WARNING,
          "the last writes may be missing from the archive until the next start: " + reason);
    }
  }

  /// Repeats while a group that this process still leads accepts writes from other routers.
  private void drain(BooleanSupplier isOver) throws IOException {
    Map<Long, ArchiveRequirement> archived = tables.current();
    List<StorageReplica> replicas =
        context.localNodes().replicas().stream()
            .filter(
                each -> archived.containsKey(each.partition().table()) && each.state().isServing())
            .toList();
    for (int round = 0;
        round < DRAIN_ROUNDS_MAX && !replicas.isEmpty() && !isOver.getAsBoolean();
        round++) {
      ArchiveSession current = lockedSession();
      current.drain(replicas);
      release(current);
      replicas =
          context.localNodes().replicas().stream()
              .filter(each ->
                  archived.containsKey(each.partition().table())
                      && each.serves()
                      && each.progress().archived().isBehind())
              .toList();
    }
  }

  private ArchiveSession lockedSession() throws IOException {
    lock.lock();
    try {
      return session();
    } finally {
      lock.unlock();
    }
  }

  void archiveNow() {
    isUrgent.set(true);
    if (groups < FEW_GROUPS) {
      logs.wake();
    }
  }

  private void runOnce() {
    Duration interval = context.options().timing().archiveInterval();
    long now = clock.monotonicNanos();
    if (isUrgent.getAndSet(false)
        || now - archivedAt >= interval.toNanos()
        || isRestoreWaiting()
        || isExportWaiting()
        || steps.unrecorded() != null
        || isLeaderWaiting()) {
      archivedAt = now;
      try {
        archive();
        hasFailed = false;
        problem = "";
      } catch (IOException | RuntimeException e) {
        logs.reportIfUnexpected("cannot archive the log", e);
        // A single failure is not worth an operator's attention.
        problem = hasFailed ? "cannot archive the log: " + e.getMessage() : "";
        hasFailed = true;
        Optional.ofNullable(session).ifPresent(ArchiveSession::onFailure);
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

  /// Whether a locally led group cannot wait for the interval. A new leader's table cannot be
  /// restored until the group has a watermark, and a move waits for the entries that it omits.
  private boolean isLeaderWaiting() {
    @Nullable ArchiveSession current = session;
    return current != null
        && !requirements.isEmpty()
        && context.localNodes().replicas().stream()
            .anyMatch(each ->
                requirements.containsKey(each.partition().table())
                    && each.serves()
                    && (!current.hasWatermark(each.group())
                        || each.progress().archived().isAwaited()));
  }

  /// Whether a point-in-time restore is waiting for recent commits to be archived.
  private boolean isRestoreWaiting() {
    return context.loading().tables().stream()
        .map(Table::restoreState)
        .anyMatch(each ->
            each != null
                && each.phase() == RestoreState.Phase.LOADING
                && each.backupArn().isEmpty()
                && !each.isStalled()
                && clock.wallMillis() - each.restoreMillis() < RECENT.toMillis());
  }

  private boolean isExportWaiting() {
    return context.transfers().cachedRunning().stream()
        .anyMatch(
            each -> each.isExport() && clock.wallMillis() - each.startMillis() < RECENT.toMillis());
  }

  private void archive() throws IOException {
    long startedAt = clock.monotonicNanos();
    long requested = context.records().cached().snapshotsRequested();
    requirements = tables.current();
    SortedMap<Long, StorageReplica> replicas = archivingReplicas();
    groups = replicas.size();
    boolean isCaughtUp = true;
    if (!replicas.isEmpty()) {
      ArchiveSession current = lockedSession();
      // A new timeline changes the requirements.
      requirements = tables.current();
      replicas.values().removeIf(each -> !requirements.containsKey(each.partition().table()));
      observeClock();
      boolean follows =
          startedAt - followedAt > context.options().timing().takeoverDelay().toNanos();
      followedAt = follows ? startedAt : followedAt;
      try {
        isCaughtUp = current.archive(replicas, requirements, follows);
      } finally {
        release(current);
      }
      announce(current.progress(replicas.values()));
    }
    if (!dueSnapshots(_ -> true).isEmpty()) {
      snapshots.wake();
    }
    if (isCaughtUp && replicas.values().stream().allMatch(each -> hasFulfilled(each, requested))) {
      snapshotsUpTo = requested;
    }
    compaction.wake();
    faults.raisePending();
    caughtUpAt = isCaughtUp ? startedAt : caughtUpAt;
  }

  /// A busy node always has some snapshot due, so only the requested ones count. A group without a
  /// leader may be led here next.
  private boolean hasFulfilled(StorageReplica replica, long request) {
    @Nullable GroupArchiver group = Objects.requireNonNull(session).group(replica.group());
    return replica.state().isSplit()
        || (replica.serves()
            ? group != null && group.hasFulfilled(request)
            : replica.leader() != 0);
  }

  private void announce(ArchiveProgress progress) {
    if (!context.options().archivesAll()
        || (progress.complete().isEmpty() && progress.broken().isEmpty())) {
      return;
    }
    LocalNodes nodes = context.localNodes();
    progressHandler.onMessage(nodes.self(), progress);
    for (long peer : nodes.messenger().connected()) {
      nodes.messenger().send(peer, progress);
    }
  }

  /// Returns the session, replacing it if the timeline has changed.
  private ArchiveSession session() throws IOException {
    @Nullable ArchiveSession current = session;
    if (current != null && current.isEnded()) {
      conflict.resolve(current.archive().region());
      claim = null;
    }
    if (claim == null || !claim.archive().equals(context.archive()) || !claim.exists()) {
      claim = null;
      WriterClaim acquired = WriterClaim.acquire(context, conflict);
      conflict.onClaimed();
      context.records().refresh();
      claim = acquired;
    }
    RegionArchive archive = claim.archive();
    if (current == null || !current.archive().equals(archive)) {

      current = new ArchiveSession(context, archive, faults, steps);
      session = current;
    }
    return current;
  }

  /// Picks one replica of each archived group, preferring a local leader. All replicas of these
  /// groups retain their log from now on.
  private SortedMap<Long, StorageReplica> archivingReplicas() {
    SortedMap<Long, StorageReplica> archivingReplicas = new TreeMap<>();
    for (StorageReplica replica : context.localNodes().replicas()) {
      if (!requirements.containsKey(replica.partition().table())) {
        replica.progress().archived().release(Long.MAX_VALUE);
        continue;
      }
      replica.progress().archived().retain();
      if (replica.state().isServing()) {
        archivingReplicas.merge(
            replica.group(), replica, (one, other) -> ArchiveSession.leads(other) ? other : one);
      }
    }
    return archivingReplicas;
  }

  private void release(ArchiveSession current) {
    for (StorageReplica replica : context.localNodes().replicas()) {
      @Nullable GroupArchiver group = current.group(replica.group());
      if (group != null) {
        @Nullable ArchivePosition durable = group.durable();
        replica.progress().archived().release(durable == null ? 0 : durable.slot());
      }
    }
  }

  /// @param size selects groups by the bytes of their items
  private List<Parallel.Job> dueSnapshots(LongPredicate size) {
    @Nullable ArchiveSession current = session;
    List<Parallel.Job> jobs = new ArrayList<>();
    for (StorageReplica replica :
        current == null || requirements.isEmpty()
            ? List.<StorageReplica>of()
            : context.localNodes().replicas()) {
      @Nullable GroupArchiver group = Objects.requireNonNull(current).group(replica.group());
      @Nullable ArchiveRequirement table = requirements.get(replica.partition().table());
      if (group != null
          && table != null
          && group.needsSnapshot()
          && replica.serves()
          && size.test(replica.state().items().bytes())) {
        jobs.add(() -> {
          context.backupPace().admit();
          try (SnapshotProgress progress =
              new SnapshotProgress(context.backupPace(), snapshotBuffers)) {
            group.snapshot(replica, table, progress);
          }
          if (!group.needsSnapshot()) {
            archiveNow();
          }
        });
      }
    }
    return jobs;
  }

  private void takeSnapshots() {
    try {
      Tasks tasks = context.environment().tasks();
      Bugs bugs = context.telemetry().bugs();
      int smallConcurrency =
          Math.clamp(
              context.environment().memory().jobBytes() / (2 * SMALL_SNAPSHOT_BYTES),
              1,
              SMALL_SNAPSHOT_CONCURRENCY);
      List<Parallel.Job> small = dueSnapshots(bytes -> bytes <= SMALL_SNAPSHOT_BYTES);
      List<Parallel.Job> large = dueSnapshots(bytes -> bytes > SMALL_SNAPSHOT_BYTES);
      Parallel.run(
          tasks,
          bugs,
          "snapshots",
          2,
          List.<Parallel.Job>of(
              () -> Parallel.run(tasks, bugs, "small-snapshot", smallConcurrency, small),
              () -> Parallel.run(tasks, bugs, "snapshot", SNAPSHOT_CONCURRENCY, large)));
    } catch (IOException e) {
      snapshots.failed("cannot archive a snapshot", e);
    }
  }

  private void compact() throws IOException {
    @Nullable ArchiveSession current = session;
    if (current != null) {
      current.writer().compactIfDue();
    }
  }

  /// The group's leader is missing the entry. This replica may be moved before the takeover delay
  /// has passed, so it archives its entries at once. Blocks.
  private PlacementMessage.Result offer(long group, long slot) {
    if (LogHolders.local(context, group, slot) == null) {
      return new PlacementMessage.Declined("no such entry");
    }
    Optional.ofNullable(session).map(it -> it.group(group)).ifPresent(GroupArchiver::requestDrain);
    archiveNow();
    return PlacementMessage.Result.CONFIRMED;
  }

  @Override
  public void onRequest(long from, ArchiveMessage request, Consumer<NodeMessage> respond) {
    if (request instanceof ArchiveMessage.HoldsEntry(long group, long slot)) {
      context.environment().tasks().fork("archive-holds", () -> respond.accept(offer(group, slot)));
      return;
    }
    if (request instanceof ArchiveMessage.FindProbe probe) {
      context.environment().tasks().fork("archive-probe", () -> respond.accept(guard.find(probe)));
      return;
    }
    if (!(request instanceof ArchiveMessage.GetPositions(var timeline, var asked))) {
      throw unexpected(request);
    }
    SortedMap<Long, ArchivePosition> positions = new TreeMap<>();
    for (long group : asked) {
      archiver(timeline, group)
          .map(GroupArchiver::durable)
          .ifPresent(position -> positions.put(group, position));
    }
    respond.accept(new ArchiveMessage.Positions(positions));
  }

  @Override
  public void onMessage(long from, ArchiveMessage message) {
    if (!(message instanceof ArchiveMessage.Repair repair)) {
      throw unexpected(message);
    }
    archiver(repair.timeline(), repair.group()).ifPresent(group -> group.requestRepair(repair));
    snapshots.wake();
  }

  private Optional<GroupArchiver> archiver(String timeline, long group) {
    return Optional.ofNullable(session)
        .filter(current -> current.archive().region().equals(timeline))
        .map(current -> current.group(group));
  }
}
