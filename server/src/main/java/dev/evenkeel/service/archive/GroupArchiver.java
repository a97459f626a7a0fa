package dev.evenkeel.service.archive;

import dev.evenkeel.cluster.message.ArchiveMessage;
import dev.evenkeel.cluster.message.ArchivePosition;
import dev.evenkeel.cluster.message.HashChain;
import dev.evenkeel.replication.replica.ArchivedLog;
import dev.evenkeel.replication.replica.ReplicaState;
import dev.evenkeel.replication.replica.StorageReplica;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Archives one group using its replicas in this process. Methods block unless noted otherwise.
final class GroupArchiver {
  /// How long the leader waits for an unreachable member that may have missing entries, as a
  /// multiple of the takeover delay. Only the time during which the archive works counts.
  private static final int TAKEOVER_WAIT_FACTOR = 8;

  /// A new group with at most this many entries is archived from its start, without a look at the
  /// archive.
  private static final int NEW_GROUP_ENTRIES_MAX = 1_000;

  /// The reason a snapshot is due.
  private enum SnapshotReason {
    NONE,
    /// A snapshot would reduce the amount of log to retain and replay, or an operator requested
    /// one.
    TO_SHORTEN,
    /// The log leading to the group's current state is gone, so archiving must resume from a
    /// snapshot.
    TO_RESUME
  }

  private final ArchiveSession session;
  private final ArchiveContext context;
  private final long group;
  private final boolean isNew;
  private final AtomicBoolean isDrainRequested = new AtomicBoolean();

  /// Held while archiving from any replica. Guards `position` and writes to all fields below.
  private final ReentrantLock lock = new ReentrantLock();

  private final GroupPosition position;
  private volatile SnapshotReason snapshotReason = SnapshotReason.NONE;

  /// The start of a gap that the next snapshot must end, or null. Written without the lock.
  private volatile ArchiveMessage.@Nullable Repair repair;

  /// Whether this process has been the group's only archiver since it last checked the archive.
  private volatile boolean isSoleArchiver;

  /// Whether the end of the log is recorded in the archive. Lagging routers may still write, and a
  /// later snapshot would add their writes to restores that have already begun.
  private volatile boolean hasEnd;

  /// The latest request for snapshots as of this leader's last snapshot or first pass. A snapshot's
  /// ID is a time, and seems to fulfil later requests if a clock was ahead.
  private long knownRequest;

  /// The latest request that the newest snapshot fulfilled at the leader's last pass.
  private volatile long fulfilledRequest;

  /// The position after which the previous pass found the log on no member, or −1.
  private long unheldAfter = -1;

  /// Whether the archive had everything that the follower had applied at its previous check.
  private boolean wasCaughtUp = true;

  /// @param isNew whether the replica appeared after the session began
  GroupArchiver(ArchiveSession session, long group, boolean isNew) {
    this.session = session;
    this.context = session.context();
    this.group = group;
    this.isNew = isNew;
    this.position = new GroupPosition(session, group);
  }

  /// Returns how far the archive is known to be complete, or null. Does not block.
  @Nullable ArchivePosition durable() {
    return position.durable();
  }

  /// Whether the leader should call [#snapshot]. Does not block.
  boolean needsSnapshot() {
    return isSoleArchiver && !hasEnd && (snapshotReason != SnapshotReason.NONE || repair != null);
  }

  /// Whether the leader owes no snapshot for an operator's request. Does not block.
  boolean hasFulfilled(long request) {
    return hasEnd || fulfilledRequest >= request;
  }

  /// Whether a restore cannot reach the group's latest state before its next snapshot. Does not
  /// block.
  boolean isBroken() {
    ArchiveMessage.@Nullable Repair damage = repair;
    return snapshotReason == SnapshotReason.TO_RESUME
        || (damage != null && damage.micros() != Gap.OPEN);
  }

  /// Does not block.
  void requestRepair(ArchiveMessage.Repair request) {
    repair = request;
  }

  /// Makes the next pass call [#drain] on this follower. Does not block.
  void requestDrain() {
    isDrainRequested.set(true);
  }

  boolean takeDrainRequest() {
    return isDrainRequested.getAndSet(false);
  }

