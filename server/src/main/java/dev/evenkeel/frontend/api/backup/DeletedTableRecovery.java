package dev.evenkeel.frontend.api.backup;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableSettings;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the deleted tables that point-in-time recovery can still restore. All methods block.
///
/// @param archive null if the region has no archive
public record DeletedTableRecovery(BackupOperations.@Nullable Archive archive) {
  /// Returns the most recently deleted table of this name whose log was retained.
  Optional<Table> latest(String name) {
    // Table IDs rise with each table, whatever the clocks show.
    return Stream.ofNullable(archive)
        .flatMap(each -> each.backups().all().stream())
        .filter(backup -> backup.hasLog() && backup.table().name().equals(name))
        .map(Backup::table)
        .max(Comparator.comparingLong(Table::id));
  }

  /// Returns the first time to which a deleted table can be restored, in epoch milliseconds.
  ///
  /// @throws ApiException a TableNotFoundException if no deleted table of this name is restorable
  public long earliestRestorableMillis(String name) {
    Table table = latest(name).orElseThrow(() -> PointInTimeRecovery.notFound(name));
    TableSettings.@Nullable Recovery recovery = table.settings().recovery();
    if (archive == null || recovery == null) {
      throw PointInTimeRecovery.notFound(name);
    }
    return TimeUnit.MICROSECONDS.toMillis(
        RestorableTimes.of(table, recovery, archive).firstSecond());
  }
}
