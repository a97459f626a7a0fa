package dev.evenkeel.service.archive;

import dev.evenkeel.cluster.message.ArchivePosition;
import dev.evenkeel.cluster.message.HashChain;
import dev.evenkeel.engine.paxos.Entry;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.replication.replica.ArchivedLog;
import dev.evenkeel.replication.replica.StorageReplica;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Tracks how far one group is archived, and extends its archived log. Methods block unless noted
/// otherwise. Not thread-safe, except for [#durable].
final class GroupPosition {

  private final ArchiveSession session;
  private final long group;
  private final Clock clock;

  /// Includes the batches that the writer has not made durable yet. Null while it is unknown.
  private @Nullable ArchivePosition position;

  private final AtomicReference<@Nullable ArchivePosition> durable = new AtomicReference<>();

  /// When the position last advanced or was caught up, on the monotonic clock.
  private long stalledSince;

  GroupPosition(ArchiveSession session, long group) {
    this.session = session;
    this.group = group;
    this.clock = session.context().time();
    this.stalledSince = clock.monotonicNanos();
  }

  boolean isKnown() {
    return position != null;
  }

  ArchivePosition get() {
    return Objects.requireNonNull(position, "the position is unknown");
  }

  /// Returns the position without the batches that are not durable yet, or null. Does not block.
  @Nullable ArchivePosition durable() {
    return durable.get();
  }

  private void onDurable(ArchivePosition reached) {
    durable.updateAndGet(
        known -> known == null || known.slot() <= reached.slot() ? reached : known);
  }

  /// Moves to a position that is already in the archive.
  void adopt(ArchivePosition next) {
    if (position == null || next.slot() > position.slot()) {
      resetStall();
    }
    boolean isDurable =
        position == null || position.equals(durable.get()) || next.slot() > position.slot();
    position = next;
    if (isDurable) {
      onDurable(next);
    }
  }

  void resetStall() {
    stalledSince = clock.monotonicNanos();
  }

  boolean hasStalledFor(Duration time) {
    return clock.monotonicNanos() - stalledSince > time.toNanos();
  }

  /// Discovers what the archive has beyond the known position.
  ///
  /// @return whether the batches found there match the replica's log
  boolean refresh(StorageReplica replica, ArchiveReader reader) throws IOException {
    List<PartitionSnapshot> snapshots = reader.archive().group(group).snapshots();
    ArchivedHistory history = reader.history(group);
    boolean wasKnown = isKnown();
    boolean matches = !wasKnown || follow(replica, history);
    if (!wasKnown) {
      adopt(ArchivePosition.start(replica.progress().archived().startSlot()));
    }
    long before = get().slot();
    if (!snapshots.isEmpty() && isNew(snapshots.getLast())) {
      onSnapshot(snapshots.getLast());
    }
    if (!wasKnown || get().slot() > before) {
      matches &= follow(replica, history);
    }
    return matches;
  }

  private boolean isNew(PartitionSnapshot snapshot) {
    return snapshot.slot() > get().snapshotSlot()
        || (snapshot.slot() == get().snapshotSlot() && snapshot.id() > get().snapshotId());
  }

  private boolean follow(StorageReplica replica, ArchivedHistory history) throws IOException {
    boolean matches = true;
    for (LogBatch batch : history.plan(get().slot(), _ -> false)) {
      List<byte[]> own = entries(replica, batch.first(), batch.last());
      matches &= own.isEmpty() || EncodedBatch.digest(own) == batch.digest();
      adopt(plus(batch));
    }
    return matches;
  }

  /// Moves to the position that the group's leader has reported.
  ///
  /// @return whether its chain matches the replica's log
  boolean follow(StorageReplica replica, ArchivePosition reported) throws IOException {
    @Nullable ArchivePosition before = position;
    if (before != null && reported.slot() < before.slot()) {
      return true;
    }
    adopt(reported);
    @Nullable HashChain chain = before == null ? null : before.chain();
    if (before == null || chain == null || reported.slot() > replica.state().appliedSlot()) {
      return true;
    }
    ArchivedLog log = replica.progress().archived();
    for (long slot = before.slot(); slot < reported.slot(); ) {
      long[] checksums =
          chain.usesChecksums() ? log.takeChecksums(slot + 1, reported.slot()) : new long[0];
      if (checksums.length > 0) {
        chain = chain.plusChecksums(checksums);
        slot += checksums.length;
        continue;
      }
      List<Entry> own = log.read(slot + 1, EncodedBatch.BYTES_TARGET, reported.slot()).entries();
      if (own.isEmpty()) {
        return true;
      }
      chain = chain.plus(EncodedBatch.encode(own));
      slot += own.size();
    }
    return !HashChain.differ(chain, reported.chain());
  }

  /// Returns the encoded entries in a range, or none unless the replica has applied and kept them
  /// all.
  private static List<byte[]> entries(StorageReplica replica, long first, long last)
      throws IOException {
    List<Entry> own =
        last > replica.state().appliedSlot()
            ? List.of()
            : replica.progress().archived().read(first, Integer.MAX_VALUE, last).entries();
    return own.size() == last - first + 1 ? EncodedBatch.encode(own) : List.of();
  }

  private ArchivePosition plus(LogBatch batch) {
    return get()
        .plusLog(
            batch.last(), batch.micros(), batch.after(), Math.max(batch.bytes(), bytesMin(batch)));
  }

  /// Returns the least size that a batch counts for. The batches of one compaction interval share
  /// an object, so a batch counts for the part of that interval since the previous commit.
  private long bytesMin(LogBatch batch) {
    ArchiveOptions options = session.context().options();
    long interval = TimeUnit.MICROSECONDS.convert(options.timing().compactionInterval());
    long elapsed = batch.micros() - get().micros();
    // A batch without a commit, as after an election, may be the only one of its interval.
    double share = elapsed > 0 ? Math.min(1, (double) elapsed / interval) : 1;
    return (long)
        (share * options.snapshotBytes() / session.context().retention().counts().logObjects());
  }

  void onSnapshot(PartitionSnapshot snapshot) {
    adopt(
        get()
            .plusLog(snapshot.slot(), snapshot.micros(), snapshot.chain(), 0)
            .withSnapshot(snapshot.slot(), snapshot.id()));
  }

  /// Returns the chain at a slot that is at or beyond the position.
  HashChain chainAt(long slot) {
    @Nullable HashChain chain = get().slot() == slot ? get().chain() : null;
    return chain != null ? chain : HashChain.ofChecksumsAfter(slot);
  }

  /// Writes entries up to the given slot and returns whether the replica's log still had all of
  /// them.
  boolean upload(StorageReplica replica, long last) throws IOException {
    while (get().slot() < last) {
      List<Entry> entries =
          replica
              .progress()
              .archived()
              .read(get().slot() + 1, EncodedBatch.BYTES_TARGET, last)
              .entries();
      if (entries.isEmpty()) {
        return false;
      }
      EncodedBatch batch = EncodedBatch.of(entries, get().micros(), chainAt(get().slot()));
      ArchivePosition next = plus(batch.header());
      session.writer().write(group, batch, () -> onDurable(next));
      position = next;
    }
    resetStall();
    return true;
  }
}
