/// Operations on backups, and on recovery to a point in time.
///
/// They only change the catalogue: a backup is an entry there, and a restored table is a table that
/// names the backup whose items it is to get ([dev.evenkeel.api.table.RestoredTables]). A time is
/// restored by way of a backup that no client sees. [RestorableTimes] says which times there are.
///
/// Not here: whatever reads or writes the archive (`archive`).
@NullMarked
package dev.evenkeel.api.backup;

import org.jspecify.annotations.NullMarked;
