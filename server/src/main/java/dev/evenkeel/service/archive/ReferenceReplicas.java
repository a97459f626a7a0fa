package dev.evenkeel.service.archive;

import dev.evenkeel.cluster.catalogue.ReservedGroups;
import dev.evenkeel.cluster.message.ArchiveMessage;
import dev.evenkeel.data.model.BackupPositions;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.platform.environment.DamagedObjectException;
import dev.evenkeel.platform.task.Work;
import dev.evenkeel.replication.replica.ReplicaState;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Rebuilds partitions from the archive alone, so that scrub can compare them with the live
/// replicas. Thread-safe. Methods block unless noted otherwise.
public final class ReferenceReplicas {
  private final ArchiveContext context;
  private final ArchiveFaults faults;
  private final LogArchiver archiver;

  /// A process rebuilds one partition at a time, because each needs disk space and memory.
  private final ReentrantLock rebuilding = new ReentrantLock(true);

  /// Receives a rebuilt partition. The store is deleted after the call returns.
  public interface Visitor<T> {
    T visit(ItemStore store, ReplicaState state) throws IOException;
  }

  public ReferenceReplicas(ArchiveContext context, LogArchiver archiver) {
    this.context = context;
    this.faults = new ArchiveFaults(context);
    this.archiver = archiver;
  }

  /// Whether the partition's log is archived. Does not block.
  public boolean covers(Partition partition) {
    if (ReservedGroups.has(partition.table())) {
      return context.options().archivesAll();
    }
    @Nullable Table table = context.catalogue().owner(partition.table());
    return table != null && table.id() == partition.table() && context.options().covers(table);
  }

  /// Returns the longest time that an applied entry normally takes to be archived. Does not block.
  public Duration delay() {
    return context.options().timing().takeoverDelay();
  }

  /// Has the applied entries archived without waiting for the interval. Does not block.
  public void hurry() {
    archiver.archiveNow();
  }

  /// Returns the interval between comparisons, or zero if they are disabled. Does not block.
  public Duration interval() {
    return context.options().timing().verifyInterval();
  }

  /// Rebuilds a partition up to a slot, which must have been archived.
  ///
  /// A snapshot inherits the faults of the replica that it was taken from. The rebuild therefore
  /// starts from the latest snapshot that was taken before the last verification, and from a later
  /// one only if the archive has no continuous log since then.
  ///
  /// @param verifiedMicros the time of the last verification, or 0 if there was none
  /// @throws IOException if the archive cannot be read, or has nothing to start from
  public <T> T rebuild(
      ReplicaState live, long verifiedMicros, Progress progress, Visitor<T> visitor)
      throws IOException {
    long requestedAt = context.environment().clock().monotonicNanos();
    rebuilding.lock();
    try (ArchiveReader reader = open(requestedAt)) {
      progress.onRead(0);
      List<SnapshotChoice> starts = connectedStarts(reader, live, verifiedMicros);
      for (SnapshotChoice start : starts.subList(0, starts.size() - 1)) {
        int skipped = reader.skippedSnapshots().size();
        try {
          return rebuild(start, live.partition(), live.appliedSlot(), progress, visitor);
        } catch (DamagedObjectException e) {
          // Nothing earlier replaces a damaged snapshot, but a later one may.
          if (reader.skippedSnapshots().size() == skipped) {
            throw e;
          }
        }
      }
      return rebuild(starts.getLast(), live.partition(), live.appliedSlot(), progress, visitor);
    } finally {
      rebuilding.unlock();
    }
  }

  /// Whether [#rebuild] has to start from a snapshot that was taken after the last verification.
  public boolean startsUnverified(ReplicaState live, long verifiedMicros) throws IOException {
    try (ArchiveReader reader = open(context.environment().clock().monotonicNanos())) {
      @Nullable PartitionSnapshot base =
          connectedStarts(reader, live, verifiedMicros).getFirst().latest();
      return base != null && base.takenMicros() > verifiedMicros;
    }
  }

  /// Compares each snapshot since the last verification with the log that leads to it. If one
  /// differs, its times become a gap, and the locally led partition is archived again.
  ///
  /// @param digest returns equal values for equal partitions
  /// @return whether a snapshot differs
  public boolean replaceWrongSnapshots(
      ReplicaState live, long verifiedMicros, Progress progress, Visitor<?> digest)
      throws IOException {
    Partition partition = live.partition();

    rebuilding.lock();
    try (ArchiveReader reader = open(context.environment().clock().monotonicNanos())) {
      List<SnapshotChoice> starts = starts(reader, live, verifiedMicros);
      for (int i = 1; i < starts.size(); i++) {
        PartitionSnapshot snapshot = Objects.requireNonNull(starts.get(i).latest());
        if (reaches(starts.get(i - 1), snapshot.slot())
            && !rebuild(starts.get(i - 1), partition, snapshot.slot(), progress, digest)
                .equals(rebuild(starts.get(i), partition, snapshot.slot(), progress, digest))) {
          faults.alarm(
              ArchiveFaults.Kind.REHEARSAL,
              "a snapshot of partition "
                  + partition.group()
                  + " was taken from a wrong replica; times from "
                  + Instant.ofEpochSecond(TimeUnit.MICROSECONDS.toSeconds(snapshot.micros()))
                  + " to its next snapshot cannot be restored");
          restartFrom(live, snapshot.micros() - 1);
          return true;
        }
      }
      return false;
    } finally {
      rebuilding.unlock();
    }
  }

