package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.BenchFailure;
import dev.evenkeel.tools.bench.BenchOptions;
import dev.evenkeel.tools.bench.Workload;
import dev.evenkeel.tools.client.Credentials;
import dev.evenkeel.tools.client.Trust;
import java.io.IOException;
import java.io.StringReader;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

/// A cluster as `evenkeel init` configures it: with TLS, mutual TLS between the nodes, signed
/// requests and an archive.
final class SecureCluster implements AutoCloseable {
  private final Plan plan;
  private final Path directory;
  private final List<Integer> ports = new ArrayList<>();
  private final List<ChildProcess> processes = new ArrayList<>();

  /// Starts the nodes and waits until the cluster is healthy.
  ///
  /// @param variables environment variables for the nodes, each as `NAME=value`
  SecureCluster(Plan plan, String name, int nodes, int partitions, String... variables)
      throws IOException, BenchFailure {
    this.plan = plan;
    directory = plan.work().resolve("data").resolve(name);
    String evenkeel = plan.root().resolve("evenkeel").toString();
    List<String> init = new ArrayList<>(List.of(evenkeel, "init", "--dir=" + directory));
    init.add("--archive=file:" + directory + "-archive");
    for (int node = 1; node <= nodes; node++) {
      ports.add(Probe.freePort());
      init.add("localhost:" + ports.getLast() + ":" + Probe.freePort());
    }
    Path log = plan.work().resolve(name + ".log");
    ChildProcess.run(init, log);
    for (int node = 1; node <= nodes; node++) {
      List<String> start = new ArrayList<>(List.of("env"));
      start.addAll(List.of(variables));
      start.addAll(List.of(evenkeel, "start", "--capacity=count", "--partitions=" + partitions));
      start.add("--config=" + directory.resolve("node-" + node + "/evenkeel.properties"));
      processes.add(ChildProcess.start(start, plan.work().resolve(name + node + ".log")));
    }
    ChildProcess.run(
        List.of("sh", "-c", ". \"$0\" && \"$1\" status --wait", variables().toString(), evenkeel),
        log);
  }

  List<ChildProcess> processes() {
    return processes;
  }

  /// Returns a load on the small table through one node, which measures the CPU time of all nodes.
  Load load(int node, Workload workload) throws IOException {
    Properties client = new Properties();
    client.load(new StringReader(Files.readString(variables()).replace("export ", "")));
    int port = ports.get(node - 1);
    return Load.of(processes, port, workload, "few", plan.fewItems())
        .withTarget(
            new BenchOptions.Target(
                URI.create("https://localhost:" + port),
                "local",
                new Credentials(
                    client.getProperty("AWS_ACCESS_KEY_ID", ""),
                    client.getProperty("AWS_SECRET_ACCESS_KEY", ""),
                    null),
                "few",
                Duration.ofSeconds(10),
                Trust.only(directory.resolve("ca/ca.crt"))));
  }

  private Path variables() {
    return directory.resolve("client/env.sh");
  }

  @Override
  public void close() {
    processes.forEach(ChildProcess::kill);
  }
}
