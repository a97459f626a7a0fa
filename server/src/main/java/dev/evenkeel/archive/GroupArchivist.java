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

/// Archives one group, as far as its replicas in this process can. All methods but [#slot] and
/// [#wantsSnapshot] block.
final class GroupArchivist {
  /// Of a batch, before compression; the entry that goes beyond it is the last.
  private static final int BATCH_BYTES = 4 << 20;

  /// So many batches of a small partition bring a snapshot on, however little they hold: a
  /// restoration has to fetch each.
  private static final int BATCHES_MAX = 4_096;

  /// How many times as long as followers wait to help, the leader waits for their help.
  private static final int PATIENCE = 8;

  /// Why a snapshot is wanted.
  private enum Due {
    NO,
    /// Then less log has to be kept, and read.
    TO_SHORTEN,
    /// The log is gone that would lead to where the group is now.
    TO_GO_ON
  }

  private final RegionArchive archive;
  private final Supplier<Outlet> outlet;
  private final ArchivedGroup archived;
  private final Clock clock;
  private final ArchiveOptions options;
  private final Faults faults;

  /// Held by whichever replica is at work; guards changes of all below.
  private final ReentrantLock working = new ReentrantLock();

  /// The archive needs nothing up to here; negative while nothing is known of it.
  private volatile long slot = -1;

  private volatile Due due = Due.NO;

  /// The greatest commit time up to `slot`.
  private long micros;

  /// That of the newest snapshot; negative for none.
  private long snapshotSlot = -1;

  /// Of the log behind it, before compression.
  private long bytes;

  /// Whether nobody else has archived since this process looked.
  private volatile boolean isInCharge;

  /// Whether the archive knows that the log has ended.
  private boolean hasEnd;

  /// Since when the archive has been where it is, while there is more; on the monotonic clock.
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

  /// The archive needs nothing up to this slot, as far as this process knows. Any thread.
  long slot() {
    return Math.max(0, slot);
  }

  /// Whether the leader is to call [#snapshot]. Any thread.
  boolean wantsSnapshot() {
    return due != Due.NO;
  }

  /// Archives what the leader has applied.
  ///
  /// @return whether everything is archived that was applied when this was called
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

  /// What a split has made has only its parent to stand on, until it has a snapshot.
  private boolean lacksBeginning(StorageReplica replica) {
    return snapshotSlot < 0 && replica.progress().archived().birth() > 0;
  }

  private boolean isBaseless(StorageReplica replica, Wanted wanted) {
    return lacksBeginning(replica) && !wanted.hasParent(archived.group());
  }

  /// Whether the log is gone that the archive lacks. Others may have it; after a while nobody has.
  /// Nobody waits for what was written before the table was to be archived.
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
        "nobody has what the archived log of group "
            + archived.group()
            + " misses behind slot "
            + slot
            + ": no time from there to the snapshot that is taken now can be restored");
    return true;
  }

  /// The archive goes on with a snapshot: of this group, or of those into which it was split.
  private void giveUp(StorageReplica leader, Wanted wanted) throws IOException {
    due = Due.TO_GO_ON;
    if (leader.state().hasEnded() && !hasEnd) {
      gap(leader, wanted, Gap.OPEN).write(archive);
      hasEnd = true;
      slot = leader.state().appliedSlot();
    }
  }

  /// From where the archive is.
  private Gap gap(StorageReplica replica, Wanted wanted, long to) throws IOException {
    long group = archived.group();
    boolean isEmpty = slot == replica.progress().archived().birth() || isBaseless(replica, wanted);
    return isEmpty
        ? new Gap(group, 0, wanted.absentUntil(group), to)
        : new Gap(group, slot, Math.max(micros, new Coverage(archive).quietUntil(group, slot)), to);
  }

  /// Writes all that the leader stores into the archive, while the log goes on to be archived.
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

  /// Whoever finds a snapshot goes on behind it: so the log up to it is there first, or a gap that
  /// says why not.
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

  /// Another process leads.
  void yields() {
    isInCharge = false;
  }

  /// Sees to it that somebody archives what a replica has that does not lead; and that what is
  /// there is what the replica has.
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
              + " on; it is there again");
    }
  }

  private boolean hasStoodFor(Duration time) {
    return clock.monotonicNanos() - standsSince > time.toNanos();
  }

  /// Finds out what others have archived, and compares it with the replica's own log.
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

  /// What the replica has not applied yet may not be what is chosen.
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
          "the archive's " + batch.name(log()) + " differs from what this node has");
    }
  }

  /// @return whether the replica's log had all up to that slot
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
