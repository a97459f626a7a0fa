package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import dev.evenkeel.platform.runtime.ExternalCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// HAProxy with the configuration that `evenkeel init` generates. Skips the test if HAProxy is not
/// installed.
final class LoadBalancer implements AutoCloseable {
  private static final Duration START_LIMIT = Duration.ofSeconds(30);
  private static final String CONFIGURATION = "load-balancer/haproxy.cfg";

  private final Process process;
  private final Path log;
  private final ProcessNetwork network;
  private final int port;

  private LoadBalancer(Process process, Path log, ProcessNetwork network, int port) {
    this.process = process;
    this.log = log;
    this.network = network;
    this.port = port;
  }

  /// Starts HAProxy from a directory that `evenkeel init` has written.
  static LoadBalancer start(Path cluster, ProcessNetwork network, int port) throws Exception {
    ExternalCommand.assumeInstalled("haproxy");
    List<String> command = new ArrayList<>(network.prefix());
    command.addAll(List.of("haproxy", "-f", cluster.resolve(CONFIGURATION).toString()));
    Path log = cluster.resolve("load-balancer/output");
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    LoadBalancer balancer = new LoadBalancer(process, log, network, port);
    try {
      Await.until(START_LIMIT, "HAProxy listens", balancer::listens);
      return balancer;
    } catch (Exception | AssertionError e) {
      balancer.close();
      throw e;
    }
  }

  /// Starts HAProxy for servers that have no certificates. Only the TLS options are removed from
  /// the generated configuration.
  ///
  /// @param directory receives the generated files, and must not exist
  /// @param servers the `HOST:PORT` of each server
  static LoadBalancer startWithoutTls(Path directory, ProcessNetwork network, List<String> servers)
      throws Exception {
    int port = ServerProcess.freePort();
    List<String> init =
        new ArrayList<>(List.of("init", "--no-archive", "--dir", directory.toString()));
    init.addAll(servers);
    init.addAll(List.of("--load-balancer", network.host() + ":" + port));
    Executable.Result result = Executable.CURRENT.run(Map.of(), init.toArray(String[]::new));
    assertThat(result.status()).as(result.output()).isZero();
    Path file = directory.resolve(CONFIGURATION);
    Files.writeString(
        file,
        Files.readString(file)
            .replaceAll(
                " ssl crt \\S+ alpn \\S+| ssl verify required ca-file \\S+| verifyhost \\S+", ""));
    return start(directory, network, port);
  }

  private boolean listens() throws IOException {
    assertThat(process.isAlive()).as(log()).isTrue();
    try (Connection _ = connect()) {
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  /// Opens a connection without TLS.
  Connection connect() throws IOException {
    return Connection.open(network, port);
  }

  int port() {
    return port;
  }

  /// Returns HAProxy's messages, which report each server that goes up or down.
  String log() throws IOException {
    return Files.readString(log);
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
