package dev.evenkeel.service.backup;

import dev.evenkeel.cluster.catalogue.BackupStore;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.BackupPositions;
import dev.evenkeel.data.model.BackupPositions.Loss;
import dev.evenkeel.data.model.BackupPositions.Position;
import dev.evenkeel.data.model.PartitionSet;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.task.Parallel;
import dev.evenkeel.replication.replica.ArchivedLog;
import dev.evenkeel.replication.replica.ReplicaState;
import dev.evenkeel.replication.replica.ScrubAccess;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.replica.TimeCuts;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.service.archive.ArchiveContext;
import dev.evenkeel.service.transaction.LiveOutcomes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Fixes the log positions of locally led partitions for new backups, and keeps the local replicas'
/// snapshots at those positions. It never uses the archive, so no upload can delay it.
public final class BackupPositioner {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /// How much later than a backup's creation time a position may be.
  private static final Duration PRECISION = Duration.ofSeconds(1);

  /// A snapshot pins memory and files, so a stalled backup that is older than this loses them.
  private static final Duration STALLED_AGE_MAX = Duration.ofHours(1);

  /// Positions without a backup are left by a crashed router once they are this old.
  private static final Duration ORPHAN_AGE = Duration.ofHours(1);

  private static final int CONCURRENCY = 32;

  /// Limits for one change of a record, whose item holds the additions until the next change.
  private static final int POSITIONS_MAX = 32;

  private static final int LOSSES_MAX = 1_000;

  private final ArchiveContext context;
  private final BackupStore backups;
  private final HeldSnapshots held;
  private final AtomicLong lastEntry;
  private final BackgroundTask task;
  private final CutPositions cuts;

  public BackupPositioner(ArchiveContext context, HeldSnapshots held, LiveOutcomes outcomes) {
    this.context = context;
    this.backups = context.backups();
    this.held = held;
    this.lastEntry =
        new AtomicLong(context.environment().entropy().stream("backup-entries").nextLong());
    this.task = BackgroundTask.onDemand("backup-positioner", this::runOnce);
    this.cuts = new CutPositions(context, held, outcomes, task::wake);
    backups.onChange(context.catalogue(), task::wake);
  }

  public BackgroundTask task() {
    return task;
  }

  private void runOnce() throws IOException {
    List<Backup> creating = backups.inState(Backup.State.CREATING);
    Map<String, BackupPositions> records = backups.positions().all();
    Map<String, Set<Position>> needed = new HashMap<>();
    List<Parallel.Job> jobs = new ArrayList<>();
    List<TimeCuts.Cut> times = new ArrayList<>();
    for (Backup backup : creating) {
      if (backup.type() == Backup.Type.USER) {
        BackupPositions positions = records.getOrDefault(backup.id(), BackupPositions.NONE);
        needed.put(
            backup.id(),
            new HashSet<>(isTooCostly(backup) ? List.of() : positions.unsaved(backup)));
        if (positions.cutMicros() > 0) {
          times.add(CutPositions.cut(backup, positions));
        }
        jobs.add(() -> collect(backup, positions));
        jobs.add(() -> fix(backup, positions));
        task.wakeAfter(POLL_INTERVAL);
      }
    }
    context.localNodes().forEach(node -> node.cuts().set(times));
    held.release((id, position) -> !needed.getOrDefault(id, Set.of()).contains(position));
    runAll(context, jobs);
    if (context.isSystemLeader().getAsBoolean()) {
      records.keySet().stream()
          .filter(id -> !needed.containsKey(id) && hasEnded(id))
          .forEach(backups.positions()::remove);
    }
  }

  private boolean isTooCostly(Backup backup) throws IOException {
    return backup.isStalled()
        && (context.trustedTime().wallMillis() - backup.createdMillis() > STALLED_AGE_MAX.toMillis()
            || !context.localNodes().first().reserve().hasSpareSpace());
  }

  private boolean hasEnded(String id) {
    @Nullable Backup backup = backups.find(id);
    Duration orphanAge = context.retention().period(ORPHAN_AGE);
    return backup == null
        ? id.compareTo(Backup.newId(context.trustedTime().wallMillis() - orphanAge.toMillis(), 0))
            < 0
        : backup.state() != Backup.State.CREATING;
  }

  /// Fixes some of the missing positions. Storing them wakes the task for the rest.
  private void fix(Backup backup, BackupPositions positions) throws IOException {
    PartitionSet fixed = positions.fixed(backup);
    List<StorageReplica> leaders =
        BackupWriter.leaders(context, backup).stream()
            .filter(replica -> !fixed.overlaps(replica.partition()))
            .limit(POSITIONS_MAX)
            .toList();
    if (positions.cutMicros() > 0) {
      cuts.fix(backup, positions, leaders);
    } else {
      fixSeparately(backup, positions, leaders);
    }
  }

