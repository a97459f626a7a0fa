package dev.evenkeel.config;

import org.jspecify.annotations.Nullable;

/// The settings that determine who can use a server that has no access keys yet.
///
/// @param allowsAnonymous whether such a server may listen on a non-loopback address
/// @param initialKey the key to add if the cluster has never had one, or null for none
public record AccessSettings(boolean allowsAnonymous, @Nullable InitialKey initialKey) {
  /// An access key that the operator supplies.
  public record InitialKey(String id, String secret) {
    /// Omits the secret.
    @Override
    public String toString() {
      return "InitialKey[" + id + "]";
    }
  }
}
