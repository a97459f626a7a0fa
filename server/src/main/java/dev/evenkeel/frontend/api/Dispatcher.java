package dev.evenkeel.frontend.api;

import dev.evenkeel.data.model.ApiException;

/// The interface through which the HTTP endpoint invokes operations.
public interface Dispatcher {
  /// Returns the name of the operation for an `X-Amz-Target` value, or an empty string if it is
  /// unknown. In that case the caller uses [#error] to return UnknownOperationException before it
  /// checks the signature.
  String operation(String target);

  /// Runs one authenticated request. Calls `reply` exactly once, on any thread, even on failure.
  /// Never throws for a bad request and never blocks the calling thread.
  ///
  /// @param operation the name returned by [#operation]
  /// @param body the decoded body; the callee takes ownership
  void dispatch(String operation, byte[] body, Caller reply);

  /// Responds to an authenticated request that cannot be run.
  default void reject(String operation, ApiException error, Caller reply) {
    reply.accept(error(error));
  }

  /// Builds the response for an error.
  Response error(ApiException error);
}
