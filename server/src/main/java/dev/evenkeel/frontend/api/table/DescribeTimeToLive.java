package dev.evenkeel.frontend.api.table;

import dev.evenkeel.data.model.Expiry;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.schema.TableShapes;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Structure;

/// Reports a table's Time to Live (TTL) status and attribute.
final class DescribeTimeToLive implements Operation.Blocking {
  private static final TableShapes.TableNameInput INPUT =
      new TableShapes.TableNameInput("DescribeTimeToLiveInput");

  private final TableResolver tables;

  DescribeTimeToLive(TableResolver tables) {
    this.tables = tables;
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
    Expiry expiry = UpdateTimeToLive.expiry(tables.named(request.need(INPUT.tableName)));
    return Response.ok(
        JsonOut.start()
            .object("TimeToLiveDescription")
            .string("TimeToLiveStatus", expiry == null ? "DISABLED" : expiry.status().name())
            .string("AttributeName", expiry == null ? null : expiry.attribute())
            .end());
  }
}
