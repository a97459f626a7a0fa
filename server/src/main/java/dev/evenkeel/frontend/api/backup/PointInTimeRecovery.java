package dev.evenkeel.frontend.api.backup;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableSettings;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.table.TableResolver;
import dev.evenkeel.frontend.api.wire.JsonOut;
import org.jspecify.annotations.Nullable;

/// Builds a table's `ContinuousBackupsDescription`. As on AWS, `ContinuousBackupsStatus` does not
/// depend on point-in-time recovery.
final class PointInTimeRecovery {
  private PointInTimeRecovery() {}

  /// @throws ApiException a TableNotFoundException if the table does not exist
  static void checkExists(TableResolver tables, String table) {
    if (tables.find(table) == null) {
      throw notFound(table);
    }
  }

  static ApiException notFound(String table) {
    return ApiException.of(ApiException.Kind.TABLE_NOT_FOUND, "Table not found: " + table);
  }

  static Response of(Table table, BackupRules rules) {
    TableSettings.@Nullable Recovery recovery = rules.recovery(table);
    JsonOut out =
        JsonOut.start()
            .object("ContinuousBackupsDescription")
            .string("ContinuousBackupsStatus", "ENABLED")
            .object("PointInTimeRecoveryDescription")
            .string("PointInTimeRecoveryStatus", recovery == null ? "DISABLED" : "ENABLED");
    if (recovery != null) {
      RestorableTimes times = RestorableTimes.of(table, recovery, rules.requireArchive());
      out.number("RecoveryPeriodInDays", recovery.days())
          .number("PointInTimeRecoveryWindowDays", recovery.days())
          .seconds("EarliestRestorableDateTime", times.earliestMillis())
          .seconds("LatestRestorableDateTime", times.latestMillis());
    }
    return Response.ok(out.end().end());
  }
}
