package dev.evenkeel.architecture;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// The map of the house: which package may use which. Arrows point down only.
///
/// Adding an arrow, or a library to a package, is a decision: say why in the commit.
final class Blueprint {
  /// Package → packages of ours that it may use. A package that is not a key must not exist.
  static final Map<String, Set<String>> ARROWS = new TreeMap<>();

  /// Prefix of a library's packages → packages of ours that may use it.
  static final Map<String, Set<String>> LIBRARIES = new TreeMap<>();

  /// Packages that touch the real world: the one that implements the environment, and the edges.
  /// All others are deterministic and run in the simulation. `RocksBulk` looks after files that are
  /// about to be RocksDB's, which no simulation has.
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
    // Whatever a person writes for the server is read alike: settings, keys, certificates.
    arrow("text");
    arrow("paxos");
    arrow("codec", "model");
    arrow("expression", "codec", "model");
    // Statements compile onto conditions, updates and paths.
    arrow("partiql", "expression", "codec", "model");
    arrow("wal", "environment", "telemetry");
    arrow("storage", "environment", "telemetry");
    arrow("rpc", "environment", "telemetry");
    // What nodes ask and answer: conditions and items as they are, and the protocol's own messages.
    arrow("message", "paxos", "rpc", "expression", "codec", "model");
    // Which key belongs where: to a partition, its leader, a node, a zone.
    arrow("routing", "message", "paxos", "rpc", "codec", "model");
    // A partition judges and applies; it knows no clock, log, lease or network.
    arrow("partition", "message", "storage", "expression", "codec", "model");
    // Token buckets; what routers and servers tell each other are messages.
    arrow("admission", "message", "model", "environment", "telemetry");
    // A replica joins the protocol to the log, the store and the partition.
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
    // The map of all partitions is filled by what leaders say.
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
    // Whoever has replicas may keep the map, too.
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
    // The router asks replicas here and on other nodes alike: it needs no storage node.
    arrow("router", "routing", "message", "rpc", "codec", "model", "environment", "telemetry");
    // The catalogue is a table: it is reached like any other.
    arrow("catalogue", "router", "message", "expression", "codec", "model", "environment");
    // Autoadmin decides who the first members of a group are, and tells their nodes.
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
    // Readers of streams are clients of the partitions.
    arrow("stream", "catalogue", "router", "message", "codec", "model", "environment");
    // Both work where a partition leads, and tell the catalogue when they have filled something.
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
    // Whoever leads a partition saves it, and replicas of a restored table are filled where they
    // are.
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
    // Transactions write what operations have bound, and their ledger with conditions of their own.
    arrow(
        "transaction",
        "router",
        "message",
        "expression",
        "codec",
        "model",
        "environment",
        "telemetry");
    // A server shows certificates, and a client believes them.
    arrow("pem", "text");
    arrow("runtime", "environment", "pem");
    arrow("auth", "text", "model", "environment");
    // Operations build requests (ItemWrite, PageRead) and read their outcomes.
    // The operations know what a request consumes, and word what is throttled.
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
    // A client of any DynamoDB endpoint: it knows nothing of a server.
    arrow("client", "pem", "model", "text");
    arrow("transfer", "client", "model", "text");
    arrow("bench", "client", "model");
    arrow("cli", "auth", "bench", "transfer", "client", "model", "text");
    ARROWS.put("node", Set.copyOf(ARROWS.keySet()));

    // runtime: connections between nodes are part of the real environment.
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
