package dev.evenkeel.service.archive;

import dev.evenkeel.engine.paxos.Entry;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.replication.replica.ArchivedLog;
import dev.evenkeel.replication.replica.ReplicaState;
import dev.evenkeel.replication.replica.StorageReplica;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/// Archives one group using its replicas in this process. All methods block except [#slot] and
/// [#needsSnapshot].
final class GroupArchiver {
  /// Target size of a batch before compression. The entry that exceeds it is the last in the batch.
  private static final int BATCH_BYTES = 4 << 20;

  /// Number of batches that triggers a snapshot of a small partition regardless of their size,
  /// because a restore must fetch each one.
  private static final int BATCHES_MAX = 4_096;

  /// How long the leader waits for followers to upload missing entries, as a multiple of their
  /// takeover delay.
  private static final int TAKEOVER_WAIT_FACTOR = 8;

  /// The reason a snapshot is due.
  private enum SnapshotReason {
    NONE,
    /// A snapshot would reduce the amount of log to retain and replay.
    TO_SHORTEN,
    /// The log leading to the group's current state is gone, so archiving must resume from a
    /// snapshot.
    TO_RESUME
  }

  private final RegionArchive archive;
  private final Supplier<ObjectSink> sink;
  private final ArchivedGroup archived;
  private final Clock clock;
  private final ArchiveOptions options;
  private final ArchiveFaults faults;

  /// Held while archiving from any replica. Guards writes to all fields below.
  private final ReentrantLock lock = new ReentrantLock();

  /// The slot up to which the archive is complete, or negative if unknown.
  private volatile long slot = -1;

  private volatile SnapshotReason snapshotReason = SnapshotReason.NONE;

  /// The highest commit time up to `slot`.
  private long micros;

  /// The slot of the latest snapshot, or negative if there is none.
  private long snapshotSlot = -1;

  /// Uncompressed size of the log since the latest snapshot.
  private long bytes;

  /// Whether this process has been the group's only archiver since it last checked the archive.
  private volatile boolean isSoleArchiver;

  /// Whether the end of the log is recorded in the archive.
  private boolean hasEnd;

  /// When the archive last advanced or was caught up, on the monotonic clock.
  private long stalledSince;

  GroupArchiver(ArchiveContext context, long group, ArchiveFaults faults) {
    this.archive = context.archive();
    this.sink = context::sink;
    this.archived = archive.group(group);
    this.clock = context.time();
    this.options = context.options();
    this.faults = faults;
    this.stalledSince = clock.monotonicNanos();
  }

  /// Returns the slot up to which the archive is known to be complete. Thread-safe.
  long slot() {
    return Math.max(0, slot);
  }

  /// Whether the leader should call [#snapshot]. Thread-safe.
  boolean needsSnapshot() {
    return snapshotReason != SnapshotReason.NONE;
  }

  /// Archives the entries that the leader has applied.
  ///
  /// @return whether all entries applied before this call are now archived
  boolean archiveAsLeader(StorageReplica leader, ArchiveRequirement requirement)
      throws IOException {
    lock.lock();
    try {
      if (!isSoleArchiver) {
        refresh(leader);
        isSoleArchiver = true;
      }
      boolean canContinue =
          snapshotReason != SnapshotReason.TO_RESUME && !hasNoBase(leader, requirement);
      if (!canContinue || !upload(leader, leader.state().appliedSlot())) {
        if (!canContinue || isLost(leader, requirement)) {
          giveUp(leader, requirement);
        }
        return false;
      }
      if (requirement.isDeleting() && !hasEnd && !leader.state().isSplit()) {
        new Gap(archived.group(), slot, clock.wallMicros() + Coverage.CLOCK_SKEW_MAX, Gap.OPEN)
            .write(archive);
        hasEnd = true;
      }
      boolean isLong = bytes > Math.max(options.snapshotBytes(), leader.state().items().bytes());
      snapshotReason =
          isLong || dependsOnParent(leader) ? SnapshotReason.TO_SHORTEN : SnapshotReason.NONE;
      return true;
    } finally {
      lock.unlock();
    }
  }

