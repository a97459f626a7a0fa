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

/// Compares signed requests over TLS, as in production, with unsigned requests over plain HTTP.
final class SignedTls {
  private SignedTls() {}

  static List<Figure> measure(Plan plan, Server plain) throws IOException, BenchFailure {
    int port = Probe.freePort();
    Path directory = plan.work().resolve("data/tls");
    try (ChildProcess secure = start(plan, directory, port)) {
      BenchOptions.Target target =
          new BenchOptions.Target(
              URI.create("https://localhost:" + port),
              "local",
              key(directory),
              "few",
              Duration.ofSeconds(10),
              Trust.only(directory.resolve("ca/ca.crt")));
      Load signed = Load.of(secure, port, Workload.LOAD, "few", plan.fewItems()).withTarget(target);
      signed.prepare();
      List<Figure> figures = new ArrayList<>();
      for (Workload workload : List.of(Workload.GET, Workload.WRITE_ONLY)) {
        Rounds rounds =
            Rounds.of(
                plan,
                Load.of(plain.process(), plain.port(), workload, "few", plan.fewItems()),
                signed.withWorkload(workload));
        figures.add(
            Figure.note(
                "CPU per signed "
                    + (workload == Workload.GET ? "GetItem" : "PutItem")
                    + " over TLS, against plain HTTP",
                Text.of("%.2f ×", rounds.cpuRatio()),
                rounds.cpuSpread() + "; " + rounds.cpuDetail("plain", "TLS")));
      }
      return figures;
    }
  }

  /// Starts a cluster of one node with the certificates and the key from `evenkeel init`.
  private static ChildProcess start(Plan plan, Path directory, int port)
      throws IOException, BenchFailure {
    String evenkeel = plan.root().resolve("evenkeel").toString();
    Path log = plan.work().resolve("tls.log");
    ChildProcess.run(
        List.of(
            evenkeel,
            "init",
            "--dir",
            directory.toString(),
            "localhost:" + port + ":" + Probe.freePort()),
        log);
    ChildProcess server =
        ChildProcess.start(
            List.of(
                evenkeel,
                "start",
                "--config",
                directory.resolve("node-1/evenkeel.properties").toString(),
                "--capacity=count",
                "--partitions=1"),
            log);
    ChildProcess.run(
        List.of(
            "sh",
            "-c",
            ". \"$0\" && \"$1\" status --wait",
            directory.resolve("client/env.sh").toString(),
            evenkeel),
        plan.work().resolve("tls-status.log"));
    return server;
  }

  private static Credentials key(Path directory) throws IOException {
    Properties variables = new Properties();
    variables.load(
        new StringReader(
            Files.readString(directory.resolve("client/env.sh")).replace("export ", "")));
    return new Credentials(
        variables.getProperty("AWS_ACCESS_KEY_ID", ""),
        variables.getProperty("AWS_SECRET_ACCESS_KEY", ""),
        null);
  }
}
