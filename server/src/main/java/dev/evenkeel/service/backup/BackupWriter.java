package dev.evenkeel.service.backup;

import dev.evenkeel.cluster.catalogue.BackupStore;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.BackupPositions;
import dev.evenkeel.data.model.BackupPositions.Loss;
import dev.evenkeel.data.model.BackupPositions.Position;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.PartitionSet;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.task.FailureLog;
import dev.evenkeel.platform.task.Pace;
import dev.evenkeel.platform.task.RetryCooldown;
import dev.evenkeel.platform.task.Work;
import dev.evenkeel.platform.telemetry.Bugs;
import dev.evenkeel.replication.partition.OrphanedLocks;
import dev.evenkeel.replication.replica.ArchivedLog;
import dev.evenkeel.replication.replica.ReplicaState;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.service.archive.ArchiveContext;
import dev.evenkeel.service.archive.ChunkedObject;
import dev.evenkeel.service.archive.Progress;
import dev.evenkeel.service.archive.ReferenceReplicas;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Writes this process's share of the backups that are being created, one backup at a time.
public final class BackupWriter {

  /// Poll interval while a backup is in progress, because leadership of a missing partition may
  /// move.
  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

  /// How long a backup waits for unreachable nodes that may hold the only snapshot of a partition.
  private static final Duration HOLDER_TIMEOUT = Duration.ofSeconds(30);

  /// Nodes may fail for different reasons, so each replaces a backup's problem at most this often.
  private static final Duration REPORT_INTERVAL = Duration.ofSeconds(5);

  /// An attempt that has read this much has stored an object.
  private static final long RECOVERED_BYTES = ChunkedObject.OBJECT_BYTES + (1L << 20);

  private static final System.Logger LOGGER = System.getLogger(BackupWriter.class.getName());

  private final ArchiveContext context;
  private final BackupStore backups;
  private final HeldSnapshots held;
  private final ReferenceReplicas references;
  private final RandomGenerator random;
  private final BackgroundTask task;

  /// Retry cooldowns by backup ID. Accessed only by the background task.
  private final RetryCooldown cooldown;

  /// When this process last recorded why each backup is stalled, on the monotonic clock. Accessed
  /// only by the background task.
  private final Map<String, Long> reportedAt = new HashMap<>();

  /// Since when each backup has waited for unreachable holders, on the monotonic clock. Accessed
  /// only by the background task.
  private final Map<String, Long> waitingSince = new HashMap<>();

  private final AtomicBoolean hasChanged = new AtomicBoolean(true);

  /// Whether several backups were in progress at the last check. Accessed only by the background
  /// task.
  private boolean hasSeveral;

  public BackupWriter(ArchiveContext context, HeldSnapshots held, ReferenceReplicas references) {
    Environment environment = context.environment();
    this.context = context;
    this.backups = context.backups();
    this.held = held;
    this.references = references;
    this.cooldown = new RetryCooldown(context.scheduler(), Work.BACKUP, context.time());
    this.random = environment.entropy().stream("backups");
    this.task = BackgroundTask.onDemand("backup-writer", this::runOnce);
    backups.onChange(
        context.catalogue(),
        () -> {
          hasChanged.set(true);
          task.wake();
        });
  }

  public BackgroundTask task() {
    return task;
  }

  private void runOnce() {
    boolean isDone = true;
    for (Backup backup : inProgress()) {
      if (!task.isStopped()) {
        isDone = false;
        if (isOrphaned(backup)) {
          backups.change(backup.id(), BackupWriter::abandoned);
        } else {
          attempt(backup);
        }
      }
    }

    if (isDone) {
      waitingSince.clear();
      reportedAt.clear();
    } else {
      task.wakeAfter(RETRY_DELAY);
    }
  }

  private List<Backup> inProgress() {
    return backups.inState(Backup.State.CREATING).stream()
        .filter(backup -> backup.moment() == null)
        .toList();
  }

  /// Whether the backup's table is gone, so that it can never finish. That happens when a process
  /// with a stale view adds a backup after the deletion has stopped waiting for backups.
  private boolean isOrphaned(Backup backup) {
    if (context.catalogue().owner(backup.table().id()) == null) {
      context.catalogue().refresh();
    }
    return context.catalogue().owner(backup.table().id()) == null;
  }

