package dev.evenkeel.frontend.api;

import dev.evenkeel.data.model.ApiException;

/// The interface through which the HTTP endpoint invokes operations.
public interface Dispatcher {
  /// A dispatcher without operations.
  Dispatcher NONE =
      new Dispatcher() {
        @Override
        public String operation(String target) {
          return "";
        }

        @Override
        public void dispatch(String operation, byte[] body, Caller reply) {
          reject(operation, ApiException.of(ApiException.Kind.UNKNOWN_OPERATION, null), reply);
        }

        @Override
        public Response error(ApiException error) {
          return ErrorBody.of(error, ErrorMembers::write);
        }
      };

  /// Returns the name of the operation for an `X-Amz-Target` value, or an empty string if it is
  /// unknown. In that case the caller uses [#error] to return UnknownOperationException before it
  /// checks the signature.
  String operation(String target);

  /// Whether the endpoint must authenticate the operation's requests.
  default boolean needsSignature(String operation) {
    return true;
  }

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

  /// Responds to a request whose authentication has failed.
  default void deny(String operation, ApiException error, Caller reply) {
    reply.accept(error(error));
  }

  /// Builds the response for an error.
  Response error(ApiException error);
}
