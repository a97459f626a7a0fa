package dev.evenkeel.frontend.api.backup;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.table.TableResolver;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Lists backups, oldest first.
final class ListBackups implements Operation.Blocking {
  private static final int LIMIT_MAX = 100;
  private static final String ALL = "ALL";
  private static final Structure.Builder INPUT = Structure.of("ListBackupsInput");
  private static final Member<String> TABLE = INPUT.optional("TableName", Shape.tableName());
  private static final Member<Integer> LIMIT = INPUT.optional("Limit", Shape.integer(1, LIMIT_MAX));
  private static final Member<Long> FROM = INPUT.optional("TimeRangeLowerBound", Shape.timestamp());
  private static final Member<Long> TO = INPUT.optional("TimeRangeUpperBound", Shape.timestamp());
  private static final Member<String> START_AFTER =
      INPUT.optional("ExclusiveStartBackupArn", BackupRules.ARN);
  private static final Member<String> TYPE =
      INPUT.optional("BackupType", Shape.enumeration(ALL, "AWS_BACKUP", "USER", "SYSTEM"));
  private static final Structure SHAPE = INPUT.build();

  private final TableResolver tables;
  private final BackupRules rules;

  ListBackups(TableResolver tables, BackupRules rules) {
    this.tables = tables;
    this.rules = rules;
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public void needs(Members request, Needs needs) {
    needs.listing(request.get(TABLE), "/backup/*");
  }

  @Override
  public Response run(Members request) {
    if (request.get(FROM, Long.MIN_VALUE) > request.get(TO, Long.MAX_VALUE)) {
      throw ApiException.validation(
          "One or more parameter values were invalid: Time range lower bound must be less than or"
              + " equal to upper bound");
    }
    List<Backup> found = found(request);
    int limit = request.get(LIMIT, LIMIT_MAX);
    JsonOut out = JsonOut.start().array("BackupSummaries");
    found.stream()
        .limit(limit)
        .forEach(backup -> BackupJson.summary(backup, rules.retention(), out));
    out.endArray();
    if (found.size() > limit) {
      out.string("LastEvaluatedBackupArn", found.get(limit - 1).arn());
    }
    return Response.ok(out);
  }

  private List<Backup> found(Members request) {
    String type = request.get(TYPE, "USER");
    @Nullable String table = request.get(TABLE);
    @Nullable String name = table == null ? null : tables.arns().tableName(table);
    @Nullable String after = request.get(START_AFTER);
    String last = after == null ? "" : after.substring(after.lastIndexOf('/') + 1);
    return rules.all().stream()
        .filter(backup -> backup.moment() == null && backup.state() != Backup.State.DELETED)
        .filter(backup -> type.equals(ALL) || type.equals(backup.type().name()))
        .filter(backup -> name == null || backup.table().name().equals(name))
        .filter(backup -> backup.id().compareTo(last) > 0)
        .filter(backup ->
            backup.createdMillis() >= request.get(FROM, Long.MIN_VALUE)
                && backup.createdMillis() < request.get(TO, Long.MAX_VALUE))
        .toList();
  }
}
