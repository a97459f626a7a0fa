package dev.evenkeel.architecture;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// The allowed dependencies between packages, from the lowest layer up. A package may use the
/// packages on its line, everything that those may use, and [#COMMON].
///
/// Adding a dependency or a library is a design decision: give the reason in the commit message.
final class Blueprint {
  /// Maps each package to the project packages that it may use. Every package must be listed.
  static final Map<String, Set<String>> ARROWS = new TreeMap<>();

  /// Maps each library's package prefix to the project packages that may use it, including their
  /// subpackages.
  static final Map<String, Set<String>> LIBRARIES = new TreeMap<>();

  /// Packages that are exempt from the determinism rules, including their subpackages: the real
  /// environment and the system's edges. All others run in the simulation. Three classes of the
  /// store are exempt because they handle the files of RocksDB, which simulations do not use.
  /// `Operand` is exempt because it parses IP address literals, which involves no lookup.
  static final Set<String> OUTSIDE =
      Set.of(
          "node",
          "testserver",
          "tools",
          "config",
          "frontend.http",
          "frontend.auth",
          "engine.storage.RocksBulk",
          "engine.storage.ClosedStore",
          "engine.storage.Manifest",
          "frontend.policy.Operand",
          "platform.runtime",
          "platform.encryption",
          "platform.file",
          "platform.pem");

  private static final Set<String> COMMON =
      Set.of(
          "data.model",
          "platform.environment",
          "platform.telemetry",
          "platform.task",
          "platform.memory");

