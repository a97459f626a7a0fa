package dev.evenkeel.service.scrub;

import dev.evenkeel.cluster.message.ScrubMessage;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.replication.partition.Correction;
import dev.evenkeel.replication.replica.ArchivedLog;
import dev.evenkeel.replication.replica.ReplicaState;
import dev.evenkeel.replication.replica.ScrubAccess;
import dev.evenkeel.service.archive.ReferenceReplicas;
import java.io.IOException;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Compares a locally led partition with its reference replica, which is rebuilt from the archive.
/// Methods block.
record ArchiveCheck(ScrubContext context, ReferenceReplicas references, ScrubJob job) {
  /// Receives a key whose live value differs from the archive's. Null stands for no value.
  interface DifferenceVisitor {
    void visit(byte[] key, byte @Nullable [] live, byte @Nullable [] archived) throws IOException;
  }

  /// Returns null if the job's partition is not archived, or comparisons are disabled.
  static @Nullable ArchiveCheck of(ScrubContext context, ScrubJob job) {
    @Nullable ReferenceReplicas references = context.references();
    return references == null
            || references.interval().isZero()
            || !references.covers(job.partition())
        ? null
        : new ArchiveCheck(context, references, job);
  }

  /// Returns the digest of the reference replica at the slot of the live state.
  ScrubMessage.Digest digest(ReplicaState live) throws IOException {
    return rebuild(live, this::digest);
  }

  private ScrubMessage.Digest digest(ItemStore store, ReplicaState state) throws IOException {
    DigestBuilder digest = new DigestBuilder(state, DigestBuilder.ALL);
    job.scan(store, PartitionKeys.everything(job.partition()), digest::add);
    return digest.build();
  }

  /// See [ReferenceReplicas#startsUnverified].
  boolean startsUnverified(ReplicaState live) throws IOException {
    return references.startsUnverified(live, verifiedMicros());
  }

  /// See [ReferenceReplicas#replaceWrongSnapshots].
  boolean replaceWrongSnapshots(ReplicaState live) throws IOException {
    return references.replaceWrongSnapshots(live, verifiedMicros(), job::charge, this::digest);
  }

  /// Visits the keys in which the leader differs from the archive at a new digest entry.
  void forEachDifference(long entry, DifferenceVisitor visitor) throws IOException {
    job.proposeDigest(entry);
    try (ScrubAccess.Snapshot snapshot = job.snapshot(entry)) {
      rebuild(
          snapshot.state(),
          (store, _) -> {
            Iterator<Cursor> parts = snapshot.contents().parts().iterator();
            for (StoredKeys.Range range : PartitionKeys.everything(job.partition())) {
              try (Cursor archived = store.scanOnce(range.from(), range.to())) {
                merge(parts.next(), archived, visitor);
              }
            }
            return true;
          });
    }
  }

  private void merge(Cursor live, Cursor archived, DifferenceVisitor visitor) throws IOException {
    boolean hasLive = live.next();
    boolean hasArchived = archived.next();
    while (hasLive || hasArchived) {
      int order =
          !hasArchived ? -1 : !hasLive ? 1 : Arrays.compareUnsigned(live.key(), archived.key());
      byte[] key = order <= 0 ? live.key() : archived.key();
      byte @Nullable [] liveValue = order <= 0 ? live.value() : null;
      byte @Nullable [] archivedValue = order >= 0 ? archived.value() : null;
      if (!Arrays.equals(liveValue, archivedValue)) {
        visitor.visit(key, liveValue, archivedValue);
      }
      job.charge(key.length + (liveValue == null ? 0L : liveValue.length));
      hasLive = order <= 0 ? live.next() : hasLive;
      hasArchived = order >= 0 ? archived.next() : hasArchived;
    }
  }

  /// Gives the keys that differ the archive's values. A key that has been written since is left
  /// alone, because that write is in the log of both.
  void repair(long entry) throws IOException {
    forEachDifference(
        entry,
        (key, live, archived) ->
            job.replica()
                .scrub()
                .propose((latest, schema) ->
                    Correction.Effect.of(
                        !schema.isRetired() && Arrays.equals(live, latest.get(key))
                            ? List.of(Correction.set(key, archived))
                            : List.of())));
  }

  private <T> T rebuild(ReplicaState live, ReferenceReplicas.Visitor<T> visitor)
      throws IOException {
    ArchivedLog log = job.replica().progress().archived();
    if (log.released() < live.appliedSlot()) {
      references.hurry();
    }
    job.awaitTrue(
        () -> log.released() >= live.appliedSlot(),
        references.delay(),
        "the archive is behind its log");
    return references.rebuild(live, verifiedMicros(), job::charge, visitor);
  }

  private long verifiedMicros() {
    return TimeUnit.MILLISECONDS.toMicros(context.store().verified().cached().archiveMillis());
  }
}
