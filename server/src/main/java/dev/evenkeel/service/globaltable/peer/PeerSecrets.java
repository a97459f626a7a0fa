package dev.evenkeel.service.globaltable.peer;

import org.jspecify.annotations.Nullable;

/// Derives secrets from the cluster secrets, which every process has and the catalogue does not
/// contain.
public interface PeerSecrets {
  /// Returns the ID of the cluster secret for new keys. May block.
  String current();

  /// Returns a secret of 40 ASCII characters, or null if the cluster secret is missing or has been
  /// revoked.
  @Nullable String derive(String clusterSecret, String purpose, String subject);
}
