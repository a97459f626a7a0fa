package dev.evenkeel.chaos;

import dev.evenkeel.kit.Await;
import dev.evenkeel.kit.Json;
import dev.evenkeel.platform.file.DirectoryTrees;
import dev.evenkeel.tools.gameday.disk.CrashLoss;
import dev.evenkeel.tools.gameday.disk.VolatileDisk;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A cluster of server processes, usually three, assigned round-robin to zones a, b and c. Node
/// indexes in this class start at 0.
final class RegionProcesses implements AutoCloseable {
  static final int NODES = 3;

  static final int ZONES = 3;

  /// `/status` waits up to four seconds for a health verdict.
  private static final Duration STATUS_LIMIT = Duration.ofSeconds(5);

  private static final Duration LEADER_LIMIT = Duration.ofSeconds(30);

  private static final int BLOCK_BYTES = 4_096;
  private static final int DAMAGED_BLOCKS = 4;

  /// The offset of the corrupted byte within a block. It falls in the header of a batch.
  private static final int DAMAGED_AT = 20;

  private final Path directory;
  private final RegionSetup setup;
  private final int[] ports;

  /// The ports for node-to-node traffic.
  private final int[] peerPorts;

  private final @Nullable ServerProcess[] nodes;
  private final Executable[] executables;

  /// One disk per node, or empty if the cluster does not use volatile disks.
  private final List<VolatileDisk> disks = new ArrayList<>();

  /// Every process that was started, so that none escapes the check of its log.
  private final List<ServerProcess> launched = new CopyOnWriteArrayList<>();

  /// The nodes whose files the test has damaged.
  private final Set<Integer> damaged = new HashSet<>();

  RegionProcesses(Path directory) throws IOException {
    this(directory, RegionSetup.plain());
  }

  RegionProcesses(Path directory, RegionSetup setup) throws IOException {
    this(directory, setup, 0);
  }

  /// @param routers the number of router-only processes. They are indexed after the nodes, and use
  ///   the first node's network and arguments.
  RegionProcesses(Path directory, RegionSetup setup, int routers) throws IOException {
    this.directory = directory;
    this.setup = setup;
    this.ports = new int[count() + routers];
    this.peerPorts = new int[count()];
    this.nodes = new ServerProcess[processes()];
    this.executables = new Executable[processes()];
    Arrays.fill(executables, Executable.CURRENT);
    for (int i = 0; i < processes(); i++) {
      ports[i] = ServerProcess.freePort();
    }
    for (int i = 0; i < count(); i++) {
      if (setup.usesVolatileDisks()) {
        disks.add(VolatileDisks.in(directory.resolve("machine-" + (i + 1))));
      }
      peerPorts[i] = ServerProcess.freePort();
    }
  }

  /// Returns the number of nodes that the cluster is bootstrapped with.
  int count() {
    return setup.networks().size();
  }

  /// Returns the number of nodes and routers.
  int processes() {
    return ports.length;
  }

  boolean isRouter(int process) {
    return process >= count();
  }

  /// Sets the build that a process runs from its next start.
  void install(int process, Executable executable) {
    executables[process] = executable;
  }

  void installEverywhere(Executable executable) {
    Arrays.fill(executables, executable);
  }

  Executable executable(int process) {
    return executables[process];
  }

  private ProcessNetwork network(int process) {
    return setup.networks().get(isRouter(process) ? 0 : process);
  }

  /// Returns the value of `--nodes` for the given peer ports.
  private String nodeList(int[] at) {
    return IntStream.range(0, count())
        .mapToObj(i ->
            (i + 1)
                + "="
                + (char) ('a' + i % ZONES)
                + "@"
                + setup.networks().get(i).host()
                + ":"
                + at[i])
        .collect(Collectors.joining(","));
  }

  int[] ports() {
    return ports.clone();
  }

  /// Connects to a node's current process.
  Connection connect(int node) throws IOException {
    return Connection.open(network(node), ports[node]);
  }

  Path directory(int node) {
    Path parent = disks.isEmpty() ? directory : disks.get(node).root();
    return parent.resolve("node-" + (node + 1));
  }

  ServerProcess node(int node) {
    ServerProcess process = nodes[node];
    if (process == null) {
      throw new IllegalStateException("node " + (node + 1) + " was never started");
    }
    return process;
  }

  /// Starts a node without waiting for it.
  ServerProcess launch(int node) throws IOException {
    return launch(node, setup.arguments().get(isRouter(node) ? 0 : node));
  }

  /// Starts a node with the given arguments instead of its configured ones, without waiting for it.
  ServerProcess launch(int node, List<String> arguments) throws IOException {
    List<String> more =
        new ArrayList<>(isRouter(node) ? routerArguments() : arguments(node, peerPorts));
    more.addAll(arguments);
    ServerProcess process =
        ServerProcess.launch(
            executables[node],
            network(node),
            directory(node),
            ports[node],
            more,
            // A volatile disk ends a process that moves damaged files aside.
            disks.isEmpty() || damaged.contains(node) ? Map.of() : disks.get(node).environment());
    nodes[node] = process;
    return track(damaged.contains(node) ? process.expectDamagedFiles() : process);
  }

