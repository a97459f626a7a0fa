package dev.evenkeel.frontend.api.backup;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.RestoreState;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.platform.environment.Clock;

/// Restores a backup into a new table.
final class RestoreTableFromBackup implements Operation.Blocking {
  private static final Structure.Builder INPUT = Structure.of("RestoreTableFromBackupInput");
  private static final Member<String> TARGET =
      INPUT.required("TargetTableName", RestoredTables.NAME);
  private static final Member<String> BACKUP = INPUT.required("BackupArn", BackupRules.ARN);
  private static final RestoredTables.Shapes TABLE = new RestoredTables.Shapes(INPUT, TARGET);
  private static final Structure SHAPE = INPUT.build();

  private final Clock clock;
  private final BackupRules rules;
  private final RestoredTables restored;

  RestoreTableFromBackup(Clock clock, BackupRules rules, RestoredTables restored) {
    this.clock = clock;
    this.rules = rules;
    this.restored = restored;
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public void needs(Members request, Needs needs) {
    needs.resource(request.need(BACKUP));
    RestoredTables.needTarget(request.need(TARGET), needs);
  }

  @Override
  public Response run(Members request) {
    rules.requireLocal(request.need(BACKUP));
    Backup backup = rules.byArn(request.need(BACKUP));
    if (backup.isDamaged()) {
      throw ApiException.validation(
          "The backup is damaged: "
              + backup.problem()
              + (backup.isSuspect()
                  ? ". To restore it anyway, run 'evenkeel restore from self "
                      + backup.table().name()
                      + "=NEW --backup "
                      + backup.id()
                      + "'"
                  : ". If you can put the object back, do so and run 'evenkeel archive verify'"));
    }
    RestoreState state =
        RestoreState.started(backup, backup.arn(), backup.table().arn(), clock.wallMillis());
    Table table = restored.of(request, TABLE, backup.table(), state);
    restored.add(table);
    // A concurrent DeleteBackup may have missed the new table.
    if (!rules.requireArchive().backups().touch(backup.id()) && restored.abandon(table)) {
      throw BackupRules.notFound(backup.arn());
    }
    return restored.respond(table);
  }
}
