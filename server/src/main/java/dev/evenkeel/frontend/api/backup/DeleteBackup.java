package dev.evenkeel.frontend.api.backup;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.RestoreState;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.table.TableResolver;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Structure;
import org.jspecify.annotations.Nullable;

/// Deletes a backup, unless it is being created or restored from. A backup whose creation is
/// stalled can be deleted, and so can a system backup that is damaged or in a full archive. Its
/// archive objects are removed later.
final class DeleteBackup implements Operation.Blocking {
  private static final Structure.Builder INPUT = Structure.of("DeleteBackupInput");
  private static final Member<String> ARN = INPUT.required("BackupArn", BackupRules.ARN);
  private static final Structure SHAPE = INPUT.build();

  private final TableResolver tables;
  private final BackupRules rules;

  DeleteBackup(TableResolver tables, BackupRules rules) {
    this.tables = tables;
    this.rules = rules;
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public void needs(Members request, Needs needs) {
    needs.resource(request.need(ARN));
  }

  @Override
  public Response run(Members request) {
    Backup backup = rules.byArn(request.need(ARN));
    boolean isObstacle =
        backup.isStalled() || backup.isDamaged() || rules.requireArchive().isFull().getAsBoolean();
    if (backup.type() == Backup.Type.SYSTEM && !isObstacle) {
      throw ApiException.validation("A system backup cannot be deleted");
    }
    @Nullable Backup deleted =
        rules.requireArchive().backups().change(backup.id(), this::deleteIfUnused);
    if (deleted == null) {
      throw BackupRules.notFound(backup.arn());
    }
    JsonOut out = JsonOut.start();
    BackupJson.description(deleted, rules.retention(), rules.arns(), out);
    return Response.ok(out);
  }

  /// Runs between the read and the conditional write of the record. A restore creates its table and
  /// then touches the record, so either this check sees the table or the restore sees the deletion.
  private Backup deleteIfUnused(Backup backup) {
    tables.catalogue().refresh();
    if (backup.state() == Backup.State.DELETED) {
      // A concurrent request has deleted it.
      throw BackupRules.notFound(backup.arn());
    }
    if (backup.state() == Backup.State.CREATING && !backup.isStalled()) {
      throw ApiException.of(
          ApiException.Kind.BACKUP_IN_USE, "Backup is being created: " + backup.arn());
    }
    if (isBeingRestored(backup)) {
      throw ApiException.of(
          ApiException.Kind.BACKUP_IN_USE,
          "Backup is being used to restore table: " + backup.arn());
    }
    return backup.with(Backup.State.DELETED);
  }

  private boolean isBeingRestored(Backup backup) {
    return tables.catalogue().tables().stream()
        .anyMatch(table -> {
          RestoreState restoration = table.restoreState();
          return restoration != null && restoration.backup().equals(backup.id());
        });
  }
}