  /// Runs another build's `start --check` with the settings of a process.
  Executable.Result check(int node, Executable executable)
      throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(
            List.of("start", "--check", "--port=" + ports[node], "--data-dir=" + directory(node)));
    command.addAll(isRouter(node) ? routerArguments() : arguments(node, peerPorts));
    command.addAll(setup.arguments().get(isRouter(node) ? 0 : node));
    return executable.run(Map.of(), command.toArray(String[]::new));
  }

  private ServerProcess track(ServerProcess process) {
    launched.add(process);
    return process;
  }

  private List<String> arguments(int node, int[] at) {
    List<String> arguments = new ArrayList<>();
    arguments.addAll(List.of("--node", Integer.toString(node + 1), "--nodes", nodeList(at)));
    return arguments;
  }

  /// Starts a second process with the same node ID on the given directory, without waiting for it.
  /// It listens on a new port, so the other nodes learn of it only when it connects to them.
  ServerProcess launchDuplicate(int node, Path directory) throws IOException {
    int[] at = peerPorts.clone();
    at[node] = ServerProcess.freePort();
    return track(
        ServerProcess.launch(
            setup.networks().get(node),
            directory,
            ServerProcess.freePort(),
            arguments(node, at),
            Map.of()));
  }

  /// Starts an additional node that joins through the last two initial nodes, without waiting for
  /// it.
  ServerProcess join(int number, char zone) throws IOException {
    String host = "127.0.0.1:";
    String seeds =
        IntStream.of(peerPorts)
            .skip(Math.max(0, count() - 2))
            .mapToObj(port -> host + port)
            .collect(Collectors.joining(","));
    List<String> arguments = new ArrayList<>(setup.arguments().getFirst());
    arguments.addAll(
        List.of(
            "--node=" + number,
            "--zone=" + zone,
            "--listen=" + host + ServerProcess.freePort(),
            "--join=" + seeds));
    return track(
        ServerProcess.launch(
            executables[0],
            network(0),
            directory.resolve("node-" + number),
            ServerProcess.freePort(),
            arguments,
            Map.of()));
  }

  /// Starts a router-only process in the given network, without waiting for it.
  ServerProcess launchRouter(ProcessNetwork place) throws IOException {
    return track(
        ServerProcess.launch(
            place,
            directory.resolve("router"),
            ServerProcess.freePort(),
            routerArguments(),
            Map.of()));
  }

  /// Returns the arguments that start a router of this cluster.
  List<String> routerArguments() {
    String nodes =
        IntStream.range(0, count())
            .mapToObj(i -> network(i).host() + ":" + peerPorts[i])
            .collect(Collectors.joining(","));
    return List.of("--roles", "router", "--zone", "a", "--join", nodes);
  }

  void start() throws Exception {
    for (int i = 0; i < processes(); i++) {
      launch(i);
    }
    for (int i = 0; i < processes(); i++) {
      node(i).awaitReady();
    }
  }

  void kill(int node) throws IOException {
    node(node).close();
  }

  /// Discards the unsynced data of nodes that have been killed. Requires volatile disks.
  VolatileDisk.Cut discardUnsynced(List<Integer> victims, Random random) throws IOException {
    VolatileDisk.Cut all = VolatileDisk.Cut.NOTHING;
    for (int node : victims) {
      all = all.and(disks.get(node).cut(random));
    }
    return all;
  }

  void restart(int node) throws Exception {
    launch(node).awaitReady();
  }

  /// Sends SIGTERM and checks that the process exits cleanly in time.
  void stopGracefully(int node) throws Exception {
    ServerProcess process = node(node);
    process.terminate();
    if (!process.exitsWithin(ServerProcess.STOP_LIMIT) || process.exitCode() != 0) {
      throw new AssertionError("node " + (node + 1) + " did not exit cleanly: " + process.errors());
    }
    process.close();
  }

  void wipe(int node) throws IOException {

    if (!disks.isEmpty()) {
      // A later power cut must not undo changes to the deleted files.
      disks.get(node).cut(CrashLoss.NOTHING, new Random(0));
    }
    DirectoryTrees.delete(directory(node));
  }

  /// Allows scrub to report damaged files on a node from now on.
  void expectDamagedFiles(int node) {
    damaged.add(node);
    node(node).expectDamagedFiles();
  }

  /// Whether a finding of `DescribeScrub` is about files that the test has damaged.
  boolean isExpected(Object finding) {
    return "file".equals(Json.at(finding, "kind"))
        && damaged.contains(Integer.parseInt(String.valueOf(Json.at(finding, "node"))) - 1);
  }

  /// Flips a bit near the start of several blocks of a node's log. Batches are zero-padded to a
  /// block boundary, so at least one of these blocks begins with a batch header.
  void damageLog(int node) throws IOException {

    expectDamagedFiles(node);
    try (Stream<Path> files = Files.list(directory(node).resolve("log"))) {
      Path oldest =
          files
              .filter(file -> file.getFileName().toString().startsWith("segment-"))
              .min(Comparator.naturalOrder())
              .orElseThrow();
      try (RandomAccessFile file = new RandomAccessFile(oldest.toFile(), "rw")) {
        for (int block = 1; block <= DAMAGED_BLOCKS; block++) {
          long at = (long) block * BLOCK_BYTES + DAMAGED_AT;
          file.seek(at);
          int old = file.read();
          file.seek(at);
          file.write(old ^ 1);
        }
      }
    }
  }

  /// Returns the first node that leads a partition of a user table, or -1 if there is currently
  /// none.
  int leader() {
    for (int i = 0; i < count(); i++) {
      if (leads(i)) {
        return i;
      }
    }
    return -1;
  }

  /// Whether the node leads a partition of a user table.
  boolean leads(int node) {
    Map<?, ?> status = status(node);
    return status != null
        && userGroups(node).stream().anyMatch(((List<?>) at(status, "leading"))::contains);
  }

  /// Returns the node that leads the group, or -1 if it currently has no leader.
  int leader(String group) {
    for (int i = 0; i < count(); i++) {
      Map<?, ?> status = status(i);
      if (status != null && ((List<?>) at(status, "leading")).contains(group)) {
        return i;
      }
    }
    return -1;
  }

  /// Returns the ID of one replication group of the only user table.
  String groupOfTable() throws Exception {
    List<String> groups = new ArrayList<>();
    Await.until(LEADER_LIMIT, "the table's partitions", () -> groups.addAll(userGroups(0)));
    return groups.getFirst();
  }

  /// Returns the groups of the tables that the test has created, or none if the node cannot list
  /// them. The tables of the canaries and other internal tables are not listed.
  private List<String> userGroups(int node) {
    List<String> groups = new ArrayList<>();
    try (Connection connection = Connection.open(network(node), ports[node], STATUS_LIMIT)) {
      for (Object table : listed(connection.call("ListTables", "{}"), "TableNames")) {
        String request = "{\"TableName\": \"" + table + "\", \"Sizes\": false}";
        for (Object each : listed(connection.call("ListPartitions", request), "Partitions")) {
          groups.add((String) at((Map<?, ?>) each, "partition"));
        }
      }
      return groups;
    } catch (IOException unreachable) {
      return List.of();
    }
  }

  private static List<?> listed(Response response, String member) {
    return response.isSuccess() ? (List<?>) at(response.json(), member) : List.of();
  }

  /// Whether all nodes are connected and all groups are fully replicated, according to `/status`.
  boolean isFullyReplicated() {
    Set<Object> replicaCounts = new HashSet<>();
    for (int i = 0; i < count(); i++) {
      Map<?, ?> status = status(i);
      if (status == null) {
        return false;
      }
      replicaCounts.add(at(status, "groups"));
      boolean quiet =
          ((List<?>) at(status, "peers")).size() == count() - 1
              && ((List<?>) at(status, "away")).isEmpty()
              && Integer.parseInt((String) at(status, "groups")) >= setup.groups()
              && ((List<?>) at(status, "repairs")).isEmpty()
              && ((List<?>) at(status, "restores")).isEmpty();
      if (!quiet) {
        return false;
      }
    }
    return replicaCounts.size() == 1 && leader() >= 0;
  }

  private static Object at(Map<?, ?> status, String name) {
    Object value = status.get(name);
    if (value == null) {
      throw new AssertionError("no " + name + " in " + status);
    }
    return value;
  }

  /// Returns the peers that a node reports as connected, or none if the node does not respond.
  List<?> peers(int node) {
    Map<?, ?> status = status(node);
    return status == null ? List.of() : (List<?>) at(status, "peers");
  }

  /// Returns the peers to which a node reports no direct connection.
  List<?> unreachable(int node) {
    return (List<?>) at(Objects.requireNonNull(status(node), "no status"), "away");
  }

  /// The region's health as that node reports it: `sound`, `at risk`, `failing` or `unknown`. Empty
  /// if the node does not respond.
  String state(int node) {
    try {
      return (String) at(node(node).get("/status", STATUS_LIMIT).json(), "state");
    } catch (IOException unreachable) {
      return "";
    }
  }

  /// Returns a node's own entry in `/status`, or null if the node does not respond.
  @Nullable Map<?, ?> status(int node) {
    try {
      Response response = node(node).get("/status", STATUS_LIMIT);
      List<?> reports = (List<?>) at(response.json(), "nodes");
      return reports.isEmpty() ? null : (Map<?, ?>) reports.getFirst();
    } catch (IOException unreachable) {
      return null;
    }
  }

  @Override
  public void close() {
    ServerProcess.closeAll(launched);
  }
}
