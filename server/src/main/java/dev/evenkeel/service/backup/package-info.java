/// Backups, and restores from a backup or to a point in time. The `archive` package describes the
/// object layout and the invariants.
///
/// A backup is defined by one log position per partition, which CreateBackup waits for. All
/// positions are at one commit time, so that transactions stay whole (`CutPositions`). Every
/// replica keeps a snapshot at its position ([HeldSnapshots]), which the [BackupWriter] of one of
/// them saves. If all snapshots are lost, the writer rebuilds the slot from the archive, or fails
/// the backup.
///
/// To restore, each replica of the new table reads its own range of the backup (`Preloader`), so
/// the items pass through neither a log nor a single node. `RestoreCoordinator` polls the replicas
/// for progress.
@NullMarked
package dev.evenkeel.service.backup;

import org.jspecify.annotations.NullMarked;
