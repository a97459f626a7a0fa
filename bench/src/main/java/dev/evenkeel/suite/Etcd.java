package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.BenchFailure;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Three members of etcd with their default settings, without TLS. They are the replicated peer.
final class Etcd implements AutoCloseable {
  private static final int MEMBERS = 3;
  private static final int START_SECONDS_MAX = 30;

  private final List<ChildProcess> members = new ArrayList<>();
  private final List<Integer> ports = new ArrayList<>();
  private final String version;

  static boolean isInstalled() {
    return Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
        .anyMatch(directory -> Files.isExecutable(Path.of(directory, "etcd")));
  }

  /// Starts the members and writes the small table's number of keys.
  Etcd(Plan plan) throws IOException, BenchFailure {
    Path log = plan.work().resolve("etcd.log");
    ChildProcess.run(List.of("etcd", "--version"), log);
    version = Files.readAllLines(log).getFirst().replaceAll(".* ", "");
    List<String> peers = new ArrayList<>();
    List<String> named = new ArrayList<>();
    for (int member = 0; member < MEMBERS; member++) {
      ports.add(Probe.freePort());
      peers.add("http://127.0.0.1:" + Probe.freePort());
      named.add("m" + member + "=" + peers.getLast());
    }
    for (int member = 0; member < MEMBERS; member++) {
      String clients = "http://127.0.0.1:" + ports.get(member);
      members.add(
          ChildProcess.start(
              List.of(
                  "etcd",
                  "--name=m" + member,
                  "--data-dir=" + plan.work().resolve("data/etcd" + member),
                  "--listen-client-urls=" + clients,
                  "--advertise-client-urls=" + clients,
                  "--listen-peer-urls=" + peers.get(member),
                  "--initial-advertise-peer-urls=" + peers.get(member),
                  "--initial-cluster=" + String.join(",", named),
                  // etcd keeps every version of a key, and stops at 2 GB by default.
                  "--quota-backend-bytes=" + (8L << 30)),
              plan.work().resolve("etcd" + member + ".log")));
    }
    fill(plan.fewItems());
  }

  private void fill(long keys) throws IOException {
    for (int second = 0; ; second++) {
      try {
        new EtcdLoad(members, ports, keys, true, 32).fill();
        return;
      } catch (IOException e) {
        if (second == START_SECONDS_MAX) {
          throw e;
        }
        Traffic.pause(Duration.ofSeconds(1));
      }
    }
  }

  String name() {
    return "etcd " + version;
  }

  Rounds.Side load(Plan plan, boolean writes, int connections) {
    return new EtcdLoad(members, ports, plan.fewItems(), writes, connections);
  }

  @Override
  public void close() {
    members.forEach(ChildProcess::kill);
  }
}
