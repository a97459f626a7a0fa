/// The archive: the logs, snapshots and backups that a region keeps in an object store, off its own
/// disks.
///
/// ```
/// each group's log ─▶ LogArchiver ─▶ one Journal per node ─▶ JournalCompactor ─▶ a log per group
///                          └───────▶ periodic snapshots
/// snapshot + log up to a time ─▶ PartitionRebuilder ─┐
/// a table's leaders ─▶ BackupWriter ─▶ backup ───────┴▶ Preloader ─▶ replicas of the new table
/// ```
///
/// ```
/// archives/<id>                                             see ArchiveGuard; empty
/// backups/<id>/<group>-<nonce>/000000 …                     items of one partition
/// keys/…                                                    see ArchivedKeys and KeyEscrow
/// recoveries/<region>                                       see FencedArchive
/// regions/<timeline>/
///   writers/<node>-<nonce>                                  see WriterClaim; empty
///   journal/<node>/<time>-<bytes>-<has watermarks>          recent batches of many groups
///   log/<group>/<last slot>-<first slot>-<time>-<bytes>-<digest>-<origin>-<hash before>-<hash after>
///   snapshots/<group>/<time>-<slot>-<id>-<origin>-<hash>    manifest, written last, for:
///   pairs/<group>/<the same name>/000000 …, manifest        key, value …; a copy of the manifest
///   gaps/<group>-<slot>-<from>-<to>                         time range missing from the log; empty
///   unneeded/<group>-<time>                                 when archiving of the group ended; empty
///   rehearsals/<node>                                       written by release 0.2.0; not read
///
/// records    = (record length (4) ‖ record)*                about 4 MB
/// seal       = crc32c of the object's name
/// object     = skippable frame (seal) ‖ zstd (records)      with zstd's checksum
///            = gzip (records), seal in the MTIME field      progress; all in format 1
/// entry      = RecordFormat, without the ballot
/// manifest   = (number of objects with pairs (4)), replica state
/// watermark  = group (8) ‖ time (8) ‖ slot (8)
/// journal    = watermark*, then per batch: (group (8) ‖ the numbers of its name (8 each)),
///              (length (varint) ‖ entry)*
/// ```
///
/// Numbers in object names are 16-digit hexadecimal, so names sort in numeric order. Other names
/// are ignored. Cluster version 2 has no writers, journals or hash chains. Its batches go directly
/// to `log/`, and each node overwrites `progress/<node>` with one record per watermark.
///
/// **Log archiving.** At each interval, each group's leader passes its newly applied entries to the
/// node's [Journal]. The replicas retain them until they are archived, which followers learn from
/// the leader. If a group already has history when archiving starts, its archive begins with a
/// snapshot. Another snapshot is taken when the log since the last one outgrows the partition.
/// Chosen entries never change, so batches may overlap: if a leader fails to archive, another
/// replica takes over without coordination ([GroupArchiver]).
///
/// **Identity.** A process whose archive is not the cluster's must neither write to it nor draw
/// conclusions from it. Every task therefore uses the [GuardedArchive], which then fails as in an
/// outage.
///
/// **Timelines.** A copy of a cluster chooses other entries for the same slots. A process therefore
/// claims its timeline before it writes, and compares the archived log with its own when it
/// resumes. If either shows another history, the cluster starts a new timeline. As a last defense,
/// every reader follows the hash chain ([ChainCheck]), whose two kinds
/// [dev.evenkeel.cluster.message.HashChain] defines.
///
/// **Point-in-time recovery.** [SnapshotChoice] selects where a partition's rebuild starts, and
/// [GroupRebuild] replays the log in a scratch store, using the same code that applies it on
/// replicas ([dev.evenkeel.replication.replica.Replay]). [PartitionRebuilder] does this for a
/// table. Remaining locks are resolved against the transaction ledger as of a slightly later time,
/// so a transaction is applied in all partitions or in none.
///
/// **Latest states** are log positions ([dev.evenkeel.data.model.LogCut]), not times. [LiveCuts]
/// obtains them from the leaders, and [FinalCut] from the ends of a lost region's logs.
///
/// **Checks.** [ArchiveAuditor] checks that every promised time and every backup can be restored.
/// [ReferenceReplicas] rebuilds partitions, which scrub compares with the stored data.
///
/// Invariants:
///
/// - Only chosen entries are archived, in slot order. No slot is skipped unless a [Gap] records it.
///   [Coverage] derives the restorable times from gaps and watermarks.
/// - A log is complete up to a given time only if it continues past that time or a watermark names
///   its last slot. Times that the region clock has shown twice are a gap ([ClockSteps]). Where
///   none was recorded, the commit times show the error ([FrozenCommits]).
/// - A log is complete up to a cut only if it reaches the cut.
/// - A snapshot is valid only for times after its newest entry. Each part of a backup holds one
///   partition's items at a single instant.
/// - A table being restored stays CREATING until a quorum of each group has stored its items
///   durably and its indexes are backfilled.
/// - Every step can be retried. Partial output left by a crashed node is never read.
/// - Log batches and snapshots are deleted only when no restorable time has depended on them for a
///   day of running time, and their successor has been read back ([ArchiveCleaner]).
///
/// Threading: each task is a loop of blocking code on a virtual thread, so a slow or unreachable
/// object store delays only these tasks. Client requests, object store implementations and
/// whole-region restore are implemented in other packages.
@NullMarked
package dev.evenkeel.service.archive;

import org.jspecify.annotations.NullMarked;
