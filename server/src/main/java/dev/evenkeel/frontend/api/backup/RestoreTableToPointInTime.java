package dev.evenkeel.frontend.api.backup;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.RestoreState;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableSettings;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.table.ResourceIds;
import dev.evenkeel.frontend.api.table.TableResolver;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Restores a table's state at a given time into a new table.
final class RestoreTableToPointInTime implements Operation.Blocking {
  private static final Structure.Builder INPUT = Structure.of("RestoreTableToPointInTimeInput");
  private static final Member<String> SOURCE_ARN =
      INPUT.optional("SourceTableArn", Shape.tableName());
  private static final Member<String> SOURCE_NAME =
      INPUT.optional("SourceTableName", RestoredTables.NAME);
  private static final Member<String> TARGET =
      INPUT.required("TargetTableName", RestoredTables.NAME);
  private static final Member<Boolean> LATEST =
      INPUT.optional("UseLatestRestorableTime", Shape.bool());
  private static final Member<Long> TIME = INPUT.optional("RestoreDateTime", Shape.timestamp());
  private static final RestoredTables.Shapes TABLE = new RestoredTables.Shapes(INPUT, TARGET);
  private static final Structure SHAPE = INPUT.build();

  private final TableResolver tables;
  private final BackupRules rules;
  private final RestoredTables restored;
  private final ResourceIds ids;

  RestoreTableToPointInTime(
      TableResolver tables, BackupRules rules, RestoredTables restored, ResourceIds ids) {
    this.tables = tables;
    this.rules = rules;
    this.restored = restored;
    this.ids = ids;
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public void needs(Members request, Needs needs) {
    needs.table(source(request));
    RestoredTables.needTarget(request.need(TARGET), needs);
  }

  @Override
  public Response run(Members request) {
    String source = source(request);
    @Nullable Long chosen = request.get(TIME);
    if (request.get(LATEST, false) == (chosen != null)) {
      throw ApiException.validation(
          chosen == null
              ? "Invalid Request: Either one of RestoreDateTime or UseLatestRestorableTime must be specified, but not both"
              : "Invalid Request: Both RestoreDateTime and UseLatestRestorableTime cannot be set for point-in-time restore request. Please specify either RestoreDateTime time or UseLatestRestorableTime");
    }
    rules.requireLocal(source);
    Table table = table(source);
    TableSettings.@Nullable Recovery recovery = rules.recovery(table);
    if (recovery == null || table.restoreState() != null) {
      throw ApiException.of(
          ApiException.Kind.POINT_IN_TIME_RECOVERY_UNAVAILABLE,
          "Point in time recovery is not enabled for table '" + table.name() + "'");
    }
    BackupOperations.Archive archive = rules.requireArchive();
    boolean wasDeleted = isDeleted(table);
    Backup.Moment moment =
        RestorableTimes.of(table, recovery, archive)
            .select(
                table,
                chosen,
                wasDeleted ? RestorableTimes.Use.RESTORE_DELETED : RestorableTimes.Use.RESTORE);
    long time = TimeUnit.MICROSECONDS.toMillis(moment.micros());
    long now = archive.time().wallMillis();
    Backup backup = Backup.asOf(moment, ids.backup(now), table, now);
    Table next =
        restored.of(request, TABLE, table, RestoreState.started(backup, "", table.arn(), time));
    archive.backups().add(backup);
    // A deletion marks the table and then waits for the log that its restores need. Checking in the
    // opposite order ensures that one of the two notices the other.
    tables.catalogue().refresh();
    if (!wasDeleted && isDeleted(table)) {
      archive.backups().change(backup.id(), added -> added.with(Backup.State.DELETED));
      return run(request);
    }
    return restored.create(next);
  }

  /// Whether the table's partitions may be gone. A deletion in progress may have dropped them.
  private boolean isDeleted(Table table) {
    @Nullable Table current = tables.catalogue().owner(table.id());
    return current == null || current.status() == Table.Status.DELETING;
  }

  /// Returns the table with this name or, if there is none, the most recently deleted table of that
  /// name whose log was retained.
  private Table table(String source) {
    if (tables.find(source) == null) {
      Optional<Table> deleted =
          new DeletedTableRecovery(rules.archive()).latest(tables.arns().tableName(source));
      if (deleted.isPresent()) {
        return deleted.get();
      }
    }
    PointInTimeRecovery.checkExists(tables, source);
    return tables.named(source);
  }

  private static String source(Members request) {
    if (request.has(SOURCE_ARN) == request.has(SOURCE_NAME)) {
      throw ApiException.validation("Must provide exactly one of: sourceTableArn, sourceTableName");
    }
    return request.has(SOURCE_ARN) ? request.need(SOURCE_ARN) : request.need(SOURCE_NAME);
  }
}