  static {
    allowOnly("platform.memory");
    allowOnly("platform.environment", "platform.memory");
    allowOnly("platform.telemetry");
    allowOnly("platform.text");
    allowOnly("platform.task", "platform.environment", "platform.telemetry");
    allowOnly("platform.deletion", "platform.environment");
    allowOnly("platform.pem", "platform.text");
    allowOnly("platform.file");
    allow("platform.encryption", "platform.text");
    allowOnly(
        "platform.runtime",
        "platform.file",
        "platform.memory",
        "platform.environment",
        "platform.pem");

    // ApiException is an ExpectedException.
    allowOnly("data.model", "platform.telemetry", "platform.memory");
    allowOnly("data.codec", "platform.memory", "data.model");
    allowOnly("data.text", "data.model", "platform.text");
    allow("data.admin", "data.text");
    allow("data.advice", "data.text");
    allowOnly("data.stream", "data.model");
    allowOnly("data.expression", "data.codec", "data.model", "platform.memory");
    allowOnly("data.monitoring", "data.codec", "data.model", "platform.telemetry");
    allowOnly("data.partiql", "data.expression", "data.codec", "data.model");

    // The protocol is pure: it has no clock, thread, disk or socket.
    allowOnly("engine.paxos");
    allowOnly("engine.storage", "platform.file");
    allowOnly("engine.vector", "data.model");
    allowOnly("engine.wal", "platform.environment", "platform.telemetry");
    allow("engine.rpc");

    allow("cluster.message", "engine.paxos", "engine.rpc", "data.expression", "data.monitoring");
    allow("cluster.admission", "cluster.message");
    allow("cluster.routing", "cluster.message");
    allow("cluster.memds", "cluster.routing");
    // The router treats local and remote replicas alike, so it needs no storage node.
    allow("cluster.router", "cluster.routing");
    allow("cluster.catalogue", "cluster.router", "platform.deletion");

    // The state machine knows no clock, log, lease or network.
    allowOnly(
        "replication.partition",
        "platform.memory",
        "cluster.message",
        "engine.storage",
        "data.expression",
        "data.codec",
        "data.model");
    allow("replication.vector", "replication.partition", "engine.vector");
    allow(
        "replication.replica",
        "replication.vector",
        "replication.partition",
        "cluster.admission",
        "engine.wal",
        "platform.deletion");
    allow("replication.storagenode", "replication.replica", "cluster.memds");

    allow("service.transaction", "cluster.router", "platform.deletion");
    allow("service.stream", "replication.storagenode", "cluster.catalogue", "data.stream");
    allow("service.expiry", "replication.storagenode", "cluster.catalogue");
    allow("service.index", "replication.storagenode", "cluster.catalogue");
    allow(
        "service.archive",
        "platform.encryption",
        "replication.storagenode",
        "cluster.catalogue",
        "service.transaction");
    allow("service.backup", "service.archive", "service.transaction");
    allow("service.transfer", "service.backup", "data.text");
    allow("service.scrub", "service.archive", "service.index");

    allow("service.globaltable.peer", "cluster.catalogue");
    allow("service.globaltable.send", "service.globaltable.peer", "replication.storagenode");
    allow("service.globaltable", "service.globaltable.peer");

    allow("frontend.api.wire", "platform.text", "data.expression", "data.admin");
    allow("frontend.api.capacity", "cluster.admission");
    allow("frontend.policy", "frontend.api.wire");
    allow("frontend.api", "frontend.policy", "cluster.catalogue");
    allow("frontend.api.admin", "frontend.api");
    allow("frontend.api.scaling", "frontend.api");
    allow("frontend.api.schema", "frontend.api");
    allow("frontend.api.table", "frontend.api.schema", "service.stream");
    allow("frontend.api.stream", "frontend.api.table");
    allow("frontend.api.backup", "frontend.api.table");
    allow(
        "frontend.api.replica", "frontend.api.table", "frontend.api.admin", "service.globaltable");
    allow("frontend.api.item", "frontend.api", "frontend.api.capacity", "service.transaction");
    allow(
        "frontend.api.transfer",
        "frontend.api.backup",
        "frontend.api.item",
        "frontend.api.admin",
        "service.transfer");
    allow("frontend.format", "frontend.api.wire", "service.transfer", "platform.text");
    allow("frontend.api.statement", "frontend.api.item", "data.partiql");
    allow("frontend.auth", "frontend.policy", "platform.encryption", "platform.file");
    allow("frontend.iam", "frontend.api.admin", "frontend.auth");
    allowOnly("frontend.console");
    allow("frontend.http", "frontend.api.admin", "frontend.auth", "frontend.console", "data.text");

    allow("control.membership", "replication.storagenode", "cluster.catalogue");
    allow("control.autoadmin.scaling", "control.membership");
    allow("control.autoadmin.balance", "control.membership");
    allow("control.autoadmin.table", "control.membership");
    allow("control.autoadmin.split", "control.autoadmin.table");
    allow(
        "control.autoadmin",
        "control.autoadmin.split",
        "control.autoadmin.balance",
        "control.autoadmin.scaling");
    allow(
        "control.epoch",
        "control.membership",
        "service.archive",
        "service.globaltable.peer",
        "data.admin");
    allow("control.health", "control.membership");
    allow("control.upgrade", "control.membership", "frontend.api.admin");
    allow(
        "control.fleet",
        "control.autoadmin",
        "control.health",
        "frontend.api.admin",
        "frontend.auth",
        "service.archive",
        "service.stream");
    allow("control.recovery", "control.autoadmin.table", "service.archive");
    allow("control.startup", "control.recovery");
    allow(
        "control.testing",
        "frontend.api.item",
        "frontend.api.admin",
        "service.stream",
        "service.expiry",
        "data.advice");
    allow("control.imitation", "frontend.api.table", "service.index");
    allow("control.availability", "frontend.api");
    allow("control.trigger", "control.availability", "control.membership", "frontend.api.stream");
    allow("control.trigger.api", "control.trigger", "frontend.api.admin", "frontend.api.table");
    allow("control.alarm", "control.availability", "control.membership");
    allow("control.activity", "control.availability", "control.membership");
    allow("control.slow", "control.membership", "frontend.api.admin");
    allow("control.backups", "control.fleet", "frontend.api.backup");
    allow("control.jobs", "control.membership", "frontend.api.admin", "service.index");
    allow("control.settings", "control.membership", "frontend.api.admin");
    allow("control.memory", "control.membership");
    allow("control.monitor", "control.alarm", "control.activity", "control.slow");
    allow(
        "control.status",
        "control.fleet",
        "control.alarm",
        "frontend.http",
        "frontend.api.replica",
        "service.index");

    allow("config", "platform.encryption");

    // The client works with any DynamoDB endpoint and knows nothing about the server.
    allow("tools.client", "platform.text", "platform.runtime", "platform.pem", "data.admin");
    allow("tools.template", "tools.client");
    allow("tools.transfer", "tools.template", "platform.file");
    allow("tools.stream", "tools.client", "data.stream");
    allow("tools.migrate", "tools.transfer", "tools.stream", "platform.runtime");
    allow("tools.canary", "tools.client", "data.monitoring");
    allow("tools.push", "tools.client", "data.monitoring");
    allow("tools.cluster", "tools.client");
    // Probes need the hash of a key to find its partition.
    allow("tools.rollout", "tools.cluster", "data.monitoring");
    allow("tools.workload", "tools.cluster");
    allow("tools.gameday.disk", "platform.runtime");
    allow("tools.gameday", "tools.workload", "tools.gameday.disk");
    allow("tools.cli.shell", "tools.transfer", "tools.cluster", "config");
    allow("tools.bench", "tools.cli.shell");
    allow("tools.cli.rollout", "tools.cli.shell", "tools.rollout", "platform.runtime");
    allow("tools.cli.gameday", "tools.cli.shell", "tools.gameday", "data.monitoring");
    allow("tools.cli.migrate", "tools.cli.shell", "tools.migrate");
    allow("tools.cli.replica", "tools.cli.shell");
    allow("tools.cli.support", "tools.cli.shell");
    allow("tools.cli.item", "tools.cli.shell", "tools.stream");
    allow("tools.cli.admin", "tools.cli.shell", "tools.canary", "tools.push", "data.advice");
    allow("tools.cli.server", "tools.cli.admin", "frontend.auth");
    allow("tools.cli.init", "tools.cli.server");
    allow(
        "tools.cli",
        "tools.cli.init",
        "tools.cli.rollout",
        "tools.cli.gameday",
        "tools.cli.item",
        "tools.cli.migrate",
        "tools.cli.replica",
        "tools.cli.support",
        "tools.bench");

    allow(
        "testserver",
        "tools.cli.server",
        "control.testing",
        "frontend.http",
        "frontend.iam",
        "frontend.api.replica",
        "service.globaltable");

    allow("node.directory", "control.startup", "service.scrub", "platform.runtime", "config");
    allow("node.diagnostics", "frontend.http", "platform.runtime", "config");
    allow("node.dump", "node.directory", "frontend.format");
    allow("node.topology", "node.directory", "frontend.auth");
    allow("node.wiring", ARROWS.keySet().toArray(String[]::new));
    allow("node.access", "node.wiring");
    allow("node.endpoint", "node.wiring");
    allow("node.offline", "node.wiring");
    ARROWS.put("node", Set.copyOf(ARROWS.keySet()));

    LIBRARIES.put("io.netty", Set.of("frontend.http", "tools.bench", "node", "platform.runtime"));
    LIBRARIES.put("org.rocksdb", Set.of("engine.storage", "node"));
    LIBRARIES.put(
        "com.github.luben.zstd",
        Set.of("service.archive", "service.globaltable.peer", "service.transfer"));
    LIBRARIES.put("com.amazon.ion", Set.of("frontend.format"));
    LIBRARIES.put("software.amazon.awssdk", Set.of("platform.runtime", "tools.client"));
    LIBRARIES.put(
        "tools.jackson",
        Set.of(
            "platform.text",
            "data.text",
            "control.testing",
            "control.trigger",
            "frontend.http",
            "frontend.api",
            "frontend.format",
            "frontend.auth",
            "frontend.iam",
            "frontend.policy",
            "tools.bench",
            "tools.client",
            "tools.push",
            "tools.transfer"));
    LIBRARIES.put("software.amazon.event.ruler", Set.of("control.trigger"));
    LIBRARIES.put("org.snakeyaml", Set.of("tools.template"));
    LIBRARIES.put("org.apache.lucene", Set.of("engine.vector"));
    LIBRARIES.put("picocli", Set.of("tools.cli", "tools.bench"));
    LIBRARIES.put("io.micrometer", Set.of("platform.telemetry", "frontend.http", "node"));
    LIBRARIES.put("io.prometheus", Set.of("platform.telemetry"));
    LIBRARIES.put("com.github.benmanes.caffeine", Set.of("platform.memory"));
    LIBRARIES.put("com.nimbusds", Set.of("frontend.iam"));
  }

  private Blueprint() {}

  private static void allow(String from, String... to) {
    Set<String> allowed = new TreeSet<>(COMMON);
    for (String each : to) {
      allowed.add(each);
      allowed.addAll(ARROWS.get(each));
    }
    ARROWS.put(from, allowed);
  }

  /// Allows exactly these packages, without their dependencies or [#COMMON].
  private static void allowOnly(String from, String... to) {
    ARROWS.put(from, Set.of(to));
  }
}
