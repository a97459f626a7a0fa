package dev.evenkeel.service.archive;

import dev.evenkeel.cluster.message.ArchiveMessage;
import dev.evenkeel.cluster.message.ArchivePosition;
import dev.evenkeel.cluster.message.ArchiveProgress;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.RecoveryWindow;
import dev.evenkeel.data.model.Split;
import dev.evenkeel.engine.rpc.CallOutcome;
import dev.evenkeel.platform.task.Parallel;
import dev.evenkeel.replication.replica.StorageReplica;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A process's archiving in one timeline. Methods block unless noted otherwise.
final class ArchiveSession {
  /// Maximum number of groups archived concurrently.
  private static final int CONCURRENCY = 16;

  private static final Duration POSITIONS_TIMEOUT = Duration.ofSeconds(2);

  private final ArchiveContext context;
  private final RegionArchive archive;
  private final ArchiveFaults faults;
  private final Journal writer;
  private final ClockSteps steps;
  private final Map<Long, GroupArchiver> groups = new ConcurrentHashMap<>();

  /// Watermarks of the groups that this process leads or has led.
  private final ArchiveWatermarks watermarks = new ArchiveWatermarks();

  /// The groups whose end this process has written, and not yet checked for a duplicate.
  private final Set<Long> justEnded = ConcurrentHashMap.newKeySet();

  /// Whether the groups that existed when the session began have their archivers.
  private boolean hasBegun;

  /// When the current pass began, on the monotonic clock.
  private volatile long passAt;

  private volatile boolean isEnded;

  /// The highest time in the watermarks of earlier runs.
  private final long inheritedMicros;

  /// The groups whose end the archive has recorded, read at most once per pass.
  private volatile @Nullable Set<Long> ended;

  /// The groups whose watermark only this node may have, and no recorded end replaces.
  private final Set<Long> unended = new ConcurrentSkipListSet<>();

  /// When each of those groups was found to have left this process, on the monotonic clock.
  private final Map<Long, Long> leftAt = new HashMap<>();

  /// The time that the current pass archives at least, and the groups that it has archived so far.
  private volatile long passMicros;

  private final Set<Long> passed = new ConcurrentSkipListSet<>();

  /// When this process last could not write to the archive, on the monotonic clock.
  private volatile long failedAt;

  ArchiveSession(
      ArchiveContext context, RegionArchive archive, ArchiveFaults faults, ClockSteps steps)
      throws IOException {
    this.context = context;
    this.archive = archive;
    this.faults = faults;
    this.steps = steps;
    this.failedAt = context.time().monotonicNanos();
    Coverage coverage = new Coverage(archive);
    List<JournalObject> journal =
        coverage.journals().stream().filter(each -> each.node() == context.node()).toList();
    steps.resume(coverage);
    this.inheritedMicros = coverage.watermarks().newestMicros();
    long now = context.time().wallMicros();
    long lag = TimeUnit.MICROSECONDS.convert(context.options().timing().archiveInterval());
    if (inheritedMicros > 0 && now - inheritedMicros > lag + RecoveryWindow.CLOCK_STEP_MAX) {
      steps.onSkipped(inheritedMicros, now);
    }
    ArchiveWatermarks own = new ArchiveWatermarks();
    own.read(archive, journal);
    unended.addAll(own.groups());
    watermarks.addAll(coverage.watermarks());
    this.writer = new Journal(context, archive, coverage.journals());
  }

  ArchiveContext context() {
    return context;
  }

  RegionArchive archive() {
    return archive;
  }

  ArchiveFaults faults() {
    return faults;
  }

  Journal writer() {
    return writer;
  }

  /// Opens a view of the archive that is no older than the current pass.
  ArchiveReader reader() throws IOException {
    return context.readers().open(archive.region(), passAt);
  }

  /// Returns null if the group is not archived here. Does not block.
  @Nullable GroupArchiver group(long group) {
    return groups.get(group);
  }

  /// Does not block.
  boolean hasWatermark(long group) {
    return !watermarks.of(group).equals(ArchiveWatermarks.Watermark.NONE);
  }

  long inheritedMicros() {
    return inheritedMicros;
  }

  /// Whether any process has recorded the end of the group's log before this pass.
  boolean hasEnd(long group) throws IOException {
    @Nullable Set<Long> known = ended;
    if (known == null) {
      known = Gap.ends(archive).keySet();
      ended = known;
    }
    return known.contains(group);
  }

  /// Does not block.
  void onEndWritten(long group) {
    justEnded.add(group);
  }

  /// A new leader also writes an end while its predecessor's is on the way, and two ends would mean
  /// damage. The earliest stays, because restores stop there.
  private void deleteDuplicateEnds() throws IOException {
    Map<Long, List<Gap>> ends = Gap.ends(archive);
    for (long group : new TreeSet<>(justEnded)) {
      List<String> later =
          ends.getOrDefault(group, List.of()).stream()
              .skip(1)
              .map(end -> end.name(archive.layout()))
              .toList();
      if (!later.isEmpty()) {
        archive.objects().delete(later);
      }
      justEnded.remove(group);
    }
  }

