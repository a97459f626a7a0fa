package dev.evenkeel.archive;

import dev.evenkeel.environment.Clock;
import dev.evenkeel.paxos.Entry;
import dev.evenkeel.replica.ArchivedLog;
import dev.evenkeel.replica.ReplicaState;
import dev.evenkeel.replica.StorageReplica;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/// Archives one group using its replicas in this process. All methods block except [#slot] and
/// [#wantsSnapshot].
final class GroupArchivist {
  /// Target size of a batch before compression. The entry that exceeds it is the last in the batch.
  private static final int BATCH_BYTES = 4 << 20;

  /// Number of batches that triggers a snapshot of a small partition regardless of their size,
  /// because a restore must fetch each one.
  private static final int BATCHES_MAX = 4_096;

  /// How long the leader waits for followers to upload missing entries, as a multiple of their
  /// takeover delay.
  private static final int PATIENCE = 8;

  /// The reason a snapshot is due.
  private enum Due {
    NO,
    /// A snapshot would reduce the amount of log to retain and replay.
    TO_SHORTEN,
    /// The log leading to the group's current state is gone, so archiving must resume from a
    /// snapshot.
    TO_GO_ON
  }

  private final RegionArchive archive;
  private final Supplier<Outlet> outlet;
  private final ArchivedGroup archived;
  private final Clock clock;
  private final ArchiveOptions options;
  private final Faults faults;

  /// Held while archiving from any replica. Guards writes to all fields below.
  private final ReentrantLock working = new ReentrantLock();

  /// The slot up to which the archive is complete, or negative if unknown.
  private volatile long slot = -1;

  private volatile Due due = Due.NO;

  /// The highest commit time up to `slot`.
  private long micros;

  /// The slot of the latest snapshot, or negative if there is none.
  private long snapshotSlot = -1;

  /// Uncompressed size of the log since the latest snapshot.
  private long bytes;

  /// Whether this process has been the group's only archiver since it last checked the archive.
  private volatile boolean isInCharge;

  /// Whether the end of the log is recorded in the archive.
  private boolean hasEnd;

  /// When the archive last advanced or was caught up, on the monotonic clock.
  private long standsSince;

  GroupArchivist(ArchiveParts parts, long group, Faults faults) {
    this.archive = parts.archive();
    this.outlet = parts::outlet;
    this.archived = archive.group(group);
    this.clock = parts.time();
    this.options = parts.options();
    this.faults = faults;
    this.standsSince = clock.monotonicNanos();
  }

  /// Returns the slot up to which the archive is known to be complete. Thread-safe.
  long slot() {
    return Math.max(0, slot);
  }

  /// Whether the leader should call [#snapshot]. Thread-safe.
  boolean wantsSnapshot() {
    return due != Due.NO;
  }

  /// Archives the entries that the leader has applied.
  ///
  /// @return whether all entries applied before this call are now archived
  boolean lead(StorageReplica leader, Wanted wanted) throws IOException {
    working.lock();
    try {
      if (!isInCharge) {
        look(leader);
        isInCharge = true;
      }
      boolean mayGoOn = due != Due.TO_GO_ON && !isBaseless(leader, wanted);
      if (!mayGoOn || !upload(leader, leader.state().appliedSlot())) {
        if (!mayGoOn || isLost(leader, wanted)) {
          giveUp(leader, wanted);
        }
        return false;
      }
      if (wanted.ends() && !hasEnd && !leader.state().hasEnded()) {
        new Gap(archived.group(), slot, clock.wallMicros() + Coverage.CLOCKS, Gap.OPEN)
            .write(archive);
        hasEnd = true;
      }
      boolean isLong = bytes > Math.max(options.snapshotBytes(), leader.state().items().bytes());
      due = isLong || lacksBeginning(leader) ? Due.TO_SHORTEN : Due.NO;
      return true;
    } finally {
      working.unlock();
    }
  }

  /// Whether the group is a split child without a snapshot, and so depends on its parent's archive.
  private boolean lacksBeginning(StorageReplica replica) {
    return snapshotSlot < 0 && replica.progress().archived().birth() > 0;
  }

  private boolean isBaseless(StorageReplica replica, Wanted wanted) {
    return lacksBeginning(replica) && !wanted.hasParent(archived.group());
  }

  /// Whether the entries missing from the archive are lost. Other replicas get some time to upload
  /// them, unless the entries predate archiving of the table.
  private boolean isLost(StorageReplica leader, Wanted wanted) throws IOException {
    look(leader);
    if (slot >= leader.state().appliedSlot()
        || !leader.progress().archived().read(slot + 1, 1, slot + 1).isGone()) {
      return false;
    }
    Gap gap = gap(leader, wanted, Gap.OPEN);
    boolean isMissed =
        gap.slot() == 0
            ? wanted.isYoungChild(archived.group(), clock.wallMicros())
            : gap.from() >= wanted.sinceMicros() - 2 * Coverage.CLOCKS;
    if (!isMissed) {
      return true;
    }
    if (!hasStoodFor(options.pace().helpsAfter().multipliedBy(PATIENCE))) {
      return false;
    }
    faults.found(
        Faults.Kind.GAP,
        "no replica has the entries missing from the archived log of group " + archived.group() + " after slot " + slot + "; times between that slot and the next snapshot cannot be restored");
    return true;
  }

