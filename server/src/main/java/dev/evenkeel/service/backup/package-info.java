/// Backups, and restores from a backup or to a point in time. The `archive` package describes the
/// object layout and the invariants.
///
/// [BackupWriter] saves each partition on its leader. [PointInTimeBackupBuilder] builds a backup
/// from the archived log instead.
///
/// To restore, each replica of the new table reads its own range of the backup (`Preloader`), so
/// the items pass through neither a log nor a single node. `RestoreCoordinator` polls the replicas
/// for progress.
@NullMarked
package dev.evenkeel.service.backup;

import org.jspecify.annotations.NullMarked;
