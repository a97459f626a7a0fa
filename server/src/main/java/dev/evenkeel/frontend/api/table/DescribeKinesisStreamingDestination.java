package dev.evenkeel.frontend.api.table;

import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.schema.TableShapes;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Structure;

/// Reports that a table has no Kinesis streaming destinations, which are not supported yet.
final class DescribeKinesisStreamingDestination implements Operation.Blocking {
  private static final TableShapes.TableNameInput INPUT =
      new TableShapes.TableNameInput("DescribeKinesisStreamingDestinationInput");

  private final TableResolver tables;

  DescribeKinesisStreamingDestination(TableResolver tables) {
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
    String table = tables.named(request.need(INPUT.tableName)).name();
    return Response.ok(
        JsonOut.start()
            .string("TableName", table)
            .array("KinesisDataStreamDestinations")
            .endArray());
  }
}
