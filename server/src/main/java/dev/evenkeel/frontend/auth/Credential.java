package dev.evenkeel.frontend.auth;

import dev.evenkeel.frontend.policy.Principal;
import org.jspecify.annotations.Nullable;

/// An access key, and the principal that requests signed with it act as.
public record Credential(AccessKey key, Principal principal, SigningKeys signingKeys) {
  public Credential(AccessKey key, Principal principal) {
    this(key, principal, new SigningKeys(key.secret()));
  }

  /// Looks up credentials without blocking.
  @FunctionalInterface
  public interface Source {
    /// Returns null if the key is unknown or inactive.
    ///
    /// @param token the request's session token, or null
    /// @throws ApiException if the token has expired
    @Nullable Credential find(String keyId, @Nullable String token);
  }
}
