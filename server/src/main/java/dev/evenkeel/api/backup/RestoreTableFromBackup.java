package dev.evenkeel.api.backup;

import dev.evenkeel.api.Operation;
import dev.evenkeel.api.Response;
import dev.evenkeel.api.table.RestoredTables;
import dev.evenkeel.api.wire.Member;
import dev.evenkeel.api.wire.Members;
import dev.evenkeel.api.wire.Structure;
import dev.evenkeel.environment.Clock;
import dev.evenkeel.model.Backup;
import dev.evenkeel.model.Restoration;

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
  public String name() {
    return "RestoreTableFromBackup";
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    Backup backup = rules.named(request.need(BACKUP));
    Restoration restoration =
        Restoration.begun(backup, backup.arn(), backup.table().arn(), clock.wallMillis());
    return restored.create(restored.of(request, TABLE, backup.table(), restoration));
  }
}
