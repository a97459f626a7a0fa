package dev.evenkeel.api.backup;

import dev.evenkeel.api.Operation;
import dev.evenkeel.api.Response;
import dev.evenkeel.api.table.Tables;
import dev.evenkeel.api.wire.Member;
import dev.evenkeel.api.wire.Members;
import dev.evenkeel.api.wire.Shape;
import dev.evenkeel.api.wire.Structure;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.TableSettings;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Enables or disables point-in-time recovery. For a small table, responds once the initial
/// snapshots are taken.
final class UpdateContinuousBackups implements Operation.Blocking {
  private static final Structure.Builder SPECIFICATION =
      Structure.of("PointInTimeRecoverySpecification");
  private static final Member<Boolean> ENABLED =
      SPECIFICATION.required("PointInTimeRecoveryEnabled", Shape.bool());
  private static final Member<Integer> DAYS =
      SPECIFICATION.optional("RecoveryPeriodInDays", Shape.integer(1, TableSettings.Recovery.DAYS));

  private static final Structure.Builder INPUT = Structure.of("UpdateContinuousBackupsInput");
  private static final Member<String> TABLE_NAME = INPUT.required("TableName", Shape.tableName());
  private static final Member<Members> RECOVERY =
      INPUT.required("PointInTimeRecoverySpecification", SPECIFICATION.build());
  private static final Structure SHAPE = INPUT.build();

  private final Tables tables;
  private final BackupRules rules;

  UpdateContinuousBackups(Tables tables, BackupRules rules) {
    this.tables = tables;
    this.rules = rules;
  }

  @Override
  public String name() {
    return "UpdateContinuousBackups";
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    PointInTimeRecovery.checkExists(tables, request.need(TABLE_NAME));
    Members wanted = request.need(RECOVERY);
    if (wanted.need(ENABLED)) {
      if (rules.archive() == null) {
        throw ApiException.of(
            ApiException.Kind.CONTINUOUS_BACKUPS_UNAVAILABLE, BackupRules.NO_ARCHIVE);
      }
      // Add 1 ms so that writes made during the current millisecond precede the start time.
      long now = rules.archived().time().wallMillis() + 1;
      int days = wanted.get(DAYS, TableSettings.Recovery.DAYS);
      return change(request.need(TABLE_NAME), settings -> turnedOn(settings, days, now));
    }
    return change(request.need(TABLE_NAME), settings -> settings.withRecovery(null));
  }

  private Response change(String name, UnaryOperator<TableSettings> change) {
    try {
      return PointInTimeRecovery.of(
          tables.change(name, table -> table.withSettings(change)), rules);
    } catch (ApiException e) {
      throw e.kind() == ApiException.Kind.RESOURCE_NOT_FOUND
          ? PointInTimeRecovery.notFound(name)
          : e;
    }
  }

  /// Enables recovery, keeping the earliest restorable time if it was already enabled. A longer
  /// period does not bring back expired history.
  private static TableSettings turnedOn(TableSettings settings, int days, long nowMillis) {
    TableSettings.@Nullable Recovery before = settings.recovery();
    return settings.withRecovery(
        new TableSettings.Recovery(
            days, before == null ? nowMillis : before.earliestMillis(nowMillis)));
  }
}
