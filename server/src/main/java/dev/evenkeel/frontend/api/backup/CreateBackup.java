package dev.evenkeel.frontend.api.backup;

import dev.evenkeel.cluster.catalogue.BackupStore;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.table.ResourceIds;
import dev.evenkeel.frontend.api.table.TableResolver;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.platform.environment.Environment;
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

  private static final Duration POLL_INTERVAL = Duration.ofMillis(10);
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(1);

  private final Environment environment;
  private final TableResolver tables;
  private final BackupRules rules;
  private final ResourceIds ids;

  CreateBackup(Environment environment, TableResolver tables, BackupRules rules, ResourceIds ids) {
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
  public void needs(Members request, Needs needs) {
    needs.table(request.need(TABLE));
  }

  @Override
  public Response run(Members request) {
    PointInTimeRecovery.checkExists(tables, request.need(TABLE));
    BackupStore backups = rules.requireArchive().backups();
    Table table = tables.named(request.need(TABLE));
    if (!table.servesClients()) {
      throw ApiException.of(
          ApiException.Kind.TABLE_IN_USE,
          "Table is being " + table.status().name().toLowerCase(Locale.ROOT) + ": " + table.name());
    }
    backups.checkSize(table);
    long deadline = environment.clock().monotonicNanos() + RESPONSE_TIMEOUT.toNanos();
    long now = environment.clock().wallMillis();
    String id = ids.backup(now);
    Backup backup = Backup.started(id, request.need(NAME), table, now, Backup.Type.USER);
    backups.add(backup);
    // A deletion marks the table and then waits for its backups. Checking in the opposite order
    // ensures that one of the two notices the other.
    tables.catalogue().refresh();
    @Nullable Table current = tables.catalogue().owner(table.id());
    if (current == null || !current.servesClients()) {
      backups.change(id, added -> added.with(Backup.State.DELETED));
      throw PointInTimeRecovery.notFound(table.name());
    }
    await(backups, id, deadline);
    JsonOut out = JsonOut.start();
    // Report the initial state, as AWS does, even if the backup is already available.
    BackupJson.details(backup, out);
    return Response.ok(out);
  }

  private void await(BackupStore backups, String id, long deadline) {
    try {
      while (environment.clock().monotonicNanos() < deadline) {
        @Nullable Backup now = backups.find(id);
        if (now == null || now.state() != Backup.State.CREATING) {
          return;
        }
        environment.tasks().pause(POLL_INTERVAL);
      }
    } catch (InterruptedException _) {
      // The node is shutting down. The response is still correct.
      Thread.currentThread().interrupt();
    }
  }
}