  /// Before cluster version 7, each position is at its own digest entry.
  private void fixSeparately(Backup backup, BackupPositions positions, List<StorageReplica> leaders)
      throws IOException {
    SortedMap<Long, Position> taken = new ConcurrentSkipListMap<>();
    runAll(
        context,
        leaders.stream()
            .<Parallel.Job>map(replica ->
                () -> take(backup, replica).ifPresent(each -> taken.put(replica.group(), each)))
            .toList());
    if (taken.isEmpty()) {
      return;
    }
    long now = context.time().wallMillis();
    long delay = Math.abs(now - backup.createdMillis());
    if (delay > PRECISION.toMillis() && areFixed(backup, taken.values())) {
      // This node was delayed, and another leader has fixed them. CreateBackup may have responded.
      return;
    }
    // After this limit, no CreateBackup request is waiting any longer.
    Duration limit = positions.isAwaited() ? BackupPositions.TIMEOUT.multipliedBy(2) : PRECISION;
    if (delay > limit.toMillis()) {
      BackupWriter.fail(
          context,
          backup,
          "the state of partition " + taken.firstKey() + " was not captured in time");
      return;
    }
    if (delay > PRECISION.toMillis()) {
      backups.change(backup.id(), latest -> latest.createdAt(now));
    }
    backups.positions().change(backup.id(), latest -> latest.plus(List.copyOf(taken.values())));
  }

  private boolean areFixed(Backup backup, Collection<Position> taken) {
    PartitionSet fixed = backups.positions().of(backup.id()).fixed(backup);
    return taken.stream().allMatch(each -> fixed.overlaps(each.partition()));
  }

  static Position position(
      ReplicaState state, long entry, List<Long> holders, List<String> committed) {
    return new Position(
        state.partition(),
        state.appliedSlot(),
        state.newestCommit(),
        state.items().bytes(),
        entry,
        holders,
        committed);
  }

  /// Has all replicas take a snapshot at a new digest entry. If the log cannot take one, only the
  /// leader takes a snapshot.
  private Optional<Position> take(Backup backup, StorageReplica leader) throws IOException {
    long entry = lastEntry.incrementAndGet();
    ArchivedLog.@Nullable Snapshot snapshot =
        propose(leader, entry) ? atEntry(leader, entry) : null;
    List<Long> holders = snapshot == null ? List.of(leader.route().leader()) : holders(leader);
    if (snapshot == null) {
      snapshot = HeldSnapshots.current(leader);
    }
    if (snapshot == null) {
      return Optional.empty();
    }
    Position position = position(snapshot.state(), entry, holders, List.of());
    held.add(backup.id(), position, holders.getFirst(), snapshot);
    return Optional.of(position);
  }

  /// Returns the nodes of a group's storage replicas, beginning with the leader.
  static List<Long> holders(StorageReplica leader) {
    Set<Long> holders = new LinkedHashSet<>(List.of(leader.route().leader()));
    leader.configuration().members().stream()
        .filter(member -> member.kind() == Member.Kind.STORAGE)
        .forEach(member -> holders.add(member.node()));
    return List.copyOf(holders);
  }

  private boolean propose(StorageReplica leader, long entry) {
    try {
      leader.scrub().proposeDigest(entry);
      return !leader.schema().isRetired();
    } catch (IOException _) {
      return false;
    }
  }

  private static ArchivedLog.@Nullable Snapshot atEntry(StorageReplica replica, long entry) {
    ScrubAccess.@Nullable Snapshot snapshot = replica.scrub().take(entry);
    return snapshot == null ? null : snapshot.contents();
  }

  /// Takes over the snapshots of the local holders, and reports those that are lost.
  private void collect(Backup backup, BackupPositions positions) throws IOException {
    Set<Loss> reported = new HashSet<>(positions.losses());
    List<Loss> losses = new ArrayList<>();
    for (Position position : positions.unsaved(backup)) {
      for (StorageNode node : context.localNodes()) {
        Loss loss = position.lostBy(node.self());
        if (position.holders().contains(node.self())
            && !reported.contains(loss)
            && !held.has(backup.id(), position)
            && !tryHold(backup, positions, position, node)
            && losses.size() < LOSSES_MAX) {
          losses.add(loss);
        }
      }
    }
    if (!losses.isEmpty()) {
      backups.positions().change(backup.id(), latest -> latest.withLosses(losses));
    }
  }

  /// Returns false if the node has no snapshot at the position, and never will.
  private boolean tryHold(
      Backup backup, BackupPositions positions, Position position, StorageNode node)
      throws IOException {
    @Nullable StorageReplica replica = node.replica(position.partition().group());
    if (replica == null || replica.hasFailed()) {
      return false;
    }
    ReplicaState before = replica.state();
    ArchivedLog.@Nullable Snapshot snapshot = atEntry(replica, position.entry());
    if (snapshot == null) {
      return before.hasItems()
          && (positions.cutMicros() > 0
              ? before.newestCommit() <= positions.cutMicros()
              : before.appliedSlot() < position.slot());
    }
    held.add(backup.id(), position, node.self(), snapshot);
    return true;
  }

  static void runAll(ArchiveContext context, List<Parallel.Job> jobs) throws IOException {
    Parallel.run(
        context.environment().tasks(),
        context.telemetry().bugs(),
        "backup-position",
        CONCURRENCY,
        jobs);
  }
}
