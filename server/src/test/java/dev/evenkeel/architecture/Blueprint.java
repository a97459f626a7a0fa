package dev.evenkeel.architecture;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// The allowed dependencies between packages. They must be acyclic.
///
/// When you add a dependency, or allow a library in another package, explain why in the commit
/// message.
final class Blueprint {
  /// Maps each package to the project packages that it may use. Every package must be listed.
  static final Map<String, Set<String>> ARROWS = new TreeMap<>();

  /// Maps each library's package prefix to the project packages that may use it.
  static final Map<String, Set<String>> LIBRARIES = new TreeMap<>();

  /// Packages that are exempt from the determinism rules: the real environment and the system's
  /// edges. All others run in the simulation. `RocksBulk` is exempt because it writes files for
  /// RocksDB, which simulations do not use.
  static final Set<String> OUTSIDE =
      Set.of(
          "runtime",
          "pem",
          "http",
          "auth",
          "client",
          "transfer",
          "cli",
          "node",
          "bench",
          "storage.RocksBulk");

  static {
    arrow("model");
    arrow("environment");
    arrow("telemetry");
    // All user-written files are decoded the same way: settings, keys and certificates.
    arrow("text");
    arrow("paxos");
    arrow("codec", "model");
    arrow("expression", "codec", "model");
    // PartiQL statements compile to conditions, updates and paths.
    arrow("partiql", "expression", "codec", "model");
    arrow("wal", "environment", "telemetry");
    arrow("storage", "environment", "telemetry");
    arrow("rpc", "environment", "telemetry");
    // Node-to-node messages carry conditions, items and Paxos messages directly.
    arrow("message", "paxos", "rpc", "expression", "codec", "model");
    // Maps keys to partitions, leaders, nodes and zones.
    arrow("routing", "message", "paxos", "rpc", "codec", "model");
    // A partition evaluates and applies writes. It has no access to clocks, logs, leases or the
    // network.
    arrow("partition", "message", "storage", "expression", "codec", "model");
    // Token buckets. Routers and admission servers communicate through messages.
    arrow("admission", "message", "model", "environment", "telemetry");
    // A replica connects the consensus protocol to the log, the store and the partition.
    arrow(
        "replica",
        "admission",
        "partition",
        "message",
        "paxos",
        "rpc",
        "wal",
        "storage",
        "codec",
        "model",
        "environment",
        "telemetry");
    // The partition map is populated from the leaders' route updates.
    arrow(
        "memds",
        "routing",
        "message",
        "paxos",
        "rpc",
        "codec",
        "model",
        "environment",
        "telemetry");
    // A storage node may also host the partition map.
    arrow(
        "storagenode",
        "admission",
        "memds",
        "replica",
        "partition",
        "routing",
        "message",
        "paxos",
        "rpc",
        "wal",
        "storage",
        "codec",
        "model",
        "environment",
        "telemetry");
    // The router addresses local and remote replicas the same way, so it needs no storage node.
    arrow("router", "routing", "message", "rpc", "codec", "model", "environment", "telemetry");
    // The catalogue is stored in a table and accessed like any other table.
    arrow("catalogue", "router", "message", "expression", "codec", "model", "environment");
    // Autoadmin chooses the initial members of a group and notifies their nodes.
    arrow(
        "autoadmin",
        "admission",
        "catalogue",
        "router",
        "storagenode",
        "replica",
        "routing",
        "message",
        "paxos",
        "rpc",
        "codec",
        "model",
        "environment",
        "telemetry");
    // Stream readers are clients of the partitions.
    arrow("stream", "catalogue", "router", "message", "codec", "model", "environment");
    // TTL and indexes both run on partition leaders and report finished backfills to the catalogue.
    arrow(
        "expiry",
        "catalogue",
        "router",
        "storagenode",
        "replica",
        "partition",
        "message",
        "codec",
        "model",
        "environment",
        "telemetry");
    arrow(
        "index",
        "catalogue",
        "router",
        "storagenode",
        "replica",
        "partition",
        "message",
        "codec",
        "model",
        "environment",
        "telemetry");
    // Each leader archives its partition, and the replicas of a restored table are loaded locally.
    arrow(
        "archive",
        "catalogue",
        "router",
        "storagenode",
        "replica",
        "partition",
        "paxos",
        "transaction",
        "message",
        "storage",
        "codec",
        "model",
        "environment",
        "telemetry");
    // Transactions apply the writes that API operations have prepared, and update the ledger
    // conditionally.
    arrow(
        "transaction",
        "router",
        "message",
        "expression",
        "codec",
        "model",
        "environment",
        "telemetry");
    // Servers present certificates, and clients verify them.
    arrow("pem", "text");
    arrow("runtime", "environment", "pem");
    arrow("auth", "text", "model", "environment");
    // Operations build requests (ItemWrite, PageRead) and interpret their outcomes. They also
    // compute consumed capacity and format throttling errors.
    arrow(
        "api",
        "admission",
        "catalogue",
        "router",
        "message",
        "partiql",
        "stream",
        "transaction",
        "expression",
        "codec",
        "model",
        "environment",
        "telemetry");
    arrow("console");
    arrow("http", "api", "auth", "console", "model", "telemetry", "environment");
    // The client works with any DynamoDB endpoint and does not depend on server code.
    arrow("client", "pem", "model", "text");
    arrow("transfer", "client", "model", "text");
    arrow("bench", "client", "model");
    arrow("cli", "auth", "bench", "transfer", "client", "model", "text");
    ARROWS.put("node", Set.copyOf(ARROWS.keySet()));

    // The runtime uses Netty for connections between nodes.
    LIBRARIES.put("io.netty", Set.of("http", "bench", "node", "runtime"));
    LIBRARIES.put("org.rocksdb", Set.of("storage", "node"));
    LIBRARIES.put("com.github.luben.zstd", Set.of("archive"));
    LIBRARIES.put("software.amazon.awssdk", Set.of("runtime"));
    LIBRARIES.put("tools.jackson", Set.of("api", "auth", "bench", "client", "transfer"));
    LIBRARIES.put("picocli", Set.of("cli", "bench"));
    LIBRARIES.put("io.micrometer", Set.of("telemetry", "http", "node"));
    LIBRARIES.put("io.prometheus", Set.of("telemetry"));
    LIBRARIES.put("com.github.benmanes.caffeine", Set.of("expression", "auth"));
  }

  private Blueprint() {}

  private static void arrow(String from, String... to) {
    ARROWS.put(from, Set.of(to));
  }
}