  /// Notes that another process leads the group. Does not block.
  void onLeadershipLost() {
    isSoleArchiver = false;
    repair = null;
  }

  /// Passes the entries that the leader has applied to the writer.
  ///
  /// @return the last slot, or −1 if some entries applied before this call are missing
  long archiveAsLeader(StorageReplica leader, ArchiveRequirement requirement) throws IOException {
    lock.lock();
    try {
      if (!isSoleArchiver) {
        // Another leader may have taken the snapshot that was due, and this one would then record a
        // gap that does not exist.
        snapshotReason = SnapshotReason.NONE;
        resume(leader, requirement);
        // The former leader may still have owed a snapshot, and an ID from the future cannot tell.
        long request = snapshotsRequested();
        long idMax = Math.max(context.time().wallMicros(), request);
        knownRequest = position.get().snapshotId() <= idMax ? request : 0;
        isSoleArchiver = true;
      }
      if (requirement.isDeleting() && !hasEnd && !leader.state().isSplit()) {
        // A retired partition has lost its items, so it is too late to record its end.
        hasEnd = leader.schema().isRetired() || session.hasEnd(group);
      }
      boolean canContinue =
          snapshotReason != SnapshotReason.TO_RESUME && !hasNoBase(leader, requirement);
      if (!canContinue || !position.upload(leader, leader.state().appliedSlot())) {
        if (!canContinue || isLost(leader, requirement)) {
          giveUp(leader, requirement);
        }
        return -1;
      }
      ArchivePosition now = position.get();
      if (requirement.isDeleting() && !hasEnd && !leader.state().isSplit()) {
        write(
            new Gap(
                group,
                now.slot(),
                context.time().wallMicros() + Coverage.CLOCK_SKEW_MAX,
                Gap.OPEN));
        hasEnd = true;
        session.onEndWritten(group);
      }
      fulfilledRequest = Math.min(now.snapshotId(), knownRequest);
      boolean isDue =
          now.bytes() > Math.max(context.options().snapshotBytes(), leader.state().items().bytes())
              || dependsOnParent(leader)
              || fulfilledRequest < snapshotsRequested();
      snapshotReason = isDue ? SnapshotReason.TO_SHORTEN : SnapshotReason.NONE;
      return now.slot();
    } finally {
      lock.unlock();
    }
  }

  private long snapshotsRequested() {
    return context.records().cached().snapshotsRequested();
  }

  /// Determines where a new leader continues. A position that it learned as a follower may be
  /// outdated, which only makes batches overlap.
  private void resume(StorageReplica leader, ArchiveRequirement requirement) throws IOException {
    ArchivedLog log = leader.progress().archived();
    if (isNew
        && !position.isKnown()
        && log.begin() <= log.startSlot()
        && leader.state().appliedSlot() - log.startSlot() <= NEW_GROUP_ENTRIES_MAX) {
      position.adopt(ArchivePosition.start(log.startSlot()));
    }
    if (!position.isKnown() || hasNoBase(leader, requirement)) {
      refresh(leader);
    }
  }

  /// Discovers what other processes have archived, and checks that it is this group's history.
  private void refresh(StorageReplica replica) throws IOException {
    long snapshotSlot = position.isKnown() ? position.get().snapshotSlot() : -1;
    boolean matches;
    try (ArchiveReader reader = session.reader()) {
      matches = position.refresh(replica, reader);
    }
    if (position.get().snapshotSlot() > snapshotSlot) {
      snapshotReason = SnapshotReason.NONE;
    }
    // No other node can have chosen an entry while this one holds the lease.
    boolean isAhead =
        replica.serves()
            && position.get().slot() > replica.progress().archived().chosen()
            && replica.serves();
    if (!matches || isAhead) {
      session.onForeignHistory(group);
    }
  }

  /// Whether the group is a split child without a snapshot, and so depends on its parent's archive.
  private boolean dependsOnParent(StorageReplica replica) {
    return position.get().snapshotSlot() < 0 && replica.progress().archived().startSlot() > 0;
  }

  private boolean hasNoBase(StorageReplica replica, ArchiveRequirement requirement) {
    return dependsOnParent(replica) && !requirement.hasParent(group);
  }

