package dev.evenkeel.frontend.api.backup;

import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.table.TableResolver;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;

/// Reports whether point-in-time recovery is enabled for a table, and the restorable time range.
final class DescribeContinuousBackups implements Operation.Blocking {
  private static final Structure.Builder INPUT = Structure.of("DescribeContinuousBackupsInput");
  private static final Member<String> TABLE_NAME = INPUT.required("TableName", Shape.tableName());
  private static final Structure SHAPE = INPUT.build();

  private final TableResolver tables;
  private final BackupRules rules;

  DescribeContinuousBackups(TableResolver tables, BackupRules rules) {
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
    return PointInTimeRecovery.of(tables.named(request.need(TABLE_NAME)), rules);
  }
}
