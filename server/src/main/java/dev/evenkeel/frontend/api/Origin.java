package dev.evenkeel.frontend.api;

import dev.evenkeel.frontend.policy.Principal;
import org.jspecify.annotations.Nullable;

/// Who sent a request, and how.
///
/// @param address the IP address of the connection's peer, or of the client for which a trusted
///   proxy vouches; null if there is no connection
/// @param isSecure whether the connection uses TLS
/// @param isVerified false if the peer claims to be a proxy but has no valid secret, so that the
///   client's address is unknown
public record Origin(
    Principal principal, @Nullable String address, boolean isSecure, boolean isVerified) {
  /// A caller inside the server's process.
  public static final Origin LOCAL = new Origin(Principal.ANONYMOUS_ROOT, null, false);

  public Origin(Principal principal, @Nullable String address, boolean isSecure) {
    this(principal, address, isSecure, true);
  }

  public Origin as(Principal other) {
    return new Origin(other, address, isSecure, isVerified);
  }

  public Origin unverified() {
    return new Origin(principal, address, isSecure, false);
  }
}
