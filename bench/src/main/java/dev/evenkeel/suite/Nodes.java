package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.BenchFailure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The storage processes of a region, numbered from 1.
final class Nodes implements AutoCloseable {
  private final Plan plan;
  private final String name;
  private final List<Server> servers = new ArrayList<>();
  private final List<List<String>> serverFlags = new ArrayList<>();
  private final List<String> joinFlags = new ArrayList<>();

  /// @param name the prefix of the directories and logs
  Nodes(Plan plan, String name) {
    this.plan = plan;
    this.name = name;
  }

  /// Launches a new cluster with one node in each zone, without waiting for it.
  void bootstrap(int size, List<String> flags) throws IOException {
    List<String> all = new ArrayList<>();
    List<String> addresses = new ArrayList<>();
    for (int node = 1; node <= size; node++) {
      addresses.add("127.0.0.1:" + Probe.freePort());
      all.add(node + "=" + (char) ('a' + node - 1) + "@" + addresses.getLast());
    }
    for (int node = 1; node <= size; node++) {
      List<String> own = new ArrayList<>(flags);
      own.addAll(List.of("--node", Integer.toString(node), "--nodes", String.join(",", all)));
      launch(own);
    }
    joinFlags.addAll(flags);
    joinFlags.addAll(List.of("--join", String.join(",", addresses)));
  }

  void launch(List<String> flags) throws IOException {
    serverFlags.add(flags);
    servers.add(Server.launch(plan, name + serverFlags.size(), flags));
  }

  /// Returns the flags of a process that joins the cluster.
  List<String> joining(String... own) {
    return Stream.concat(joinFlags.stream(), Stream.of(own)).toList();
  }

  /// Adds a node with the next number, and waits until it responds.
  void add(String zone) throws IOException, BenchFailure {
    launch(
        joining(
            "--node=" + (servers.size() + 1),
            "--zone=" + zone,
            "--listen=127.0.0.1:" + Probe.freePort()));
    Server.await(servers.getLast().process(), servers.getLast().port());
  }

  /// Launches a stopped node again, without waiting for it.
  ///
  /// @param wrapper the command that runs the launcher
  Server relaunch(int node, List<String> wrapper) throws IOException {
    int port = servers.get(node - 1).port();
    servers.set(
        node - 1, Server.launch(plan, name + node, port, wrapper, serverFlags.get(node - 1)));
    return servers.get(node - 1);
  }

  List<Server> all() {
    return servers;
  }

  @Override
  public void close() {
    servers.forEach(server -> server.process().kill());
  }
}
