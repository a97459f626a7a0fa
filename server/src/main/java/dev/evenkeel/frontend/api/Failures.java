package dev.evenkeel.frontend.api;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.wire.ValidationMessages;

/// Converts an exception thrown by an operation into an error response.
final class Failures {
  private final ErrorBody.ValueWriter values;
  private final Operations.Faults faults;

  Failures(ErrorBody.ValueWriter values, Operations.Faults faults) {
    this.values = values;
    this.faults = faults;
  }

  /// @param isRequestValidation whether the error was detected from the request alone, without its
  ///   table
  Response response(String operation, Throwable cause, boolean isRequestValidation) {
    if (cause instanceof ApiException error) {
      return error(isRequestValidation ? ValidationMessages.of(operation).ofRequest(error) : error);
    }
    faults.unexpected(operation, cause);
    return error(
        ApiException.internal("The request processing has failed because of an unknown error"));
  }

  Response error(ApiException error) {
    return ErrorBody.of(error, values);
  }
}