  /// Whether the group is a split child without a snapshot, and so depends on its parent's archive.
  private boolean dependsOnParent(StorageReplica replica) {
    return snapshotSlot < 0 && replica.progress().archived().startSlot() > 0;
  }

  private boolean hasNoBase(StorageReplica replica, ArchiveRequirement requirement) {
    return dependsOnParent(replica) && !requirement.hasParent(archived.group());
  }

  /// Whether the entries missing from the archive are lost. Other replicas get some time to upload
  /// them, unless the entries predate archiving of the table.
  private boolean isLost(StorageReplica leader, ArchiveRequirement requirement) throws IOException {
    refresh(leader);
    if (slot >= leader.state().appliedSlot()
        || !leader.progress().archived().read(slot + 1, 1, slot + 1).isGone()) {
      return false;
    }
    Gap gap = gap(leader, requirement, Gap.OPEN);
    boolean isMissed =
        gap.slot() == 0
            ? requirement.isRecentChild(archived.group(), clock.wallMicros())
            : gap.from() >= requirement.sinceMicros() - 2 * Coverage.CLOCK_SKEW_MAX;
    if (!isMissed) {
      return true;
    }
    if (!hasStalledFor(options.timing().takeoverDelay().multipliedBy(TAKEOVER_WAIT_FACTOR))) {
      return false;
    }
    faults.report(
        ArchiveFaults.Kind.GAP,
        "no replica has the entries missing from the archived log of group "
            + archived.group()
            + " after slot "
            + slot
            + "; times between that slot and the next snapshot cannot be restored");
    return true;
  }

  /// Gives up on the missing entries. Archiving resumes from a snapshot of this group or of its
  /// split children.
  private void giveUp(StorageReplica leader, ArchiveRequirement requirement) throws IOException {
    snapshotReason = SnapshotReason.TO_RESUME;
    if (leader.state().isSplit() && !hasEnd) {
      gap(leader, requirement, Gap.OPEN).write(archive);
      hasEnd = true;
      slot = leader.state().appliedSlot();
    }
  }

  /// Returns a gap that starts at the archive's current position.
  private Gap gap(StorageReplica replica, ArchiveRequirement requirement, long to)
      throws IOException {
    long group = archived.group();
    boolean isEmpty =
        slot == replica.progress().archived().startSlot() || hasNoBase(replica, requirement);
    return isEmpty
        ? new Gap(group, 0, requirement.absentUntil(group), to)
        : new Gap(group, slot, Math.max(micros, new Coverage(archive).quietUntil(group, slot)), to);
  }

  /// Writes a snapshot of the leader's data to the archive. Log archiving continues concurrently.
  ///
  /// @param nonce see [PartitionSnapshot]
  void snapshot(StorageReplica leader, ArchiveRequirement requirement, int nonce)
      throws IOException {
    try (ArchivedLog.Snapshot snapshot = leader.progress().archived().snapshot()) {
      if (catchUpTo(leader, requirement, snapshot.state())) {
        PartitionSnapshot written =
            PartitionSnapshot.write(snapshot, archive.layout(), sink.get(), nonce);
        lock.lock();
        try {
          onArchived(written);
        } finally {
          lock.unlock();
        }
      }
    }
  }

  /// Archives the log up to the snapshot's slot, or records a gap instead. This must come first,
  /// because an archiver that finds a snapshot continues after it.
  private boolean catchUpTo(
      StorageReplica leader, ArchiveRequirement requirement, ReplicaState state)
      throws IOException {
    lock.lock();
    try {
      if (snapshotReason == SnapshotReason.TO_RESUME) {
        gap(leader, requirement, state.newestCommit()).write(archive);
        return true;
      }
      return upload(leader, state.appliedSlot());
    } finally {
      lock.unlock();
    }
  }

