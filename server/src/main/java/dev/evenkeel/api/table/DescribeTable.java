package dev.evenkeel.api.table;

import dev.evenkeel.api.Operation;
import dev.evenkeel.api.Response;
import dev.evenkeel.api.wire.Members;
import dev.evenkeel.api.wire.Structure;

/// Describes a table. If the table is being created, updated or deleted, first waits briefly for
/// that to finish.
final class DescribeTable implements Operation.Blocking {
  private static final TableShapes.Named INPUT = new TableShapes.Named("DescribeTableInput");

  private final Tables tables;
  private final TableJson json;
  private final Settling settling;

  DescribeTable(Tables tables, TableJson json, Settling settling) {
    this.tables = tables;
    this.json = json;
    this.settling = settling;
  }

  @Override
  public String name() {
    return "DescribeTable";
  }

  @Override
  public Structure input() {
    return INPUT.shape;
  }

  @Override
  public Response run(Members request) {
    String name = request.need(INPUT.tableName);
    settling.awaitRest(name);
    return json.answer("Table", tables.named(name));
  }
}
