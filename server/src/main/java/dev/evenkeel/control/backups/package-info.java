/// Backups without an operator, and restores that cannot harm their source.
///
/// `ScheduleRunner` creates and deletes ordinary backups. `RestoreFromSource` adds ordinary
/// restored tables, whose replicas read another archive.
@NullMarked
package dev.evenkeel.control.backups;

import org.jspecify.annotations.NullMarked;