  private static Backup abandoned(Backup backup) {
    return backup.state() == Backup.State.CREATING ? backup.with(Backup.State.DELETED) : backup;
  }

  /// Tries to write the backup. A failure is logged and recorded in the backup's catalogue entry.
  private void attempt(Backup backup) {
    long startedAt = context.time().monotonicNanos();
    try {
      // Other nodes may have added parts while this backup waited for its turn.
      @Nullable Backup latest = cooldown.isOver(backup.id()) ? backups.find(backup.id()) : null;
      if (latest != null && latest.state() == Backup.State.CREATING) {
        save(latest);
        if (reportedAt.containsKey(backup.id())) {
          withdrawProblem(backup);
        }
      }
    } catch (ApiException e) {
      cooldown.failed(backup.id(), startedAt, e);
    } catch (IOException e) {
      cooldown.failed(backup.id(), startedAt, e);
      report(backup, Bugs.describe(e));
    }
    cooldown
        .failure(backup.id())
        .ifPresent(
            e -> task.deferred("backup of table " + backup.table().name() + " is stalled", e));
  }

  private void report(Backup backup, String problem) {
    long now = context.time().monotonicNanos();
    @Nullable Long last = reportedAt.get(backup.id());
    boolean isNew = !FailureLog.kind(problem).equals(FailureLog.kind(backup.problem()));
    boolean isDue =
        !backup.isStalled() || (isNew && (last == null || now - last >= REPORT_INTERVAL.toNanos()));
    if (isDue && !task.isStopped()) {
      backups.change(backup.id(), stored -> stored.stalled(problem));
      reportedAt.put(backup.id(), now);
    }
  }

  private void withdrawProblem(Backup backup) {
    backups.change(backup.id(), stored -> stored.stalled(""));
    reportedAt.remove(backup.id());
  }

  private void save(Backup backup) throws IOException {
    context.scheduler().crashes().requireUnpaused(Work.BACKUP);
    AtomicLong read = new AtomicLong();
    Progress progress =
        bytes -> {
          long before = read.getAndAdd(bytes);
          // A partition can take many minutes, during which the last error must not stay on
          // display.
          if (backup.isStalled() && before < RECOVERED_BYTES && before + bytes >= RECOVERED_BYTES) {
            withdrawProblem(backup);
          }
          pace(bytes);
        };
    BackupParts parts =
        new BackupParts(context, backup, random.nextInt(), task::isStopped, progress);
    try {
      if (backup.isFinal()) {
        saveCurrent(backup, parts);
      } else {
        savePositions(backup, parts);
      }
    } finally {
      parts.flush();
    }
  }

  /// A table that is being deleted accepts no writes, so its final backup needs no positions.
  private void saveCurrent(Backup backup, BackupParts parts) throws IOException {
    PartitionSet saved = backup.saved();
    for (StorageReplica leader : leaders(context, backup)) {
      ArchivedLog.@Nullable Snapshot snapshot =
          saved.covers(leader.partition()) ? null : HeldSnapshots.current(leader);
      if (snapshot != null && !hasLocks(snapshot)) {
        try (Cursor items = snapshot.onlyItems()) {
          parts.write(leader, leader.partition(), items);
        }
      }
    }
  }

  /// Other partitions may have applied a transaction that still holds locks here, so such a
  /// snapshot is closed, and the next attempt takes another.
  private static boolean hasLocks(ArchivedLog.Snapshot snapshot) throws IOException {
    boolean hasLocks = true;
    try {
      hasLocks = snapshot.locks().next();
      return hasLocks;
    } finally {
      if (hasLocks) {
        snapshot.close();
      }
    }
  }

