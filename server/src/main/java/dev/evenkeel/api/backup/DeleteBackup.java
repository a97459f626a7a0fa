package dev.evenkeel.api.backup;

import dev.evenkeel.api.Operation;
import dev.evenkeel.api.Response;
import dev.evenkeel.api.table.Tables;
import dev.evenkeel.api.wire.JsonOut;
import dev.evenkeel.api.wire.Member;
import dev.evenkeel.api.wire.Members;
import dev.evenkeel.api.wire.Structure;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.Backup;
import dev.evenkeel.model.Restoration;
import org.jspecify.annotations.Nullable;

/// Deletes a backup, unless it is being created or restored from. A backup whose creation is
/// stalled can be deleted. Its archive objects are removed later.
final class DeleteBackup implements Operation.Blocking {
  private static final Structure.Builder INPUT = Structure.of("DeleteBackupInput");
  private static final Member<String> ARN = INPUT.required("BackupArn", BackupRules.ARN);
  private static final Structure SHAPE = INPUT.build();

  private final Tables tables;
  private final BackupRules rules;

  DeleteBackup(Tables tables, BackupRules rules) {
    this.tables = tables;
    this.rules = rules;
  }

  @Override
  public String name() {
    return "DeleteBackup";
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    Backup backup = rules.named(request.need(ARN));
    if (backup.type() == Backup.Type.SYSTEM) {
      throw ApiException.validation("A system backup cannot be deleted");
    }
    if ((backup.state() == Backup.State.CREATING && !backup.waits()) || isRestored(backup)) {
      throw ApiException.of(
          ApiException.Kind.BACKUP_IN_USE, "Backup is being used: " + backup.arn());
    }
    @Nullable Backup deleted =
        rules.archived().backups().change(backup.id(), now -> now.with(Backup.State.DELETED));
    JsonOut out = JsonOut.start();
    BackupJson.description(deleted == null ? backup.with(Backup.State.DELETED) : deleted, out);
    return Response.ok(out);
  }

  private boolean isRestored(Backup backup) {
    return tables.catalogue().tables().stream()
        .anyMatch(table -> {
          Restoration restoration = table.restoration();
          return restoration != null && restoration.backup().equals(backup.id());
        });
  }
}
