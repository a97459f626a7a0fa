/// The archive: the logs, snapshots and backups that a region keeps in an object store, off its own
/// disks.
///
/// ```
/// each group's log ─▶ LogArchiver ─▶ batches and periodic snapshots
///                                        │ PartitionRebuilder: snapshot + log up to a time
///                                        ▼
///                             PointInTimeBackupBuilder
///                                        ▼
/// a table's leaders ─▶ BackupWriter ─▶ backup ─▶ Preloader ─▶ replicas of the new table
/// ```
///
/// ```
/// backups/<id>/<group>-<nonce>/000000 …                 items of one partition
/// keys/…                                                see ArchivedKeys
/// regions/<region>/log/<group>/<last slot>-<first slot>-<time>-<bytes>-<digest>
/// regions/<region>/snapshots/<group>/<time>-<slot>-<nonce>         manifest, written last, for:
/// regions/<region>/pairs/<group>/<time>-<slot>-<nonce>/000000 …    key, value, key, value …
/// regions/<region>/gaps/<group>-<slot>-<from>-<to>      time range missing from the log; empty
/// regions/<region>/unneeded/<group>-<time>              when archiving of the group ended; empty
/// regions/<region>/progress/<node>      archive watermarks of the groups the node leads
/// regions/<region>/rehearsals/<node>    result of the node's last archive verification
///
/// records  = (record length (4) ‖ record)*                  about 4 MB
/// seal     = crc32c of the object's name
/// object   = skippable frame (seal) ‖ zstd (records)        with zstd's checksum
///          = gzip (records), seal in the MTIME field        progress; all in earlier versions
/// entry    = RecordFormat, without the ballot
/// snapshot = (number of objects with pairs (4)), replica state
/// progress = (group (8) ‖ time (8) ‖ slot (8))*
/// ```
///
/// Numbers in object names are 16-digit hexadecimal, so names sort in numeric order. A region's
/// directory is named after the random ID chosen at bootstrap
/// ([dev.evenkeel.cluster.catalogue.RegionId]). No region writes to another region's directory.
///
/// **Log archiving.** Every few seconds, each group's leader uploads all newly applied entries. The
/// node's log retains them until then. If a group already has history when archiving starts, its
/// archive begins with a snapshot. Another snapshot is taken when the log since the last one
/// outgrows the partition. Chosen entries never change, so batches may overlap: if a leader fails
/// to archive, another replica takes over without coordination. Followers compare the digests with
/// their own log ([GroupArchiver]).
///
/// **Point-in-time recovery.** [PartitionRebuilder] rebuilds partitions in a scratch store, using
/// the same code that applies the log on replicas ([dev.evenkeel.replication.replica.Replay]).
/// Remaining locks are resolved against the transaction ledger as of a slightly later time, so a
/// transaction is applied in all partitions or in none. The result is saved as a backup and
/// restored like any other.
///
/// **Verification.** Each node periodically rebuilds partitions that it leads and compares them
/// with the stored data, pair by pair ([ReplicaComparison]).
///
/// Invariants:
///
/// - Only chosen entries are archived, in slot order. No slot is skipped unless a [Gap] records it.
///   [Coverage] derives the restorable times from gaps and watermarks.
/// - A log is complete up to a given time only if it continues past that time or a watermark names
///   its last slot.
/// - A snapshot is valid only for times after its newest entry. Each part of a backup holds one
///   partition's items at a single instant.
/// - A table being restored stays CREATING until a quorum of each group has stored its items
///   durably and its indexes are backfilled.
/// - Every step can be retried. Partial output left by a crashed node is never read.
/// - Log batches and snapshots are deleted only when no restorable time depends on them
///   ([ArchiveCleaner]).
///
/// Threading: each task is a loop of blocking code on a virtual thread, so a slow or unreachable
/// object store delays only these tasks. Client requests, object store implementations and
/// whole-region restore are implemented in other packages.
@NullMarked
package dev.evenkeel.service.archive;

import org.jspecify.annotations.NullMarked;
