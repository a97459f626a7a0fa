package dev.evenkeel.frontend.api.transfer;

import dev.evenkeel.cluster.catalogue.Transfer;
import dev.evenkeel.cluster.catalogue.TransferState;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.wire.JsonOut;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Finds and describes bulk puts. Methods block.
record BulkOperations(TransferRequests requests) {
  /// The resource of the actions that name no single operation.
  static final String ALL = "bulk-operation/*";

  private static final Pattern ARN =
      Pattern.compile("arn:[^:]+:dynamodb:[^:]+:[0-9]{12}:bulk-operation/(.{1,255})");

  Transfer find(String arn) {
    Matcher matcher = ARN.matcher(arn);
    if (!matcher.matches()) {
      throw ApiException.validation("Invalid Bulk operation ARN");
    }
    if (!matcher.group(1).matches(TransferRequests.ID)) {
      throw ApiException.validation("Invalid Request: Bulk operation ARN is invalid.");
    }
    @Nullable Transfer transfer = requests.transfers().find(matcher.group(1));
    if (transfer == null || !transfer.arn().equals(arn)) {
      throw notFound(arn);
    }
    return transfer;
  }

  static ApiException notFound(String arn) {
    return ApiException.of(
        ApiException.Kind.RESOURCE_NOT_FOUND,
        "Bulk operation with arn: " + arn + " does not exist");
  }

  static String status(TransferState state) {
    TransferState.@Nullable End end = state.end();
    if (end == null) {
      return state.bulk().isCancelled() ? "CANCELLING" : "IN_PROGRESS";
    }
    return end.status() == TransferState.Status.COMPLETED && state.counts().errors() > 0
        ? "COMPLETED_WITH_ERRORS"
        : end.status().name();
  }

  static JsonOut summarize(Transfer transfer, JsonOut out) {
    out.string("BulkOperationArn", transfer.arn())
        .string("BulkOperationStatus", status(transfer.state()));
    TransferJson.times(transfer, out);
    return out;
  }

  static JsonOut describe(Transfer transfer) {
    TransferState state = transfer.state();
    JsonOut out =
        summarize(transfer, JsonOut.start().object("BulkOperationDescription"))
            .members(transfer.request());
    out.array("TableDetails")
        .object()
        .string("TableName", transfer.tableName())
        .string("TableId", transfer.tableUuid())
        .end()
        .endArray();
    out.number("ProcessedItemCount", state.counts().items() + state.bulk().failed().size())
        .number("FailedItemCount", state.counts().errors())
        .number("ProcessedInputBytes", state.counts().bytes());
    if (state.bulk().serial() > 0) {
      out.number("TotalInputBytes", state.bulk().totalBytes());
    }
    TransferState.@Nullable End end = state.end();
    if (end != null && !end.code().isEmpty()) {
      out.string("FailureCode", end.code()).string("FailureMessage", end.message());
    }
    return out.end();
  }
}
