package dev.evenkeel.config;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// The settings that determine who can use a server, and how its use is recorded.
///
/// @param allowsAnonymous whether a server without access keys accepts any credentials even if it
///   has had keys, or on a non-loopback address
/// @param initialKey the key to add if the cluster has never had one, or null for none
/// @param monitoringKey the key to add with the `monitoring` policy, or null for none
/// @param isMonitoringPrivate whether `/status` and `/metrics` require an access key
/// @param auditLog a file, `stderr` or `off`; null for the default
public record AccessSettings(
    boolean allowsAnonymous,
    @Nullable InitialKey initialKey,
    @Nullable InitialKey monitoringKey,
    boolean isMonitoringPrivate,
    @Nullable Path auditLog,
    TransportSettings transport) {
  /// An access key that the operator supplies.
  public record InitialKey(String id, String secret) {
    /// Omits the secret.
    @Override
    public String toString() {
      return "InitialKey[" + id + "]";
    }
  }
}
