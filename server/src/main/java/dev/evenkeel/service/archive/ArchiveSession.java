package dev.evenkeel.service.archive;

import dev.evenkeel.cluster.message.ArchiveMessage;
import dev.evenkeel.cluster.message.ArchivePosition;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Backup;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A process's archiving in one timeline and format. Methods block unless noted otherwise.
final class ArchiveSession {
  /// Maximum number of groups archived concurrently.
  private static final int CONCURRENCY = 16;

  private static final Duration POSITIONS_TIMEOUT = Duration.ofSeconds(2);

  private final ArchiveContext context;
  private final RegionArchive archive;
  private final ArchiveFaults faults;
  private final LogWriter writer;
  private final Map<Long, GroupArchiver> groups = new ConcurrentHashMap<>();

  /// Watermarks of the groups that this process leads or has led.
  private final ArchiveWatermarks watermarks = new ArchiveWatermarks();

  /// Whether the groups that existed when the session began have their archivers.
  private boolean hasBegun;

  /// When the current pass began, on the monotonic clock.
  private volatile long passAt;

  private volatile boolean isEnded;

  /// @param isChained whether to write the format of cluster version 3
  ArchiveSession(
      ArchiveContext context, RegionArchive archive, ArchiveFaults faults, boolean isChained)
      throws IOException {
    this.context = context;
    this.archive = archive;
    this.faults = faults;
    if (isChained) {
      Coverage coverage = new Coverage(archive);
      watermarks.addAll(coverage.watermarks());
      this.writer = new Journal(context, archive, coverage.journals());
    } else {
      this.writer = new LogWriter.PerGroup(archive, context.node());
    }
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

  LogWriter writer() {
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

  /// Whether the timeline has turned out to hold another history. Does not block.
  boolean isEnded() {
    return isEnded;
  }

  /// Handles archived entries that differ from a replica's. Cluster version 2 has no timelines, so
  /// it only reports them.
  void onForeignHistory(long group) throws IOException {
    reportMismatch(group);
    if (writer instanceof Journal journal) {
      isEnded = true;
      journal.abandon();
      throw new IOException("timeline " + archive.region() + " has ended");
    }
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
    groups.keySet().retainAll(replicas.keySet());
    Map<Long, ArchivePosition> reported =
        follows && writer.isChained() ? leadersPositions(replicas.values()) : Map.of();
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
        if (follows) {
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
    return isCaughtUp.get();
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
    if (serves && slot >= 0) {
      watermarks.add(replica.group(), new ArchiveWatermarks.Watermark(until, slot));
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
  /// have missed the end of their logs.
  private void forgetGoneGroups() {
    Set<Long> gone = watermarks.groups().stream().filter(this::isGone).collect(Collectors.toSet());
    try {
      for (Backup backup : gone.isEmpty() ? List.<Backup>of() : context.backups().all()) {
        if (backup.hasLog()) {
          backup.table().schema().partitioning().groups().forEach(gone::remove);
        }
      }
      watermarks.forget(gone);
    } catch (ApiException _) {
      // The catalogue is unavailable. A later pass forgets them.
    }
  }

  private boolean isGone(long group) {
    return context.localNodes().stream().allMatch(node -> node.replica(group) == null);
  }
}
