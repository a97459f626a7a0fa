package dev.evenkeel.api.table;

import dev.evenkeel.api.Operation;
import dev.evenkeel.api.Response;
import dev.evenkeel.api.wire.JsonOut;
import dev.evenkeel.api.wire.Members;
import dev.evenkeel.api.wire.Structure;

/// Reports that a table has no Kinesis streaming destinations, which are not supported yet.
final class DescribeKinesisStreamingDestination implements Operation.Blocking {
  private static final TableShapes.Named INPUT =
      new TableShapes.Named("DescribeKinesisStreamingDestinationInput");

  private final Tables tables;

  DescribeKinesisStreamingDestination(Tables tables) {
    this.tables = tables;
  }

  @Override
  public String name() {
    return "DescribeKinesisStreamingDestination";
  }

  @Override
  public Structure input() {
    return INPUT.shape;
  }

  @Override
  public Response run(Members request) {
    String table = tables.named(request.need(INPUT.tableName)).name();
    return Response.ok(
        JsonOut.start()
            .string("TableName", table)
            .array("KinesisDataStreamDestinations")
            .endArray());
  }
}
