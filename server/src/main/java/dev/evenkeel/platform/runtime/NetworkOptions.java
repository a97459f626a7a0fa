package dev.evenkeel.platform.runtime;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/// The configuration of connections between nodes.
///
/// @param node this node's number, which its certificate must name; 0 to skip that check
/// @param bind the address to listen on, or null for a node that makes only outgoing connections
/// @param directory returns a node's address, or null if it is unknown. Called on any thread for
///   each connection attempt, so that nodes can move; must not block. An unresolved address is
///   looked up on each attempt
/// @param tls the TLS files, or null for plaintext
public record NetworkOptions(
    int node,
    @Nullable InetSocketAddress bind,
    IntFunction<@Nullable InetSocketAddress> directory,
    @Nullable TlsFiles tls) {
  /// The PEM files for mutual TLS. Each side requires the peer's certificate to be issued by the CA
  /// and to have a DNS subject alternative name for its node: `node-3`, or `node-3.` followed by
  /// any domain. Nodes both make and accept connections, so certificates must be valid for client
  /// and server authentication. The files are reloaded when they change.
  ///
  /// @param certificate this node's certificate and its chain, in any order
  /// @param key the unencrypted private key; may be in the same file
  /// @param authority the CA that issues the nodes' certificates
  public record TlsFiles(Path certificate, Path key, Path authority) {
    /// @throws IOException with a one-line message if the node could not use the files
    public void check(int node) throws IOException {
      var _ = NodeCertificates.read(this, node);
    }
  }
}
