package dev.evenkeel.api.backup;

import dev.evenkeel.api.Operation;
import dev.evenkeel.api.Response;
import dev.evenkeel.api.table.ResourceIds;
import dev.evenkeel.api.table.Tables;
import dev.evenkeel.api.wire.JsonOut;
import dev.evenkeel.api.wire.Member;
import dev.evenkeel.api.wire.Members;
import dev.evenkeel.api.wire.Shape;
import dev.evenkeel.api.wire.Structure;
import dev.evenkeel.catalogue.Backups;
import dev.evenkeel.environment.Environment;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.Backup;
import dev.evenkeel.model.Table;
import java.time.Duration;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Starts a table backup. Responds when the backup is complete, as it soon is for a small table, or
/// after one second.
final class CreateBackup implements Operation.Blocking {
  private static final Structure.Builder INPUT = Structure.of("CreateBackupInput");
  private static final Member<String> TABLE = INPUT.required("TableName", Shape.tableName());
  private static final Member<String> NAME = INPUT.required("BackupName", BackupRules.NAME);
  private static final Structure SHAPE = INPUT.build();

  private static final Duration LOOK = Duration.ofMillis(10);
  private static final Duration ANSWERED_WITHIN = Duration.ofSeconds(1);

  private final Environment environment;
  private final Tables tables;
  private final BackupRules rules;
  private final ResourceIds ids;

  CreateBackup(Environment environment, Tables tables, BackupRules rules, ResourceIds ids) {
    this.environment = environment;
    this.tables = tables;
    this.rules = rules;
    this.ids = ids;
  }

  @Override
  public String name() {
    return "CreateBackup";
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    PointInTimeRecovery.checkExists(tables, request.need(TABLE));
    Backups backups = rules.archived().backups();
    Table table = tables.named(request.need(TABLE));
    if (!table.servesItems()) {
      throw ApiException.of(
          ApiException.Kind.TABLE_IN_USE,
          "Table is being " + table.status().name().toLowerCase(Locale.ROOT) + ": " + table.name());
    }
    BackupRules.checkSize(table);
    long until = environment.clock().monotonicNanos() + ANSWERED_WITHIN.toNanos();
    long now = environment.clock().wallMillis();
    String id = ids.backup(now);
    Backup backup = Backup.begun(id, request.need(NAME), table, now, Backup.Type.USER);
    backups.add(backup);
    // A deletion marks the table and then waits for its backups. Checking in the opposite order
    // ensures that one of the two notices the other.
    tables.catalogue().refresh();
    @Nullable Table current = tables.catalogue().owner(table.id());
    if (current == null || !current.servesItems()) {
      backups.change(id, added -> added.with(Backup.State.DELETED));
      throw PointInTimeRecovery.notFound(table.name());
    }
    await(backups, id, until);
    JsonOut out = JsonOut.start();
    // Report the initial state, as AWS does, even if the backup is already available.
    BackupJson.details(backup, out);
    return Response.ok(out);
  }

  private void await(Backups backups, String id, long until) {
    try {
      while (environment.clock().monotonicNanos() < until) {
        @Nullable Backup now = backups.find(id);
        if (now == null || now.state() != Backup.State.CREATING) {
          return;
        }
        environment.tasks().pause(LOOK);
      }
    } catch (InterruptedException _) {
      // The node is shutting down. The response is still correct.
      Thread.currentThread().interrupt();
    }
  }
}
