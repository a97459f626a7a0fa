package dev.evenkeel.frontend.api.transfer;

import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;

/// Describes a bulk put.
record DescribeBulkOperation(BulkOperations operations) implements Operation.Blocking {
  private static final Structure.Builder INPUT = Structure.of("DescribeBulkOperationInput");
  private static final Member<String> ARN =
      INPUT.required("BulkOperationArn", Shape.string(37, 1024));
  private static final Structure SHAPE = INPUT.build();

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public void needs(Members request, Needs needs) {
    needs.resource(request.need(ARN));
  }

  @Override
  public Response run(Members request) {
    return Response.ok(BulkOperations.describe(operations.find(request.need(ARN))));
  }
}
