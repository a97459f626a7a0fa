/// Global secondary indexes: propagates table changes to the index partitions.
///
/// ```
/// table partition leader                                        index partition leader
///   change records ────▶ IndexFollower ─▶ BatchBuilder ─▶ ApplyIndexBatch ─▶ entries and position,
///   items (backfill) ──▶                                                     in one log entry
///
/// Propagator: one loop per process, woken by change records
/// IndexActivator: marks a backfilled index ACTIVE
/// ```
///
/// Each index partition follows each table partition.
///
/// Table requests never wait for an index. Each write stores a change record that determines its
/// effect on the indexes. The table partition's leader reads the records after the index's position
/// and sends them in batches, to several indexes concurrently.
///
/// Invariants:
///
/// - An index holds exactly the entries of the items whose stored key is below
///   [dev.evenkeel.cluster.message.IndexPosition#filled], as of the change `upTo`. A batch moves
///   the index from one such state to the next, and is accepted only if the index is at the batch's
///   starting position. Duplicate, late or reordered batches, including those from a deposed
///   leader, therefore cannot lose, repeat or revert a change.
/// - Changes to items that are not yet backfilled are skipped, because the backfill page will
///   include them. A page is always sent together with every change from the index's position up to
///   a time after the page was read, applied on top of it. The sender must have applied everything
///   the index already has.
/// - Change records are deleted only after every index of the partition has applied them
///   ([dev.evenkeel.replication.storagenode.ChangeRetention]).
///
/// A new index starts at the latest change and is backfilled page by page, at a limited rate, in
/// the same batches. Backfill progress is part of the position, so a new leader resumes where the
/// previous one stopped. An index on a new table goes through the same steps with an empty
/// backfill. Autoadmin creates and drops indexes.
///
/// Index reads are eventually consistent, except in a single-process region. There,
/// [IndexReadBarrier] delays each read until the index has everything committed before the read
/// arrived.
///
/// Failure: a batch without a response is retried from the position that the index reports. If an
/// index lags too far, its table rejects writes until the index catches up.
///
/// Threading: the loop schedules work, the read pool reads and builds batches, and responses are
/// handled on the thread that delivers them. The entry format, batch application and index reads
/// are implemented in other packages.
@NullMarked
package dev.evenkeel.service.index;

import org.jspecify.annotations.NullMarked;
