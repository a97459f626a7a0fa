package dev.evenkeel.service.archive;

import dev.evenkeel.cluster.catalogue.ReservedGroups;
import dev.evenkeel.cluster.message.ArchiveMessage;
import dev.evenkeel.cluster.message.MessageHandler;
import dev.evenkeel.data.model.BackupPositions;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.platform.environment.DamagedObjectException;
import dev.evenkeel.platform.task.Work;
import dev.evenkeel.replication.replica.Replay;
import dev.evenkeel.replication.replica.ReplicaState;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Rebuilds partitions from the archive alone, so that scrub can compare them with the live
/// replicas. Thread-safe. Methods block unless noted otherwise.
public final class ReferenceReplicas {
  private final ArchiveContext context;
  private final ArchiveFaults faults;
  private final MessageHandler<ArchiveMessage> archiver;

  /// A process rebuilds one partition at a time, because each needs disk space and memory.
  private final ReentrantLock rebuilding = new ReentrantLock(true);

  /// Receives a rebuilt partition. The store is deleted after the call returns.
  public interface Visitor<T> {
    T visit(ItemStore store, ReplicaState state) throws IOException;
  }

  public ReferenceReplicas(ArchiveContext context, MessageHandler<ArchiveMessage> archiver) {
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
      Source source = oldestSource(reader, live, verifiedMicros);
      return rebuild(source, live.partition(), live.items().bytes(), progress, visitor);
    } finally {
      rebuilding.unlock();
    }
  }

  /// Whether [#rebuild] has to start from a snapshot that was taken after the last verification.
  public boolean startsUnverified(ReplicaState live, long verifiedMicros) throws IOException {
    try (ArchiveReader reader = open(context.environment().clock().monotonicNanos())) {
      @Nullable PartitionSnapshot base = oldestSource(reader, live, verifiedMicros).snapshot;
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
    long bytes = live.items().bytes();
    rebuilding.lock();
    try (ArchiveReader reader = open(context.environment().clock().monotonicNanos())) {
      ArchivedHistory history = reader.history(partition.group());
      List<Optional<PartitionSnapshot>> bases = bases(reader, live, verifiedMicros);
      for (int i = 1; i < bases.size(); i++) {
        PartitionSnapshot snapshot = bases.get(i).orElseThrow();
        @Nullable Source log = source(history, bases.get(i - 1).orElse(null), snapshot.slot());
        Source alone = new Source(history, snapshot, List.of(), snapshot.slot());
        if (log != null
            && !rebuild(log, partition, bytes, progress, digest)
                .equals(rebuild(alone, partition, bytes, progress, digest))) {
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
      Optional<PartitionSnapshot> base =
          reader.archive().group(group).snapshots().stream()
              .filter(snapshot -> snapshot.slot() <= position.slot())
              .max(Comparator.comparingLong(PartitionSnapshot::slot));
      @Nullable Source source = source(reader.history(group), base.orElse(null), position.slot());
      return source == null
          ? Optional.empty()
          : Optional.of(rebuild(source, position.partition(), position.bytes(), progress, visitor));
    } catch (DamagedObjectException _) {
      return Optional.empty();
    } finally {
      rebuilding.unlock();
    }
  }

  private ArchiveReader open(long asOfNanos) throws IOException {
    return context.readers().open(context.archive().region(), asOfNanos);
  }

  private static Source oldestSource(ArchiveReader reader, ReplicaState live, long verifiedMicros)
      throws IOException {
    ArchivedHistory history = reader.history(live.partition().group());
    for (Optional<PartitionSnapshot> base : bases(reader, live, verifiedMicros)) {
      @Nullable Source source = source(history, base.orElse(null), live.appliedSlot());
      if (source != null) {
        return source;
      }
    }
    throw new IOException(
        "the archive has no snapshot and log that lead to slot " + live.appliedSlot());
  }

  /// Returns null if the log from the base to the slot is incomplete.
  private static @Nullable Source source(
      ArchivedHistory history, @Nullable PartitionSnapshot base, long slot) throws IOException {
    long from = base == null ? 0 : base.slot();
    List<LogBatch> plan =
        from == slot ? List.of() : history.plan(from, batch -> batch.last() >= slot);
    return (plan.isEmpty() ? from : plan.getLast().last()) >= slot
        ? new Source(history, base, plan, slot)
        : null;
  }

  /// Returns the possible starting points, oldest first. Empty stands for the start of the log.
  private static List<Optional<PartitionSnapshot>> bases(
      ArchiveReader reader, ReplicaState live, long verifiedMicros) throws IOException {
    long group = live.partition().group();
    long lastGap = reader.coverage().gaps(group).stream().mapToLong(Gap::slot).max().orElse(0);
    List<Optional<PartitionSnapshot>> bases = new ArrayList<>();
    if (lastGap == 0) {
      bases.add(Optional.empty());
    }
    for (PartitionSnapshot snapshot : reader.archive().group(group).snapshots()) {
      if (snapshot.slot() >= lastGap && snapshot.slot() <= live.appliedSlot()) {
        if (snapshot.takenMicros() <= verifiedMicros) {
          bases.clear();
        }
        bases.add(Optional.of(snapshot));
      }
    }
    return bases;
  }

  /// @param snapshot null if the log is replayed from its start
  private record Source(
      ArchivedHistory history,
      @Nullable PartitionSnapshot snapshot,
      List<LogBatch> log,
      long slot) {}

  private <T> T rebuild(
      Source source, Partition partition, long itemBytes, Progress caller, Visitor<T> visitor)
      throws IOException {
    // A replayed byte costs several times as much as the reads for which callers are paced.
    Progress progress =
        bytes -> {
          caller.onRead(bytes);
          context.scheduler().pace(Work.REPLAY).charge(bytes);
        };
    ArchivedHistory history = source.history;
    @Nullable PartitionSnapshot snapshot = source.snapshot;
    PartitionSnapshot.@Nullable Manifest manifest =
        snapshot == null ? null : history.manifest(snapshot);
    long logBytes = source.log.stream().mapToLong(LogBatch::bytes).sum();
    boolean isSmall =
        (manifest == null || manifest.objects() <= 1)
            && logBytes + itemBytes < PartitionRebuilder.SMALL_BYTES;
    try (ScratchStore scratch = isSmall ? ScratchStore.inMemory() : context.stores().open()) {
      ItemStore store = scratch.store();
      Replay replay =
          snapshot == null || manifest == null
              ? Replay.ofNew(store, partition)
              : history.load(snapshot, manifest, store, progress);
      ChainCheck chain =
          new ChainCheck(
              history.group(), replay.appliedSlot(), snapshot == null ? null : snapshot.chain());
      history.read(
          source.log,
          chain,
          progress,
          entries ->
              replay.apply(
                  entries.stream().filter(entry -> entry.slot() <= source.slot).toList(),
                  Long.MAX_VALUE));
      context.telemetry().probes().hit("archive.rehearsed");
      return visitor.visit(store, replay.state());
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
