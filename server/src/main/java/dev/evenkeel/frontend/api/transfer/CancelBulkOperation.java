package dev.evenkeel.frontend.api.transfer;

import dev.evenkeel.cluster.catalogue.Transfer;
import dev.evenkeel.cluster.catalogue.TransferState;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import org.jspecify.annotations.Nullable;

/// Stops a bulk put, and keeps what it has written.
record CancelBulkOperation(BulkOperations operations) implements Operation.Blocking {
  private static final Structure.Builder INPUT = Structure.of("CancelBulkOperationInput");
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
    Transfer transfer = operations.find(request.need(ARN));
    TransferState.End cancelled =
        new TransferState.End(
            TransferState.Status.CANCELLED,
            transfer.startMillis(),
            "Cancelled",
            "The operation was cancelled by CancelBulkOperation");
    @Nullable TransferState next =
        operations.requests().transfers().change(transfer.id(), state -> state.stopping(cancelled));
    if (next == null) {
      throw BulkOperations.notFound(transfer.arn());
    }
    if (next.end() != null) {
      throw ApiException.validation(
          "Invalid Request: Operation already in terminal state: " + BulkOperations.status(next));
    }
    return Response.ok(
        JsonOut.start()
            .string("BulkOperationArn", transfer.arn())
            .string("BulkOperationStatus", BulkOperations.status(next)));
  }
}