  /// Whether no replica can supply the entries that are missing from the archive.
  private boolean isLost(StorageReplica leader, ArchiveRequirement requirement) throws IOException {
    refresh(leader);
    long slot = position.get().slot();
    if (slot >= leader.state().appliedSlot()
        || !leader.progress().archived().read(slot + 1, 1, slot + 1).isGone()) {
      return false;
    }
    @Nullable StorageReplica local = LogHolders.local(context, group, slot + 1);
    if (local != null) {
      position.upload(local, local.state().appliedSlot());
      return false;
    }
    LogHolders.Held held = LogHolders.remote(context, leader, slot + 1);
    Gap gap = gap(leader, requirement, Gap.OPEN);
    boolean isMissed =
        gap.slot() == 0
            ? requirement.isRecentChild(group, context.time().wallMicros())
            : gap.from() >= requirement.sinceMicros() - 2 * Coverage.CLOCK_SKEW_MAX;
    Duration wait = takeoverDelay().multipliedBy(TAKEOVER_WAIT_FACTOR);
    boolean isAwaited =
        switch (held) {
          case YES -> isMissed || requirement.sinceMicros() == 0;
          case UNKNOWN -> isMissed && !(position.hasStalledFor(wait) && session.hasWorkedFor(wait));
          // A member may have archived the entry during this pass, which the next pass shows.
          case NO -> isMissed && unheldAfter != slot;
        };
    unheldAfter = held == LogHolders.Held.NO ? slot : -1;
    if (isMissed && !isAwaited) {
      session
          .faults()
          .alarm(
              ArchiveFaults.Kind.GAP,
              "no replica has the entries missing from the archived log of group "
                  + group
                  + " after slot "
                  + slot
                  + "; times between that slot and the next snapshot cannot be restored");
    }
    return !isAwaited;
  }

  private Duration takeoverDelay() {
    return context.options().timing().takeoverDelay();
  }

  /// Gives up on the missing entries. Archiving resumes from a snapshot of this group or of its
  /// split children.
  private void giveUp(StorageReplica leader, ArchiveRequirement requirement) throws IOException {
    snapshotReason = SnapshotReason.TO_RESUME;
    if (leader.state().isSplit()) {
      if (!hasEnd) {
        write(gap(leader, requirement, Gap.OPEN));
        hasEnd = true;
      }
      // Each election adds an entry even to an ended log, and the parent's drop waits for it.
      position.adopt(position.get().plusLog(leader.state().appliedSlot(), 0, null, 0));
    }
  }

  /// Returns a gap that starts at the archive's current position.
  private Gap gap(StorageReplica replica, ArchiveRequirement requirement, long to)
      throws IOException {
    ArchivePosition now = position.get();
    if (now.slot() == replica.progress().archived().startSlot()
        || hasNoBase(replica, requirement)) {
      return new Gap(group, 0, requirement.absentUntil(group), to);
    }
    long quietUntil =
        context.readers().coverage(session.archive().region()).quietUntil(group, now.slot());
    return new Gap(group, now.slot(), Math.max(now.micros(), quietUntil), to);
  }

  /// Writes a gap after the batches that precede it.
  private void write(Gap gap) throws IOException {
    session.writer().flush();
    gap.write(session.archive());
  }

  /// Writes a snapshot of the leader's data to the archive. Log archiving continues concurrently.
  void snapshot(StorageReplica leader, ArchiveRequirement requirement, Progress progress)
      throws IOException {
    long request = snapshotsRequested();
    long micros = Math.max(context.time().wallMicros(), request);
    @Nullable Begun begun = beginSnapshot(leader, requirement);
    if (begun == null) {
      return;
    }
    long id = Math.max(micros, begun.idMin);
    PartitionSnapshot written;
    try (ArchivedLog.Snapshot snapshot = begun.snapshot) {
      written =
          PartitionSnapshot.write(
              snapshot,
              session.archive().layout(),
              session.archive().objects(),
              id,
              begun.chain,
              progress);
    }
    lock.lock();
    try {
      position.onSnapshot(written);
      knownRequest = Math.max(knownRequest, request);
      snapshotReason = SnapshotReason.NONE;
      repair = begun.isRepair ? null : repair;
    } finally {
      lock.unlock();
    }
  }