  /// Gives up on the missing entries. Archiving resumes from a snapshot of this group or of its
  /// split children.
  private void giveUp(StorageReplica leader, Wanted wanted) throws IOException {
    due = Due.TO_GO_ON;
    if (leader.state().hasEnded() && !hasEnd) {
      gap(leader, wanted, Gap.OPEN).write(archive);
      hasEnd = true;
      slot = leader.state().appliedSlot();
    }
  }

  /// Returns a gap that starts at the archive's current position.
  private Gap gap(StorageReplica replica, Wanted wanted, long to) throws IOException {
    long group = archived.group();
    boolean isEmpty = slot == replica.progress().archived().birth() || isBaseless(replica, wanted);
    return isEmpty
        ? new Gap(group, 0, wanted.absentUntil(group), to)
        : new Gap(group, slot, Math.max(micros, new Coverage(archive).quietUntil(group, slot)), to);
  }

  /// Writes a snapshot of the leader's data to the archive. Log archiving continues concurrently.
  ///
  /// @param chance see [PartitionSnapshot]
  void snapshot(StorageReplica leader, Wanted wanted, int chance) throws IOException {
    try (ArchivedLog.Snapshot snapshot = leader.progress().archived().snapshot()) {
      if (reaches(leader, wanted, snapshot.state())) {
        PartitionSnapshot written =
            PartitionSnapshot.write(snapshot, archive.folder(), outlet.get(), chance);
        working.lock();
        try {
          found(written);
        } finally {
          working.unlock();
        }
      }
    }
  }

  /// Archives the log up to the snapshot's slot, or records a gap instead. This must come first,
  /// because an archiver that finds a snapshot continues after it.
  private boolean reaches(StorageReplica leader, Wanted wanted, ReplicaState state)
      throws IOException {
    working.lock();
    try {
      if (due == Due.TO_GO_ON) {
        gap(leader, wanted, state.newestCommit()).write(archive);
        return true;
      }
      return upload(leader, state.appliedSlot());
    } finally {
      working.unlock();
    }
  }

  /// Notes that another process leads the group.
  void yields() {
    isInCharge = false;
  }

  /// Verifies the archive against a follower's log, and uploads the follower's entries if archiving
  /// has stalled.
  void follow(StorageReplica replica) throws IOException {
    working.lock();
    try {
      long applied = replica.state().appliedSlot();
      if (slot >= applied) {
        standsSince = clock.monotonicNanos();
        return;
      }
      look(replica);
      if (slot < applied && hasStoodFor(options.pace().helpsAfter())) {
        help(replica, applied);
      }
    } finally {
      working.unlock();
    }
  }

  private void help(StorageReplica replica, long applied) throws IOException {
    long missing = slot + 1;
    long there =
        archived.batches(slot).stream().mapToLong(LogBatch::first).min().orElse(applied + 1);
    if (upload(replica, Math.min(applied, there - 1)) && there > missing && there <= applied) {
      faults.found(
          Faults.Kind.HOLE,
          "the archive had lost the log of group "
              + archived.group()
              + " from slot "
              + missing
              + "; the entries were uploaded again");
    }
  }

  private boolean hasStoodFor(Duration time) {
    return clock.monotonicNanos() - standsSince > time.toNanos();
  }

  /// Discovers what other nodes have archived and compares it with the replica's own log.
  private void look(StorageReplica replica) throws IOException {
    List<PartitionSnapshot> snapshots = archived.snapshots();
    ArchivedGroup.Reader reader =
        batch -> {
          compare(replica, batch);
          found(batch);
          return true;
        };
    if (slot >= 0) {
      archived.read(slot, reader);
    }
    long before = slot;
    slot = Math.max(slot, replica.progress().archived().birth());
    if (!snapshots.isEmpty() && snapshots.getLast().slot() > snapshotSlot) {
      found(snapshots.getLast());
    }
    if (slot > before) {
      archived.read(slot, reader);
    }
  }

  private void found(PartitionSnapshot snapshot) {
    snapshotSlot = snapshot.slot();
    bytes = 0;
    due = Due.NO;
    reached(snapshot.slot(), snapshot.micros());
  }

  private void found(LogBatch batch) {
    bytes += Math.max(batch.bytes(), options.snapshotBytes() / BATCHES_MAX);
    reached(batch.last(), batch.micros());
  }

  private void reached(long last, long newest) {
    slot = Math.max(slot, last);
    micros = Math.max(micros, newest);
    standsSince = clock.monotonicNanos();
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
    if (own.size() == batch.last() - batch.first() + 1 && !batch.isOf(own)) {
      faults.found(
          Faults.Kind.MISMATCH,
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
      found(LogBatch.write(outlet.get(), log(), entries, micros));
    }
    standsSince = clock.monotonicNanos();
    return true;
  }

  private String log() {
    return archive.folder().log(archived.group());
  }
}
