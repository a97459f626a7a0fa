/// Backup and point-in-time recovery (PITR) operations.
///
/// These operations only change the catalogue. A backup is a catalogue entry, and a restored table
/// is a table that refers to its source backup ([dev.evenkeel.frontend.api.backup.RestoredTables]).
/// A point-in-time restore uses an internal backup that clients cannot see. [RestorableTimes]
/// determines the valid restore times.
///
/// The archive service does all reading and writing of the archive.
@NullMarked
package dev.evenkeel.frontend.api.backup;

import org.jspecify.annotations.NullMarked;
