package dev.evenkeel.frontend.api.backup;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.TableSettings;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.table.TableResolver;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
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

  private final TableResolver tables;
  private final BackupRules rules;

  UpdateContinuousBackups(TableResolver tables, BackupRules rules) {
    this.tables = tables;
    this.rules = rules;
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public void needs(Members request, Needs needs) {
    needs.table(request.need(TABLE_NAME));
  }

  @Override
  public Response run(Members request) {
    PointInTimeRecovery.checkExists(tables, request.need(TABLE_NAME));
    Members requested = request.need(RECOVERY);
    if (!requested.need(ENABLED) && requested.has(DAYS)) {
      throw ApiException.validation(
          "Invalid Request: Cannot specify RecoveryPeriodInDays when disabling point-in-time recovery.");
    }
    if (requested.need(ENABLED)) {
      if (rules.archive() == null) {
        throw ApiException.of(
            ApiException.Kind.CONTINUOUS_BACKUPS_UNAVAILABLE, BackupRules.NO_ARCHIVE);
      }
      // Add 1 ms so that writes made during the current millisecond precede the start time.
      long now = rules.requireArchive().time().wallMillis() + 1;
      int days = requested.get(DAYS, TableSettings.Recovery.DAYS);
      return change(request.need(TABLE_NAME), settings -> withRecoveryEnabled(settings, days, now));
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
  private TableSettings withRecoveryEnabled(TableSettings settings, int days, long nowMillis) {
    TableSettings.@Nullable Recovery before = settings.recovery();
    return settings.withRecovery(
        new TableSettings.Recovery(
            days,
            before == null ? nowMillis : before.earliestMillis(nowMillis, rules.retention())));
  }
}
