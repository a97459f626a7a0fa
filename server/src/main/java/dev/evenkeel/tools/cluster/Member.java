package dev.evenkeel.tools.cluster;

import dev.evenkeel.tools.client.Transport;
import java.net.URI;

/// A process of a cluster, as an operator's command identifies it.
///
/// @param node the node number, or 0 for a router
/// @param host the host at which other nodes reach a storage node, or that of a router's URL
/// @param url the client endpoint
public record Member(int node, String zone, String host, String url) {
  public static Member router(URI url) {
    return new Member(0, "", url.getHost(), url.toString());
  }

  public boolean isRouter() {
    return node == 0;
  }

  public Transport.Endpoint endpoint() {
    return new Transport.Endpoint(url);
  }

  @Override
  public String toString() {
    return isRouter() ? "router " + url : "node " + node;
  }
}
