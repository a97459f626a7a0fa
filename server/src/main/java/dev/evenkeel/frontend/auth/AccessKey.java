package dev.evenkeel.frontend.auth;

import java.time.Instant;

/// An access key: a public ID and a secret.
///
/// @param created when the key was added, truncated to seconds
public record AccessKey(String id, String secret, Instant created) {
  /// Omits the secret.
  @Override
  public String toString() {
    return "AccessKey[" + id + ", created " + created + "]";
  }
}
