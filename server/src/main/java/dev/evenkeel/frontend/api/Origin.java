package dev.evenkeel.frontend.api;

import dev.evenkeel.frontend.policy.Principal;
import org.jspecify.annotations.Nullable;

/// Who sent a request, and how.
///
/// @param address the IP address of the connection's peer, never a header; null if there is no
///   connection
/// @param isSecure whether the connection uses TLS
public record Origin(Principal principal, @Nullable String address, boolean isSecure) {
  /// A caller inside the server's process.
  public static final Origin LOCAL = new Origin(Principal.ANONYMOUS_ROOT, null, false);

  public Origin as(Principal other) {
    return new Origin(other, address, isSecure);
  }
}