  /// Rebuilds a partition at a backup's position, from the latest snapshot before it.
  ///
  /// @return empty if the archive has no intact snapshot and log that lead to the position
  public <T> Optional<T> rebuildAt(
      BackupPositions.Position position, Progress progress, Visitor<T> visitor) throws IOException {
    long requestedAt = context.environment().clock().monotonicNanos();
    long group = position.partition().group();
    rebuilding.lock();
    try (ArchiveReader reader = open(requestedAt)) {
      SnapshotChoice start = SnapshotChoice.of(reader, group, Long.MAX_VALUE, position.slot());
      return reaches(start, position.slot())
          ? Optional.of(rebuild(start, position.partition(), position.slot(), progress, visitor))
          : Optional.empty();
    } catch (DamagedObjectException _) {
      return Optional.empty();
    } finally {
      rebuilding.unlock();
    }
  }

  private ArchiveReader open(long asOfNanos) throws IOException {
    return context.readers().open(context.archive().region(), asOfNanos);
  }

  /// Returns the starting points from which the log reaches the live slot, oldest first.
  private static List<SnapshotChoice> connectedStarts(
      ArchiveReader reader, ReplicaState live, long verifiedMicros) throws IOException {
    List<SnapshotChoice> starts = starts(reader, live, verifiedMicros);
    for (int i = 0; i < starts.size(); i++) {
      if (reaches(starts.get(i), live.appliedSlot())) {
        return starts.subList(i, starts.size());
      }
    }
    throw new IOException(
        "the archive has no snapshot and log that lead to slot " + live.appliedSlot());
  }

  /// Whether the log is listed without a hole from a starting point to a slot.
  private static boolean reaches(SnapshotChoice start, long slot) throws IOException {
    @Nullable PartitionSnapshot base = start.latest();
    long from = base == null ? 0 : base.slot();
    return from >= slot
        || start.reader().history(start.group()).list(from, batch -> batch.last() < slot);
  }

  /// Returns the starting points since the last gap and the last verification, oldest first. One
  /// without a snapshot stands for the beginning of the log.
  private static List<SnapshotChoice> starts(
      ArchiveReader reader, ReplicaState live, long verifiedMicros) throws IOException {
    long group = live.partition().group();
    long lastGap = reader.coverage().gaps(group).stream().mapToLong(Gap::slot).max().orElse(0);
    SnapshotChoice all = SnapshotChoice.of(reader, group, Long.MAX_VALUE, live.appliedSlot());
    List<SnapshotChoice> starts = new ArrayList<>();
    if (lastGap == 0) {
      starts.add(all.endingWith(null));
    }
    for (PartitionSnapshot snapshot : all.only(each -> each.slot() >= lastGap).snapshots()) {
      if (snapshot.takenMicros() <= verifiedMicros) {
        starts.clear();
      }
      starts.add(all.endingWith(snapshot));
    }
    return starts;
  }

  private <T> T rebuild(
      SnapshotChoice start, Partition partition, long slot, Progress caller, Visitor<T> visitor)
      throws IOException {
    // A replayed byte costs several times as much as the reads for which callers are paced.
    Progress progress =
        bytes -> {
          caller.onRead(bytes);
          context.scheduler().pace(Work.REPLAY).charge(bytes);
        };
    try (GroupRebuild rebuild = new GroupRebuild(start.reader(), context.stores(), progress)) {
      if (!rebuild.load(start)) {
        rebuild.startEmpty(partition);
      }
      rebuild.replayTo(slot);
      context.telemetry().probes().hit("archive.rehearsed");
      return visitor.visit(rebuild.store(), rebuild.state());
    }
  }

  /// Counts a difference between the archive and the stored data. Does not block.
  public void onDifference() {
    faults.count(ArchiveFaults.Kind.REHEARSAL);
  }

  /// Has a locally led partition archived again from its current data, so that later rebuilds and
  /// restores no longer depend on its earlier log. Does not block.
  public void restartFrom(ReplicaState live) {
    restartFrom(live, live.newestCommit());
  }

  /// @param micros the last time that remains restorable before the new snapshot
  private void restartFrom(ReplicaState live, long micros) {
    archiver.onMessage(
        context.localNodes().self(),
        new ArchiveMessage.Repair(
            context.archive().region(), live.partition().group(), live.appliedSlot(), micros));
  }
}