  /// The first holder that is up and has not lost its snapshot writes a partition. If there is
  /// none, the current leader of the partition, or of its first descendant, recovers the items.
  private void savePositions(Backup backup, BackupParts parts) throws IOException {
    BackupPositions positions = backups.positions().of(backup.id());
    Set<Loss> losses = new HashSet<>(positions.losses());
    PartitionSet saved = backup.saved();
    Map<Bytes, StorageReplica> leaders = new HashMap<>();
    leaders(context, backup).forEach(each -> leaders.put(each.partition().from(), each));
    for (Position position : positions.unsaved(backup)) {
      long group = position.partition().group();
      List<Long> holders =
          position.holders().stream()
              .filter(node -> !losses.contains(position.lostBy(node)))
              .toList();
      Optional<Long> writer =
          holders.stream().filter(node -> isLocal(node) || isUp(node)).findFirst();
      @Nullable StorageReplica leader = leaders.get(position.partition().from());
      if (saved.overlaps(position.partition())) {
        fail(
            context,
            backup,
            "a node of an earlier release saved a later state of partition " + group);
        return;
      }
      if (writer.isPresent() && isLocal(writer.get())) {
        held.write(backup.id(), position, parts);
      } else if (writer.isEmpty() && leader != null && !recover(position, leader, parts)) {
        long now = context.time().monotonicNanos();
        if (!holders.isEmpty()
            && now - waitingSince.computeIfAbsent(backup.id(), _ -> now)
                < HOLDER_TIMEOUT.toNanos()) {
          throw new IOException(
              "the nodes with the snapshot of partition " + group + " are unreachable");
        }
        fail(
            context,
            backup,
            "the state of partition "
                + group
                + " at the time of the backup is no longer on any node or in the archive");
        return;
      }
    }
    waitingSince.remove(backup.id());
  }

  private boolean isLocal(long node) {
    return context.localNodes().stream().anyMatch(each -> each.self() == node);
  }

  private boolean isUp(long node) {
    return context.localNodes().first().isReachable(node)
        && context.localNodes().messenger().isConnected(node);
  }

  /// Writes a partition from its leader if it has not changed since the position, and otherwise
  /// from the archived log.
  ///
  /// @return false if neither has the items of the position
  private boolean recover(Position position, StorageReplica leader, BackupParts parts)
      throws IOException {
    Partition partition = position.partition();
    ArchivedLog log = leader.progress().archived();
    ArchivedLog.Snapshot live = log.snapshot();
    if (isAt(position, live.state())) {
      try (Cursor items = ResolvedItems.of(live, position)) {
        parts.write(leader, partition, items);
        return true;
      }
    }
    live.close();
    if (!references.covers(partition)) {
      return false;
    }
    if (log.released() < position.slot()) {
      throw new IOException("the log of partition " + partition.group() + " is not archived yet");
    }
    StoredKeys.Range range = PartitionKeys.items(partition);
    return references
        .rebuildAt(
            position,
            this::pace,
            (store, state) -> {
              if (!isAt(position, state)) {
                return false;
              }
              OrphanedLocks.resolve(store, partition, ResolvedItems.committedIn(position));
              try (Cursor items = store.scanOnce(range.from(), range.to())) {
                parts.write(partition, items);
                return true;
              }
            })
        .orElse(false);
  }

  private static boolean isAt(Position position, ReplicaState state) {
    return state.partition().equals(position.partition())
        && state.newestCommit() == position.commitMicros()
        && state.items().bytes() == position.bytes();
  }

  /// Applies the limit unless another backup is waiting, whose snapshots pin memory and files.
  private void pace(long bytes) throws IOException {
    if (hasChanged.getAndSet(false)) {
      try {
        hasSeveral = inProgress().size() > 1;
      } catch (ApiException _) {
        // The catalogue is unavailable, which is no reason to give up the partition.
        hasSeveral = true;
      }
    }
    Pace pace = hasSeveral ? context.scheduler().pace(Work.BACKUP) : context.backupPace();
    pace.charge(bytes);
  }

  /// Returns the local replicas that lead a partition of the backup's table.
  static List<StorageReplica> leaders(ArchiveContext context, Backup backup) {
    return context.localNodes().stream()
        .flatMap(node -> node.replicas().stream())
        .filter(replica -> replica.partition().table() == backup.table().id())
        .filter(replica -> replica.state().hasItems() && replica.serves())
        .toList();
  }

  static void fail(ArchiveContext context, Backup backup, String reason) {
    @Nullable Backup after = context.backups().change(backup.id(), now -> now.failed(reason));
    if (after != null && after.hasFailed()) {
      LOGGER.log(
          System.Logger.Level.WARNING, "backup " + backup.arn() + " failed: " + after.problem());
    }
  }
}
