/// The archive: what the region keeps outside its own disks, in an object store.
///
/// ```
/// the log of each group ─▶ Archivist ─▶ batches, and snapshots now and then
///                                           │ Rebuild: a snapshot, then the log up to a time
///                                           ▼
/// a table's leaders ─▶ BackupWriter ─▶   a backup   ─▶ Preloader ─▶ the replicas of another table
///                      Recovery ──────▶
/// ```
///
/// ```
/// backups/<id>/<group>-<chance>/000000 …                items of one partition
/// keys/…                                                see auth.ArchivedKeys
/// regions/<region>/log/<group>/<last slot>-<first slot>-<time>-<bytes>-<digest>
/// regions/<region>/snapshots/<group>/<time>-<slot>-<chance>              written last, counts for:
/// regions/<region>/pairs/<group>/<time>-<slot>-<chance>/000000 …         key, value, key, value …
/// regions/<region>/gaps/<group>-<slot>-<from>-<to>      times that the log lacks; empty
/// regions/<region>/unneeded/<group>-<time>              since when it is archived no more; empty
/// regions/<region>/progress/<node>      up to when the groups are archived that it leads
/// regions/<region>/rehearsals/<node>    how its last rehearsal went
///
/// records  = (length of a record (4) ‖ record)*             some 4 MB
/// seal     = crc32c of the object's name
/// object   = skippable frame (seal) ‖ zstd (records)        with zstd's checksum
///          = gzip (records), the seal in its time's place   progress; all of earlier versions
/// entry    = paxos.RecordFormat, without its ballot
/// snapshot = (how many objects with pairs (4)), replica's state
/// progress = (group (8) ‖ time (8) ‖ slot (8))*
/// ```
///
/// Numbers in names are hexadecimal, with 16 digits: names are in the order of the numbers. A
/// region's folder has the name that was drawn when it was founded
/// ([dev.evenkeel.catalogue.RegionId]), and nobody writes into another's.
///
/// **The log.** Whoever leads a group puts its applied entries into the archive, all of them, every
/// few seconds; the node's log keeps them until then. A group that is old when it is archived first
/// begins with a snapshot, and gets another when the log behind the last one has grown longer than
/// the partition. What is chosen never changes, so batches may overlap: where a leader does not
/// archive, another replica does, and nobody has to know who was first. Other replicas compare the
/// digests with their own log ([GroupArchivist]).
///
/// **A time.** [Rebuild] puts partitions together in a store of their own, by the code that applies
/// the log everywhere ([dev.evenkeel.replica.Replay]). Locks that are left are settled by what the
/// ledger of transactions says of a moment later: a transaction has happened in all partitions or
/// in none. The result is saved as a backup, and goes into a table like any other.
///
/// **Restoring.** Every replica of the new table reads its range of the backup itself
/// ([Preloader]), so the items pass through no log and no single node. [Restores] asks them how far
/// they are.
///
/// **Rehearsals.** Again and again a node puts partitions together that it leads and compares them
/// with what it stores, pair by pair ([Comparison]).
///
/// Invariants:
/// - Only what is chosen is archived, in slot order, with no slot left out but where a [Gap] says
///   so. [Coverage] makes of gaps and progress the times that can be restored.
/// - A log has all of a time only if it goes on behind it, or progress names its last slot.
/// - A snapshot serves for times after its newest entry only; a part of a backup is one partition's
///   items at one moment.
/// - A table that is being restored is CREATING until a quorum of each group has its items durably,
///   and its indexes are filled.
/// - Every step can be taken again: what a node left that died meanwhile is never read.
/// - Log and snapshots go only when no time needs them any more that can be restored ([Cleaner]).
///
/// Threads: one loop each, straight-line code on virtual threads; a store that is slow or away
/// delays nothing but these. Not here: what clients ask (`api`), where objects are kept
/// (`runtime`), bringing a region back (`node`).
@NullMarked
package dev.evenkeel.archive;

import org.jspecify.annotations.NullMarked;
