package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.BenchFailure;
import io.netty.handler.ssl.SslContext;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Three members of etcd with their default settings. They are the replicated peer.
final class Etcd implements AutoCloseable {
  private static final int MEMBERS = 3;
  private static final int START_SECONDS_MAX = 30;
  private static final String SELF_SIGN =
      "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=etcd"
          + " -addext subjectAltName=DNS:localhost,IP:127.0.0.1";

  private final List<ChildProcess> members = new ArrayList<>();
  private final List<Integer> ports = new ArrayList<>();
  private final String version;
  private final @Nullable SslContext tls;

  static boolean isInstalled() {
    return Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
        .anyMatch(directory -> Files.isExecutable(Path.of(directory, "etcd")));
  }

  /// Starts the members and writes the small table's number of keys.
  ///
  /// @param hasTls whether clients use TLS, and the members mutual TLS; needs `openssl`
  Etcd(Plan plan, boolean hasTls) throws IOException, BenchFailure {
    Path log = plan.work().resolve("etcd.log");
    ChildProcess.run(List.of("etcd", "--version"), log);
    version = Files.readAllLines(log).getFirst().replaceAll(".* ", "");
    Path certificate = plan.work().resolve("etcd.crt");
    Path key = plan.work().resolve("etcd.key");
    if (hasTls) {
      List<String> command = new ArrayList<>(List.of(SELF_SIGN.split(" ", -1)));
      command.addAll(List.of("-out", certificate.toString(), "-keyout", key.toString()));
      ChildProcess.run(command, log);
    }
    tls = hasTls ? EtcdLoad.trusting(certificate) : null;
    String scheme = hasTls ? "https" : "http";
    List<Integer> peerPorts = new ArrayList<>();
    List<String> named = new ArrayList<>();
    for (int member = 0; member < MEMBERS; member++) {
      ports.add(Probe.freePort());
      peerPorts.add(Probe.freePort());
      named.add(Text.of("m%d=%s://localhost:%d", member, scheme, peerPorts.getLast()));
    }
    for (int member = 0; member < MEMBERS; member++) {
      String name = "etcd-" + scheme + member;
      List<String> command =
          new ArrayList<>(
              List.of(
                  "etcd",
                  "--name=m" + member,
                  "--data-dir=" + plan.work().resolve("data").resolve(name),
                  "--listen-client-urls=" + scheme + "://127.0.0.1:" + ports.get(member),
                  "--advertise-client-urls=" + scheme + "://localhost:" + ports.get(member),
                  "--listen-peer-urls=" + scheme + "://127.0.0.1:" + peerPorts.get(member),
                  "--initial-advertise-peer-urls="
                      + scheme
                      + "://localhost:"
                      + peerPorts.get(member),
                  "--initial-cluster=" + String.join(",", named),
                  // etcd keeps every version of a key, and stops at 2 GB by default.
                  "--quota-backend-bytes=" + (8L << 30)));
      if (hasTls) {
        command.addAll(
            List.of(
                "--cert-file=" + certificate,
                "--key-file=" + key,
                "--peer-cert-file=" + certificate,
                "--peer-key-file=" + key,
                "--peer-trusted-ca-file=" + certificate,
                "--peer-client-cert-auth"));
      }
      members.add(ChildProcess.start(command, plan.work().resolve(name + ".log")));
    }
    fill(plan.fewItems());
  }

  private void fill(long keys) throws IOException {
    for (int second = 0; ; second++) {
      try {
        new EtcdLoad(members, ports, tls, keys, true, 32).fill();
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
    return "etcd " + version + (hasTls() ? " with TLS" : " without TLS");
  }

  boolean hasTls() {
    return tls != null;
  }

  Rounds.Side load(Plan plan, boolean writes, int connections) {
    return new EtcdLoad(members, ports, tls, plan.fewItems(), writes, connections);
  }

  @Override
  public void close() {
    members.forEach(ChildProcess::kill);
  }
}
