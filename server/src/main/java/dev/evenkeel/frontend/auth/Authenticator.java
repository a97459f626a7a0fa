package dev.evenkeel.frontend.auth;

import dev.evenkeel.platform.environment.Clock;

/// Authenticates a request before it is served.
@FunctionalInterface
public interface Authenticator {
  /// Returns normally if the request is authenticated.
  ///
  /// @param body the body as received, before any decoding
  /// @throws dev.evenkeel.data.model.ApiException if authentication fails
  void authenticate(RequestHead head, byte[] body);

  /// Accepts every request. Use only for a server that listens on loopback.
  static Authenticator anyCaller() {
    return (head, body) -> {};
  }

  /// Requires a valid signature from one of `keys`. Rejects every request if there are no keys.
  ///
  /// @param region the region that signatures must be scoped to
  static Authenticator signatureV4(AccessKeys keys, String region, Clock clock) {
    return SignatureV4.forTargetService(keys::find, region, clock);
  }

  /// Accepts every request while there are no keys, and requires a signature once a key exists. Use
  /// only for a server that listens on loopback.
  static Authenticator whenConfigured(AccessKeys keys, String region, Clock clock) {
    Authenticator signed = signatureV4(keys, region, clock);
    return (head, body) -> {
      if (!keys.isEmpty()) {
        signed.authenticate(head, body);
      }
    };
  }
}
