/// Exports to buckets, and imports and bulk puts from them.
///
/// ```
/// export  START ─▶ WRITE: archived log ─▶ data files ─▶ MANIFEST
/// import  LIST ─▶ READ: objects ─▶ sorted runs ─▶ MERGE: runs ─▶ backup ─▶ LOAD: a restore
/// bulk    LIST ─▶ PUT: objects ─▶ writes ─▶ FENCE
/// ```
///
/// A transfer is a record in the catalogue. Each of its stages consists of *shares*, which the
/// [TransferWorker] of any storage node can claim. A claim only avoids duplicate work: every share
/// can be repeated, also concurrently. An export's files have the same names and items in each
/// attempt, so a crash leaves no duplicates.
///
/// Shares pass their results to the next stage through the archive, in the directory of a temporary
/// backup with the transfer's ID. For an export, that backup also keeps the log from being deleted.
///
/// ```
/// backups/<id>/objects/000000 …            the objects to import
/// backups/<id>/share-<share>               the files or runs of a share
/// backups/<id>/run-<nonce>-<n>/000000 …    items in key order
/// imports/<id>/<share>/000000 …            rejected lines; kept as long as the record
/// imports/<id>/objects-<nonce>/000000      the objects of a bulk put
/// ```
///
/// A bulk put writes to a table that clients use, so a repeated write could undo one of theirs. Its
/// records are numbered, and each partition stores the number that it has reached together with the
/// writes (`BulkPosition`). Any attempt may therefore send any record again. The checkpoint in the
/// catalogue only saves work, and lists the failed records that the partitions may pass. FENCE
/// makes all partitions reject the bulk put before its end is reported.
@NullMarked
package dev.evenkeel.service.transfer;

import org.jspecify.annotations.NullMarked;