  /// Does not block.
  void onFailure() {
    failedAt = context.time().monotonicNanos();
  }

  /// Does not block.
  boolean hasWorkedFor(Duration time) {
    return context.time().monotonicNanos() - failedAt > time.toNanos();
  }

  /// Whether the timeline has turned out to hold another history. Does not block.
  boolean isEnded() {
    return isEnded;
  }

  /// Handles archived entries that differ from a replica's.
  void onForeignHistory(long group) throws IOException {
    reportMismatch(group);
    isEnded = true;
    writer.abandon();
    throw new IOException("timeline " + archive.region() + " has ended");
  }

  void reportMismatch(long group) {
    faults.report(
        ArchiveFaults.Kind.MISMATCH,
        "the archived log of group " + group + " differs from this node's log");
  }

  /// Makes one pass over the archived groups. Must not be called concurrently.
  ///
  /// @param replicas one replica of each group, preferably its leader
  /// @param requirements by table ID
  /// @param follows whether to check the groups that other processes lead, too
  /// @return whether the archive is as current as it can be
  boolean archive(
      SortedMap<Long, StorageReplica> replicas,
      Map<Long, ArchiveRequirement> requirements,
      boolean follows)
      throws IOException {
    passAt = context.environment().clock().monotonicNanos();
    passMicros = context.time().wallMicros() - Coverage.CLOCK_SKEW_MAX;
    passed.clear();
    ended = null;
    recordClockGaps(replicas.values());
    groups.keySet().retainAll(replicas.keySet());
    // Once a table is gone, an earlier end may be an audit's record of damage.
    justEnded.retainAll(replicas.keySet());
    Map<Long, ArchivePosition> reported = follows ? leadersPositions(replicas.values()) : Map.of();
    AtomicBoolean isCaughtUp = new AtomicBoolean(true);
    List<Parallel.Job> jobs = new ArrayList<>();
    for (StorageReplica replica : replicas.values()) {
      GroupArchiver group =
          groups.computeIfAbsent(replica.group(), id -> new GroupArchiver(this, id, hasBegun));
      if (leads(replica)) {
        ArchiveRequirement table =
            Objects.requireNonNull(requirements.get(replica.partition().table()));
        jobs.add(() -> isCaughtUp.compareAndSet(true, archiveAsLeader(group, replica, table)));
      } else {
        group.onLeadershipLost();
        if (group.takeDrainRequest()) {
          jobs.add(() -> group.drain(replica, null));
        } else if (follows) {
          jobs.add(() -> group.archiveAsFollower(replica, reported.get(replica.group())));
        }
      }
    }
    hasBegun = true;
    try {
      Parallel.run(
          context.environment().tasks(), context.telemetry().bugs(), "archive", CONCURRENCY, jobs);
    } finally {
      if (!jobs.isEmpty()) {
        forgetGoneGroups();
        writer.publish(watermarks);
      }
    }
    if (!justEnded.isEmpty()) {
      deleteDuplicateEnds();
    }
    return isCaughtUp.get();
  }

  /// Returns the result of the pass that has just succeeded. Does not block.
  ArchiveProgress progress(Collection<StorageReplica> replicas) {
    List<Long> complete = new ArrayList<>();
    List<Long> broken = new ArrayList<>();
    for (StorageReplica replica : replicas) {
      @Nullable GroupArchiver group = groups.get(replica.group());
      if (group != null && leads(replica) && group.isBroken()) {
        broken.add(replica.group());
      } else if (passed.contains(replica.group())) {
        complete.add(replica.group());
      }
    }
    long interval = context.options().timing().archiveInterval().toMillis();
    return new ArchiveProgress(archive.region(), interval, passMicros, complete, broken);
  }

  /// Until a split's child has a snapshot, its log is of use only with the end of its parent's,
  /// which another node may have to archive.
  private boolean awaitsParent(GroupArchiver group, StorageReplica replica, Partitioning table) {
    @Nullable ArchivePosition position = group.durable();
    if (replica.progress().archived().startSlot() == 0
        || (position != null && position.snapshotSlot() >= 0)) {
      return false;
    }
    @Nullable Split origin = table.origin(replica.group());
    return origin == null
        || context.localNodes().stream()
            .flatMap(node -> Stream.ofNullable(node.replica(origin.parent())))
            .anyMatch(parent -> parent.progress().archived().isBehind());
  }

  /// Must precede the entries and watermarks that follow the clock's step.
  private void recordClockGaps(Collection<StorageReplica> replicas) throws IOException {
    for (var next = steps.unrecorded(); next != null; next = steps.unrecorded()) {
      Gap gap = next.gap();
      if (!next.isStartKnown()) {
        try (ArchiveReader reader = reader()) {
          gap = ClockJump.extend(gap, reader, replicas);
        }
      }
      gap.write(archive);
      steps.onRecorded(next);
      if (gap.group() == Gap.CLOCK) {
        faults.alarm(ArchiveFaults.Kind.GAP, gap.describe());
      }
    }
  }

