package dev.evenkeel.tools.cli.init;

import java.util.List;

/// One process of the cluster and the host that runs it.
///
/// @param number counts the processes of one role, from 1
/// @param zone empty for the load balancer
/// @param port the port for clients
/// @param nodePort the port for other nodes; 0 unless this is a storage node
record Machine(Role role, int number, String zone, Host host, int port, int nodePort) {
  static final int HTTPS_PORT = 443;

  /// The kinds of process.
  enum Role {
    NODE("node", "[ZONE@]HOST[:PORT[:NODE_PORT]]"),
    ROUTER("router", "[ZONE@]HOST[:PORT]"),
    LOAD_BALANCER("load-balancer", "HOST[:PORT]");

    final String label;
    final String syntax;

    Role(String label, String syntax) {
      this.label = label;
      this.syntax = syntax;
    }
  }

  /// Returns the name of the process, which is also the name of its directory.
  String name() {
    return role == Role.LOAD_BALANCER ? role.label : role.label + "-" + number;
  }

  String url() {
    return "https://" + (port == HTTPS_PORT ? host.toString() : host.withPort(port));
  }

  String nodeAddress() {
    return host.withPort(nodePort);
  }

  List<Integer> ports() {
    return role == Role.NODE ? List.of(port, nodePort) : List.of(port);
  }

  /// Returns the argument that names this process, without relying on defaults.
  String argument() {
    return (zone.isEmpty() ? "" : zone + "@")
        + host.withPort(port)
        + (role == Role.NODE ? ":" + nodePort : "");
  }
}
