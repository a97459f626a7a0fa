package dev.evenkeel.frontend.http;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.auth.RequestHead;

/// Connects an endpoint to other regions.
public interface Regions {
  /// For an endpoint that serves no peers.
  Regions NONE =
      (_, _) -> {
        throw ApiException.of(ApiException.Kind.UNKNOWN_OPERATION, null);
      };

  /// Authenticates a peer's request, and returns the response. Blocks.
  ///
  /// @throws ApiException unless a peer's key has signed the request
  byte[] servePeer(RequestHead head, byte[] body) throws InterruptedException;

  /// Returns the backend that serves a request. It is another one only if the process runs several
  /// regions or databases.
  default Backend select(Backend own, RequestHead head) {
    return own;
  }
}
