package dev.evenkeel.frontend.api.table;

import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.schema.TableShapes;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Structure;

/// Describes a table. If the table is being created, updated or deleted, first waits briefly for
/// that to finish.
final class DescribeTable implements Operation.Blocking {
  private static final TableShapes.TableNameInput INPUT =
      new TableShapes.TableNameInput("DescribeTableInput");

  private final TableResolver tables;
  private final TableJson json;
  private final TableWaiter waiter;

  DescribeTable(TableResolver tables, TableJson json, TableWaiter waiter) {
    this.tables = tables;
    this.json = json;
    this.waiter = waiter;
  }

  @Override
  public Structure input() {
    return INPUT.shape;
  }

  @Override
  public void needs(Members request, Needs needs) {
    needs.table(request.need(INPUT.tableName));
  }

  @Override
  public Response run(Members request) {
    String name = request.need(INPUT.tableName);
    waiter.awaitStable(name);
    return json.respond("Table", tables.named(name));
  }
}
