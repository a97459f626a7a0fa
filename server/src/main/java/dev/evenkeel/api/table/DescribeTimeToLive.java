package dev.evenkeel.api.table;

import dev.evenkeel.api.Operation;
import dev.evenkeel.api.Response;
import dev.evenkeel.api.wire.JsonOut;
import dev.evenkeel.api.wire.Members;
import dev.evenkeel.api.wire.Structure;
import dev.evenkeel.model.Expiry;

/// Reports a table's Time to Live (TTL) status and attribute.
final class DescribeTimeToLive implements Operation.Blocking {
  private static final TableShapes.Named INPUT = new TableShapes.Named("DescribeTimeToLiveInput");

  private final Tables tables;

  DescribeTimeToLive(Tables tables) {
    this.tables = tables;
  }

  @Override
  public String name() {
    return "DescribeTimeToLive";
  }

  @Override
  public Structure input() {
    return INPUT.shape;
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
