package dev.evenkeel.data.monitoring;

/// The address at which a process serves clients.
///
/// @param node the process's node number
/// @param isShared whether other machines can use the URL
/// @param certificate the SHA-256 hash of its TLS certificate in hexadecimal; empty without TLS
public record ClientEndpoint(int node, String url, boolean isShared, String certificate) {
  /// Whether a client's name for an endpoint, with or without a scheme, means this process. An
  /// unshared URL, such as a loopback address, can mean any process.
  public boolean isAt(String endpoint) {
    return isShared && (url.equals(endpoint) || url.endsWith("://" + endpoint));
  }
}
