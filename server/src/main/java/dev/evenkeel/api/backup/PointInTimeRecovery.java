package dev.evenkeel.api.backup;

import dev.evenkeel.api.Response;
import dev.evenkeel.api.table.Tables;
import dev.evenkeel.api.wire.JsonOut;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.Table;
import dev.evenkeel.model.TableSettings;
import org.jspecify.annotations.Nullable;

/// Builds a table's `ContinuousBackupsDescription`. As on AWS, `ContinuousBackupsStatus` is always
/// ENABLED.
final class PointInTimeRecovery {
  private PointInTimeRecovery() {}

  /// @throws ApiException a TableNotFoundException if the table does not exist
  static void checkExists(Tables tables, String table) {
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
      RestorableTimes times = RestorableTimes.of(table, recovery, rules.archived());
      out.number("RecoveryPeriodInDays", recovery.days())
          .seconds("EarliestRestorableDateTime", times.earliestMillis())
          .seconds("LatestRestorableDateTime", times.latestMillis());
    }
    return Response.ok(out.end().end());
  }
}