  /// @param idMin sorts the snapshot after an earlier one of the same slot
  private record Begun(
      ArchivedLog.Snapshot snapshot, HashChain chain, boolean isRepair, long idMin) {}

  /// Opens a snapshot, and archives the log up to its slot or records a gap instead. This must come
  /// first, because an archiver that finds a snapshot continues after it.
  ///
  /// @return null if the snapshot must wait or is no longer needed
  private @Nullable Begun beginSnapshot(StorageReplica leader, ArchiveRequirement requirement)
      throws IOException {
    ArchivedLog.@Nullable Snapshot unused = null;
    lock.lock();
    try {
      ArchivedLog.Snapshot snapshot = leader.progress().archived().snapshot();
      unused = snapshot;
      ReplicaState state = snapshot.state();
      if (!needsSnapshot() || !position.isKnown() || position.get().slot() > state.appliedSlot()) {
        return null;
      }
      if (snapshotReason == SnapshotReason.TO_RESUME) {
        write(gap(leader, requirement, state.newestCommit()));
      } else if (!position.upload(leader, state.appliedSlot())) {
        return null;
      }
      session.writer().flush();
      ArchiveMessage.@Nullable Repair damage = repair;
      if (damage != null && damage.micros() != Gap.OPEN) {
        write(new Gap(group, damage.slot(), damage.micros(), state.newestCommit()));
      }
      unused = null;
      ArchivePosition last = position.get();
      long idMin = last.snapshotSlot() == state.appliedSlot() ? last.snapshotId() + 1 : 0;
      return new Begun(snapshot, position.chainAt(state.appliedSlot()), damage != null, idMin);
    } finally {
      lock.unlock();
      if (unused != null) {
        unused.close();
      }
    }
  }

  /// Verifies the archive against a follower's log, and uploads the follower's entries if archiving
  /// has stalled.
  ///
  /// @param reported the leader's position, or null if it has reported none
  void archiveAsFollower(StorageReplica replica, @Nullable ArchivePosition reported)
      throws IOException {
    lock.lock();
    try {
      long applied = replica.state().appliedSlot();
      if (reported != null && !position.follow(replica, reported)) {
        session.reportMismatch(group);
      }
      if (wasCaughtUp) {
        position.resetStall();
      }
      if (isBehind(applied) && position.hasStalledFor(takeoverDelay())) {
        refresh(replica);
        if (isBehind(applied) && position.hasStalledFor(takeoverDelay())) {
          takeOver(replica, applied);
        }
      }
      wasCaughtUp = !isBehind(applied);
    } finally {
      lock.unlock();
    }
  }

  /// Passes a replica's applied entries to the writer, without waiting for its leader.
  ///
  /// @param reported the leader's position, or null if it has reported none
  void drain(StorageReplica replica, @Nullable ArchivePosition reported) throws IOException {
    lock.lock();
    try {
      if (reported != null && !position.follow(replica, reported)) {
        session.reportMismatch(group);
      }
      long applied = replica.state().appliedSlot();
      if (!position.isKnown() || !position.upload(replica, applied)) {
        refresh(replica);
        position.upload(replica, applied);
      }
    } finally {
      lock.unlock();
    }
  }

  private boolean isBehind(long slot) {
    return !position.isKnown() || position.get().slot() < slot;
  }

  private void takeOver(StorageReplica replica, long applied) throws IOException {
    long missing = position.get().slot() + 1;
    long firstArchived;
    try (ArchiveReader reader = session.reader()) {
      firstArchived =
          reader.history(group).batches(missing - 1).batches().stream()
              .mapToLong(LogBatch::first)
              .min()
              .orElse(applied + 1);
    }
    if (position.upload(replica, Math.min(applied, firstArchived - 1))
        && firstArchived > missing
        && firstArchived <= applied) {
      session
          .faults()
          .report(
              ArchiveFaults.Kind.HOLE,
              "the archive had lost the log of group "
                  + group
                  + " from slot "
                  + missing
                  + "; the entries were uploaded again");
    }
  }
}
