/// Global secondary indexes: propagates table changes to the index partitions.
///
/// ```
/// table partition leader                                     index partition leaders
///   change records ────▶ Round ─▶ Targets ─▶ ApplyIndexBatch ─▶ entries and position,
///   items (backfill) ──▶            │                           in one log entry
///   Checkpoint ◀────────────────────┘
///
/// IndexFollower: drives the above for one table partition and one index
/// Propagator: one loop per process, woken by change records
/// IndexActivator: marks a backfilled index ACTIVE
/// ```
///
/// Table requests never wait for an index. Each write stores a change record that determines its
/// effect on the indexes. The table partition's leader reads the records and sends a batch to each
/// index partition that they affect. A change *affects* the index partitions that hold its old and
/// its new entry, unless the two entries are equal.
///
/// Invariants, for one table partition:
///
/// - An index partition holds exactly the entries of the items whose stored key is below
///   [dev.evenkeel.cluster.message.IndexPosition#filled], as of the change `upTo` of its stored
///   position. Without a stored position it holds none. A batch moves it from one such state to the
///   next.
/// - The leader may advance its own position for an index partition without sending anything, but
///   only past changes and items that do not affect that partition. The contents are then the same
///   at every position from the stored one to the leader's.
/// - A batch starts at the leader's position, and is accepted only if the stored position is not
///   beyond it. Duplicate, late or reordered batches, including those from a deposed leader,
///   therefore cannot lose, repeat or revert a change. After a rejection, the leader continues from
///   the reported position.
/// - Changes to items that are not yet backfilled change no entry, because the backfill page will
///   include them. They still advance the stored position of the affected index partitions. A page
///   is always sent together with every change from the batch's start up to a time after the page
///   was read, applied on top of it. The sender must have applied everything the index already has.
/// - The [Checkpoint] is not beyond the leader's position for any index partition. It stays valid
///   whatever other leaders send, so a new leader can resume from it.
/// - Change records are deleted only after every index of the partition has applied them
///   ([dev.evenkeel.replication.storagenode.ChangeRetention]). A leader that finds its records
///   deleted by another leader resumes from the checkpoint.
///
/// A new index is backfilled page by page, at a limited rate, in the same batches. An index on a
/// new table goes through the same steps with an empty backfill. Autoadmin creates and drops
/// indexes.
///
/// The leader contacts every index partition only in these cases:
///
/// - The table partition has been split. Each index partition must finish the parent before it
///   follows the children.
/// - There is no checkpoint yet, and reading the table partition would cost more.
///
/// Index reads are eventually consistent, except in a single-process region. There,
/// [IndexReadBarrier] delays each read until the index has everything committed before the read
/// arrived.
///
/// Failure: a batch without a response is rebuilt from the change records and retried. Once the
/// backfill is complete, other index partitions do not wait for it. If an index lags too far, its
/// table rejects writes until the index catches up.
///
/// Threading: the loop schedules work, and the read pool reads, builds batches and handles their
/// responses. The entry format, batch application and index reads are implemented in other
/// packages.
@NullMarked
package dev.evenkeel.service.index;

import org.jspecify.annotations.NullMarked;
