package dev.evenkeel.service.backup;

import dev.evenkeel.cluster.catalogue.BackupStore;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.BackupPositions;
import dev.evenkeel.data.model.BackupPositions.Loss;
import dev.evenkeel.data.model.BackupPositions.Position;
import dev.evenkeel.data.model.Feature;
import dev.evenkeel.data.model.PartitionSet;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.task.Parallel;
import dev.evenkeel.replication.replica.ArchivedLog;
import dev.evenkeel.replication.replica.ReplicaState;
import dev.evenkeel.replication.replica.ScrubAccess;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.service.archive.ArchiveContext;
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

  /// How much later than a backup's creation time a position may be. Releases before 0.4.0 respond
  /// to CreateBackup after this time.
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

  public BackupPositioner(ArchiveContext context, HeldSnapshots held) {
    this.context = context;
    this.backups = context.backups();
    this.held = held;
    this.lastEntry =
        new AtomicLong(context.environment().entropy().stream("backup-entries").nextLong());
    this.task = BackgroundTask.onDemand("backup-positioner", this::runOnce);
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
    for (Backup backup : creating) {
      if (backup.type() == Backup.Type.USER) {
        BackupPositions positions = records.getOrDefault(backup.id(), BackupPositions.NONE);
        needed.put(
            backup.id(),
            new HashSet<>(isTooCostly(backup) ? List.of() : positions.unsaved(backup)));
        jobs.add(() -> collect(backup, positions));
        jobs.add(() -> fix(backup, positions));
        task.wakeAfter(POLL_INTERVAL);
      }
    }
    held.release((id, position) -> !needed.getOrDefault(id, Set.of()).contains(position));
    runAll(jobs);
    if (context.isSystemLeader().getAsBoolean()) {
      records.keySet().stream()
          .filter(id -> !needed.containsKey(id) && hasEnded(id))
          .forEach(backups.positions()::remove);
    }
  }

  private boolean isTooCostly(Backup backup) throws IOException {
    return backup.isStalled()
        && (context.time().wallMillis() - backup.createdMillis() > STALLED_AGE_MAX.toMillis()
            || !context.localNodes().first().reserve().hasSpareSpace());
  }

  private boolean hasEnded(String id) {
    @Nullable Backup backup = backups.find(id);
    Duration orphanAge = context.retention().period(ORPHAN_AGE);
    return backup == null
        ? id.compareTo(Backup.newId(context.time().wallMillis() - orphanAge.toMillis(), 0)) < 0
        : backup.state() != Backup.State.CREATING;
  }

  /// Fixes some of the missing positions. Storing them wakes the task for the rest.
  private void fix(Backup backup, BackupPositions positions) throws IOException {
    PartitionSet fixed = positions.fixed(backup);
    SortedMap<Long, Position> taken = new ConcurrentSkipListMap<>();
    runAll(
        BackupWriter.leaders(context, backup).stream()
            .filter(replica -> !fixed.overlaps(replica.partition()))
            .limit(POSITIONS_MAX)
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

  /// Has all replicas take a snapshot at a new digest entry. If the log cannot take one, only the
  /// leader takes a snapshot.
  private Optional<Position> take(Backup backup, StorageReplica leader) throws IOException {
    long entry = lastEntry.incrementAndGet();
    Set<Long> holders = new LinkedHashSet<>(List.of(leader.route().leader()));
    ArchivedLog.@Nullable Snapshot snapshot =
        propose(leader, entry) ? atEntry(leader, entry) : null;
    if (snapshot == null) {
      snapshot = HeldSnapshots.current(leader);
    } else {
      leader.configuration().members().stream()
          .filter(member -> member.kind() == Member.Kind.STORAGE)
          .forEach(member -> holders.add(member.node()));
    }
    if (snapshot == null) {
      return Optional.empty();
    }
    ReplicaState state = snapshot.state();
    Position position =
        new Position(
            state.partition(),
            state.appliedSlot(),
            state.newestCommit(),
            state.items().bytes(),
            entry,
            List.copyOf(holders));
    held.add(backup.id(), position, snapshot);
    return Optional.of(position);
  }

  private boolean propose(StorageReplica leader, long entry) {
    if (!context.version().allowsNow(Feature.SCRUB)) {
      return false;
    }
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
  private void collect(Backup backup, BackupPositions positions) {
    Set<Loss> reported = new HashSet<>(positions.losses());
    List<Loss> losses = new ArrayList<>();
    for (Position position : positions.unsaved(backup)) {
      for (StorageNode node : context.localNodes()) {
        Loss loss = position.lostBy(node.self());
        if (position.holders().contains(node.self())
            && !reported.contains(loss)
            && !held.has(backup.id(), position)
            && !tryHold(backup, position, node)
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
  private boolean tryHold(Backup backup, Position position, StorageNode node) {
    @Nullable StorageReplica replica = node.replica(position.partition().group());
    if (replica == null || replica.hasFailed()) {
      return false;
    }
    ReplicaState before = replica.state();
    ArchivedLog.@Nullable Snapshot snapshot = atEntry(replica, position.entry());
    if (snapshot == null) {
      return before.hasItems() && before.appliedSlot() < position.slot();
    }
    held.add(backup.id(), position, snapshot);
    return true;
  }

  private void runAll(List<Parallel.Job> jobs) throws IOException {
    Parallel.run(
        context.environment().tasks(),
        context.telemetry().bugs(),
        "backup-position",
        CONCURRENCY,
        jobs);
  }
}