  /// Notes that another process leads the group.
  void onLeadershipLost() {
    isSoleArchiver = false;
  }

  /// Verifies the archive against a follower's log, and uploads the follower's entries if archiving
  /// has stalled.
  void archiveAsFollower(StorageReplica replica) throws IOException {
    lock.lock();
    try {
      long applied = replica.state().appliedSlot();
      if (slot >= applied) {
        stalledSince = clock.monotonicNanos();
        return;
      }
      refresh(replica);
      if (slot < applied && hasStalledFor(options.timing().takeoverDelay())) {
        takeOver(replica, applied);
      }
    } finally {
      lock.unlock();
    }
  }

  private void takeOver(StorageReplica replica, long applied) throws IOException {
    long missing = slot + 1;
    long firstArchived =
        archived.batches(slot).stream().mapToLong(LogBatch::first).min().orElse(applied + 1);
    if (upload(replica, Math.min(applied, firstArchived - 1))
        && firstArchived > missing
        && firstArchived <= applied) {
      faults.report(
          ArchiveFaults.Kind.HOLE,
          "the archive had lost the log of group "
              + archived.group()
              + " from slot "
              + missing
              + "; the entries were uploaded again");
    }
  }

  private boolean hasStalledFor(Duration time) {
    return clock.monotonicNanos() - stalledSince > time.toNanos();
  }

  /// Discovers what other nodes have archived and compares it with the replica's own log.
  private void refresh(StorageReplica replica) throws IOException {
    List<PartitionSnapshot> snapshots = archived.snapshots();
    ArchivedGroup.Reader reader =
        batch -> {
          compare(replica, batch);
          onArchived(batch);
          return true;
        };
    if (slot >= 0) {
      archived.read(slot, reader);
    }
    long before = slot;
    slot = Math.max(slot, replica.progress().archived().startSlot());
    if (!snapshots.isEmpty() && snapshots.getLast().slot() > snapshotSlot) {
      onArchived(snapshots.getLast());
    }
    if (slot > before) {
      archived.read(slot, reader);
    }
  }

  private void onArchived(PartitionSnapshot snapshot) {
    snapshotSlot = snapshot.slot();
    bytes = 0;
    snapshotReason = SnapshotReason.NONE;
    advanceTo(snapshot.slot(), snapshot.micros());
  }

  private void onArchived(LogBatch batch) {
    bytes += Math.max(batch.bytes(), options.snapshotBytes() / BATCHES_MAX);
    advanceTo(batch.last(), batch.micros());
  }

  private void advanceTo(long last, long newest) {
    slot = Math.max(slot, last);
    micros = Math.max(micros, newest);
    stalledSince = clock.monotonicNanos();
  }

  /// Compares a batch with the replica's log. Skips unapplied entries, which may differ from the
  /// chosen ones.
  private void compare(StorageReplica replica, LogBatch batch) throws IOException {
    if (batch.last() > replica.state().appliedSlot()) {
      return;
    }
    List<Entry> own =
        replica
            .progress()
            .archived()
            .read(batch.first(), Integer.MAX_VALUE, batch.last())
            .entries();
    if (own.size() == batch.last() - batch.first() + 1 && !batch.matches(own)) {
      faults.report(
          ArchiveFaults.Kind.MISMATCH,
          "archive object " + batch.name(log()) + " differs from this node's log");
    }
  }

  /// Uploads entries up to the given slot and returns whether the replica's log still had all of
  /// them.
  private boolean upload(StorageReplica replica, long last) throws IOException {
    while (slot < last) {
      List<Entry> entries =
          replica.progress().archived().read(slot + 1, BATCH_BYTES, last).entries();
      if (entries.isEmpty()) {
        return false;
      }
      onArchived(LogBatch.write(sink.get(), log(), entries, micros));
    }
    stalledSince = clock.monotonicNanos();
    return true;
  }

  private String log() {
    return archive.layout().log(archived.group());
  }
}
