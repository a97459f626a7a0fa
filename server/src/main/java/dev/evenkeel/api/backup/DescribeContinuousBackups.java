package dev.evenkeel.api.backup;

import dev.evenkeel.api.Operation;
import dev.evenkeel.api.Response;
import dev.evenkeel.api.table.Tables;
import dev.evenkeel.api.wire.Member;
import dev.evenkeel.api.wire.Members;
import dev.evenkeel.api.wire.Shape;
import dev.evenkeel.api.wire.Structure;

/// Reports whether point-in-time recovery is enabled for a table, and the restorable time range.
final class DescribeContinuousBackups implements Operation.Blocking {
  private static final Structure.Builder INPUT = Structure.of("DescribeContinuousBackupsInput");
  private static final Member<String> TABLE_NAME = INPUT.required("TableName", Shape.tableName());
  private static final Structure SHAPE = INPUT.build();

  private final Tables tables;
  private final BackupRules rules;

  DescribeContinuousBackups(Tables tables, BackupRules rules) {
    this.tables = tables;
    this.rules = rules;
  }

  @Override
  public String name() {
    return "DescribeContinuousBackups";
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    PointInTimeRecovery.checkExists(tables, request.need(TABLE_NAME));
    return PointInTimeRecovery.of(tables.named(request.need(TABLE_NAME)), rules);
  }
}
