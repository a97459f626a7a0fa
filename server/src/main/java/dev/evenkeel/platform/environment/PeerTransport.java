package dev.evenkeel.platform.environment;

import java.io.IOException;

/// Sends requests to the client endpoint of another region. Thread-safe.
@FunctionalInterface
public interface PeerTransport {
  /// The `X-Amz-Target` prefix of these requests.
  String SERVICE = "EvenkeelPeer_1.";

  /// Everything that is needed to call a region.
  ///
  /// @param regionId the ID of the region's cluster
  /// @param authority the certificates to trust as PEM text; empty for the default trust store
  /// @param keyId identifies the key that signs the requests
  record Address(
      String region, String regionId, String url, String authority, String keyId, String secret) {
    /// Omits the secret.
    @Override
    public String toString() {
      return region + " at " + url;
    }
  }

  /// Returns the response body. Blocks for a limited time.
  ///
  /// @throws IOException if no response arrived; the request may still take effect
  byte[] call(Address to, String operation, byte[] body) throws IOException, InterruptedException;
}
