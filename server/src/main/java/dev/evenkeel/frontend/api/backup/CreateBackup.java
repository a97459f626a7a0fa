package dev.evenkeel.frontend.api.backup;

import dev.evenkeel.cluster.catalogue.BackupStore;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.BackupPositions;
import dev.evenkeel.data.model.PartitionSet;
import dev.evenkeel.data.model.Partitioning;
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
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/// Starts a table backup. Responds when the log position of every partition is fixed. It also waits
/// up to one second for the backup to complete, as it soon does for a small table.
final class CreateBackup implements Operation.Blocking {
  private static final Structure.Builder INPUT = Structure.of("CreateBackupInput");
  private static final Member<String> TABLE = INPUT.required("TableName", Shape.tableName());
  private static final Member<String> NAME = INPUT.required("BackupName", BackupRules.NAME);
  private static final Structure SHAPE = INPUT.build();

  private static final Duration POLL_INTERVAL = Duration.ofMillis(10);
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(1);

  /// With more partitions than a new table can have, the response is sent after this time at the
  /// latest, before SDKs time out. Without a cut, the backup's creation time then continues to
  /// advance.
  private static final Duration LARGE_TABLE_TIMEOUT = Duration.ofSeconds(20);

  /// How far a backup's cut is in the future, in addition to the catalogue's lag. Every replica
  /// must receive the cut before it gets there, so each further attempt allows more time.
  private static final List<Duration> LEADS =
      List.of(Duration.ofMillis(20), Duration.ofMillis(600), Duration.ofSeconds(3));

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
    Table table = tables.named(request.need(TABLE));
    Backup backup = create(table, request.need(NAME), ids::backup);
    JsonOut json = JsonOut.start();
    BackupJson.details(backup, rules.retention(), json);
    return Response.ok(json);
  }

  /// Returns the initial state, as AWS does, even if the backup is already available.
  ///
  /// @param newId returns the ID for a creation time
  Backup create(Table table, String name, LongFunction<String> newId) {
    rules.requireArchive();
    if (!table.servesClients()) {
      throw ApiException.of(
          ApiException.Kind.TABLE_IN_USE,
          "Table is being " + table.status().name().toLowerCase(Locale.ROOT) + ": " + table.name());
    }
    for (Duration lead : LEADS) {
      @Nullable Backup backup = attempt(table, name, newId, lead);
      if (backup != null) {
        return backup;
      }
    }
    throw ApiException.internal("the backup failed: " + BackupPositions.MISSED_CUT);
  }

  /// Returns null if a partition has missed the cut, as after a split or a change of its leader.
  private @Nullable Backup attempt(
      Table table, String name, LongFunction<String> newId, Duration lead) {
    BackupOperations.Archive archive = rules.requireArchive();
    BackupStore backups = archive.backups();
    long leaderMicros = archive.leaderMicros().applyAsLong(table);
    Duration wait = leaderMicros == 0 ? Duration.ZERO : lead.plus(archive.catalogueLag().get());
    long created = archive.time().wallMillis() + wait.toMillis();
    String id = newId.apply(created);
    Backup backup = Backup.started(id, name, table, created, Backup.Type.USER);
    long cut = leaderMicros + TimeUnit.MICROSECONDS.convert(wait);
    backups.positions().change(id, _ -> BackupPositions.awaited(cut));
    backups.add(backup);
    // A deletion marks the table and then waits for its backups. Checking in the opposite order
    // ensures that one of the two notices the other.
    tables.catalogue().refresh();
    @Nullable Table current = tables.catalogue().owner(table.id());
    if (current == null || !current.servesClients()) {
      backups.change(id, added -> added.with(Backup.State.DELETED));
      throw PointInTimeRecovery.notFound(table.name());
    }
    @Nullable Backup fixed = await(backups, backup, wait);
    return fixed == null ? null : backup.createdAt(fixed.createdMillis());
  }

  /// Returns the backup's state once the response is due, or null if it has missed its cut.
  private @Nullable Backup await(BackupStore backups, Backup started, Duration lead) {
    long startedAt = environment.clock().monotonicNanos();
    long progressAt = startedAt + lead.toNanos();
    int count = 0;
    while (true) {
      long now = environment.clock().monotonicNanos();
      // The positions are read first, because they are removed when the backup is complete.
      BackupPositions positions = backups.positions().of(started.id());
      @Nullable Backup backup = backups.find(started.id());
      if (backup != null && backup.problem().equals(BackupPositions.MISSED_CUT)) {
        backups.change(started.id(), missed -> missed.with(Backup.State.DELETED));
        return null;
      }
      if (backup == null || backup.state() == Backup.State.DELETED) {
        throw ApiException.internal(
            "the backup failed: "
                + (backup != null && backup.hasFailed() ? backup.problem() : "it was deleted"));
      }
      PartitionSet fixed = positions.fixed(backup);
      if (isDue(backup, fixed, now - startedAt)) {
        return backup;
      }
      if (fixed.size() > count) {
        count = fixed.size();
        progressAt = now;
      } else if (now - progressAt > BackupPositions.TIMEOUT.toNanos()) {
        backups.change(started.id(), late -> late.with(Backup.State.DELETED));
        throw ApiException.internal("the backup failed: a partition of the table is unavailable");
      }
      pause();
    }
  }

  private static boolean isDue(Backup backup, PartitionSet fixed, long waitedNanos) {
    if (fixed.isComplete()) {
      return backup.state() == Backup.State.AVAILABLE || waitedNanos >= RESPONSE_TIMEOUT.toNanos();
    }
    return backup.table().schema().partitioning().count() > Partitioning.COUNT_MAX
        && waitedNanos >= LARGE_TABLE_TIMEOUT.toNanos();
  }

  private void pause() {
    try {
      environment.tasks().pause(POLL_INTERVAL);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw ApiException.internal("the node is shutting down");
    }
  }
}
