package dev.evenkeel.frontend.api;

import dev.evenkeel.data.model.ApiException;

/// The errors for operations that Evenkeel does not have.
public final class MissingOperations {
  private MissingOperations() {}

  /// As in AWS, the error has no message if DynamoDB has no such operation either.
  ///
  /// @param target the value of `X-Amz-Target`
  public static ApiException error(String target) {
    String name =
        target.startsWith(Operation.DYNAMODB + ".")
            ? target.substring(target.indexOf('.') + 1)
            : "";
    return switch (name) {
      case "CreateGlobalTable", "UpdateGlobalTable", "UpdateGlobalTableSettings" ->
          ApiException.validation(
              "One or more parameter values were invalid: DynamoDB global tables version 2017.11.29 is not supported. We recommend using DynamoDB global tables version 2019.11.21, instead of version 2017.11.29 (Legacy).");
      case "EnableKinesisStreamingDestination",
          "DisableKinesisStreamingDestination",
          "UpdateKinesisStreamingDestination",
          "StartBulkOperation",
          "StartBulkPutItems",
          "DescribeBulkOperation",
          "ListBulkOperations",
          "CancelBulkOperation" ->
          ApiException.of(ApiException.Kind.UNKNOWN_OPERATION, "Evenkeel does not support " + name);
      default -> ApiException.of(ApiException.Kind.UNKNOWN_OPERATION, null);
    };
  }
}