  /// Archives what the replicas have applied, whether or not they lead. Needs no quorum, and may
  /// run concurrently with a pass.
  void drain(Collection<StorageReplica> replicas) throws IOException {
    Map<Long, ArchivePosition> reported = leadersPositions(replicas);
    List<Parallel.Job> jobs = new ArrayList<>();
    for (StorageReplica replica : replicas) {
      GroupArchiver group =
          groups.computeIfAbsent(replica.group(), id -> new GroupArchiver(this, id, hasBegun));
      jobs.add(() -> group.drain(replica, reported.get(replica.group())));
    }
    try {
      Parallel.run(
          context.environment().tasks(), context.telemetry().bugs(), "archive", CONCURRENCY, jobs);
    } finally {
      writer.flush();
    }
  }

  /// Whether this replica archives as its group's leader. Once a group has ended, no lease is
  /// required.
  static boolean leads(StorageReplica replica) {
    return replica.state().isSplit() ? replica.lineage().deliversChanges() : replica.serves();
  }

  private boolean archiveAsLeader(
      GroupArchiver group, StorageReplica replica, ArchiveRequirement table) throws IOException {
    if (replica.progress().archived().startSlot() > 0
        && table.table().origin(replica.group()) == null) {
      // The cached catalogue is stale.
      return false;
    }
    // A replica that holds the lease at this time knows of every earlier commit, by any node's
    // clock.
    long until = context.time().wallMicros() - Coverage.CLOCK_SKEW_MAX;
    boolean serves = replica.serves();
    long slot = group.archiveAsLeader(replica, table);
    if (serves && slot >= 0 && steps.isSettled()) {
      watermarks.add(replica.group(), new ArchiveWatermarks.Watermark(until, slot));
      if (table.isDeleting() && !replica.schema().isRetired()) {
        unended.remove(replica.group());
      } else {
        unended.add(replica.group());
      }
      if (!awaitsParent(group, replica, table.table())) {
        passed.add(replica.group());
      }
    }
    return slot >= 0 || !serves;
  }

  /// Asks the leaders of the groups whose entries are not known to be archived.
  private Map<Long, ArchivePosition> leadersPositions(Collection<StorageReplica> replicas) {
    SortedMap<Long, List<Long>> byLeader = new TreeMap<>();
    for (StorageReplica replica : replicas) {
      if (!leads(replica) && replica.leader() != 0 && replica.progress().archived().isBehind()) {
        byLeader.computeIfAbsent(replica.leader(), _ -> new ArrayList<>()).add(replica.group());
      }
    }
    context.localNodes().forEach(node -> byLeader.remove(node.self()));
    List<CompletableFuture<CallOutcome<NodeMessage>>> calls = new ArrayList<>();
    byLeader.forEach((leader, asked) -> {
      CompletableFuture<CallOutcome<NodeMessage>> call = new CompletableFuture<>();
      calls.add(call);
      context
          .localNodes()
          .messenger()
          .call(
              leader,
              new ArchiveMessage.GetPositions(archive.region(), asked),
              POSITIONS_TIMEOUT,
              call::complete);
    });
    Map<Long, ArchivePosition> positions = new HashMap<>();
    for (CompletableFuture<CallOutcome<NodeMessage>> call : calls) {
      if (call.join()
          instanceof CallOutcome.Responded<NodeMessage>(ArchiveMessage.Positions response)) {
        positions.putAll(response.byGroup());
      }
    }
    return positions;
  }

  /// Keeps the watermarks of deleted tables that can still be restored, because the archive may
  /// have missed the end of their logs. That includes every table until its history has expired and
  /// waited for its deletion.
  private void forgetGoneGroups() {
    Set<Long> gone = watermarks.groups().stream().filter(this::isGone).collect(Collectors.toSet());
    ArchiveOptions.Timing timing = context.options().timing();
    long keptNanos = timing.retention().plus(timing.deletionWait()).toNanos();
    long now = context.time().monotonicNanos();
    leftAt.keySet().retainAll(gone);
    gone.removeIf(group ->
        unended.contains(group) && now - leftAt.computeIfAbsent(group, _ -> now) < keptNanos);
    try {
      for (Backup backup : gone.isEmpty() ? List.<Backup>of() : context.backups().all()) {
        if (backup.hasLog()) {
          backup.table().schema().partitioning().groups().forEach(gone::remove);
        }
      }
      watermarks.forget(gone);
      unended.removeAll(gone);
    } catch (ApiException _) {
      // The catalogue is unavailable. A later pass forgets them.
    }
  }

  private boolean isGone(long group) {
    return !context.localNodes().hosts(group);
  }
}
