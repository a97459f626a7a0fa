/// The state machine of a table or global index partition. It evaluates requests and produces the
/// commands that change the partition's items.
///
/// ```
/// Request ─▶ WriteEvaluator, Transactions, IndexBatches ──▶ Verdict: a response, or entries to propose
///              │ SpeculativeState: the applied state plus the Proposals in flight
///              ▼
///           Command: after-images, the payload of one log entry ─▶ the ordered store
/// PageReader · ChangeRecords · ItemExpiry: reads of a partition
/// ```
///
/// ```
/// command  = version (1: 0x03) ‖ commit time (8: epoch µs) ‖ slot of its leader's barrier (8)
///            ‖ stats change ‖ count (4) ‖ mutation*
/// mutation = 0x01 put           ‖ key length (4) ‖ key ‖ value length (4) ‖ value
///          | 0x02 delete        ‖ key length (4) ‖ key
///          | 0x03 delete range  ‖ length (4) ‖ from ‖ length (4) ‖ to       [from, to)
///          | 0x04 record change ‖ index of the item's mutation (4) ‖ flags (1) ‖ item existed (1)
///                               ‖ (length (4) ‖ old item)? ‖ item version?
///          | 0x05 stamp         ‖ length (4) ‖ key ‖ length (4) ‖ value
///                               stores slot (8) ‖ commit time (8) ‖ value
///          | 0x06 digest        ‖ ID (8)
/// flags    = 1 by the service, 2 has an item version, 4 item unchanged
/// record   = version (1: 0x01) ‖ (1 before + 2 after + 4 × flags) (1) ‖ commit time (8)
///            ‖ (length (4) ‖ item)* ‖ item version?
/// item version = time (8: epoch µs) ‖ replica number (4)
/// lock     = version (1: 0x01) ‖ transaction ID (16) ‖ ledger key (text) ‖ since (8: µs)
///            ‖ locks an item (1) ‖ (write: see RequestCodec)?
/// epoch    = number (8)
/// ```
///
/// [PartitionStats] describes the format of the stats. The old item of a mutation or record may be
/// an `ItemDelta` to the new item.
///
/// A **change record** describes one change to an item. In partitions that have a global index or a
/// stream, it is stored atomically with the change, under the entry's slot. The schema that
/// controls this is part of the partition's own state and is changed by a log entry
/// (`Request.Configure`), because the sender of a request may have a stale schema. The entries that
/// enable and disable a stream store their slots ([StreamBounds]), and the stream consists of the
/// records between them.
///
/// An **expiry entry** maps a second to an item that expires in that second ([ItemExpiry]), and is
/// updated together with the item. `Request.BackfillExpiry` creates the entries for items written
/// before TTL was enabled.
///
/// A **global index** has its own partitions, which store its entries like items
/// (`GlobalIndexEntry`). Table partitions send their changes in batches (`IndexBatch`). A batch is
/// one log entry that advances the index partition from one `IndexPosition` to the next. If the
/// stored position is already beyond the batch's start, as for a duplicate or late batch, nothing
/// changes and the response carries that position.
///
/// A single-group **transaction** is one log entry. A multi-group transaction locks its items with
/// one entry in each group and finishes with another (`Request.Prepare`, `Request.Finish`). A
/// locked item rejects all other writes. Locks are kept both in memory ([LockTable]) and in the
/// store.
///
/// In a **global table**, every write stores a [VersionRecord] with the item ([Versioning]). Only
/// the change records of local writes have a version, so no region sends back what it has received.
///
/// A **split** ([SplitEntry]) replaces a partition with two children:
///
/// - Children continue at the parent's slot, so stream sequence numbers and index positions never
///   go back.
/// - Dropping a split parent deletes only keys stored under its group; the items belong to its
///   children.
/// - The system table is one partition and is never split.
///
/// Invariants:
///
/// - Commands carry after-images, never expressions. Replay is therefore deterministic, and may
///   start at any slot that is not later than the state it is applied to.
/// - A key is evaluated only by the partition whose range contains it.
/// - A deleted table's partition that is kept for its streams neither reads nor writes items,
///   because such a request may be meant for another table with the same name.
///
/// Evaluation and application run on the replica's serial executor. Expensive conditions and all
/// reads may run on other threads. The replica, not this package, decides whether it may serve a
/// request and gets commands chosen.
@NullMarked
package dev.evenkeel.replication.partition;

import org.jspecify.annotations.NullMarked;
