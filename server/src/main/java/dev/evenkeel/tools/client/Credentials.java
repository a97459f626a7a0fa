package dev.evenkeel.tools.client;

import org.jspecify.annotations.Nullable;

/// The credentials used to sign requests.
///
/// @param sessionToken the session token of temporary credentials, otherwise null
public record Credentials(String accessKey, String secretKey, @Nullable String sessionToken) {
  /// Omits the secrets.
  @Override
  public String toString() {
    return "Credentials[" + accessKey + "]";
  }
}
