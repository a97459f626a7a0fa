package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.evenkeel.kit.Await;
import dev.evenkeel.kit.Json;
import dev.evenkeel.platform.task.Lifecycle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Cuts the clients of zone a off from a router. No server sees an error, but the canary and an
/// instrumented application do, and a real Alertmanager receives one page.
@Tag("chaos")
@Tag("deep")
class CutOffClientsTest {
  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final Path ALERTMANAGER = Path.of("/usr/bin/prometheus-alertmanager");
  private static final Executable BUILD = Executable.CURRENT;
  private static final Map<String, String> CREDENTIALS =
      Map.of(
          "AWS_ACCESS_KEY_ID",
          "AKIACHAOS00000000000",
          "AWS_SECRET_ACCESS_KEY",
          "s".repeat(40),
          "AWS_REGION",
          "local",
          "AWS_EC2_METADATA_DISABLED",
          "true");

  // Networks 0 to 2 have one node each.
  private static final int ROUTER = 3;
  private static final int CLIENTS = 4;

  private final Lifecycle lifecycle = new Lifecycle();
  private final List<ServerProcess> processes = new ArrayList<>();
  private List<NetworkNamespace> networks = List.of();

  @TempDir private Path directory;

  @AfterEach
  void stop() {
    try (lifecycle) {
      ServerProcess.closeAll(processes);
    }
  }

  private String url(int network) {
    return "http://" + networks.get(network).host() + ":8000";
  }

  private List<String> inNetwork(int network, List<String> command, String... more) {
    return Stream.of(networks.get(network).prefix(), command, List.of(more))
        .flatMap(List::stream)
        .toList();
  }

  private void start(String name, List<String> command) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve(name + ".log").toFile());
    builder.environment().putAll(CREDENTIALS);
    Process process = builder.start();
    AutoCloseable kill = () -> process.destroyForcibly().waitFor();
    lifecycle.add(kill);
  }

  /// Runs a command of the CLI against node 2.
  private Executable.Result cli(String... arguments) throws Exception {
    List<String> command = new ArrayList<>(inNetwork(1, BUILD.command(directory), arguments));
    command.add("--endpoint=" + url(1));
    return Executable.run(command, CREDENTIALS);
  }

  private void startCluster() throws Exception {
    String nodes = "--nodes=1=a@10.0.1.2:9000,2=b@10.0.2.2:9000,3=c@10.0.3.2:9000";
    for (int i = 0; i <= ROUTER; i++) {
      Path data = directory.resolve("process-" + i);
      List<String> arguments =
          new ArrayList<>(List.of("--bind=0.0.0.0", "--alertmanager=http://10.0.1.2:9093"));
      if (i == ROUTER) {
        arguments.addAll(
            List.of(
                "--roles=router",
                "--node=9",
                "--zone=b",
                "--join=10.0.1.2:9000,10.0.2.2:9000",
                "--client-url=" + url(i)));
      } else {
        arguments.addAll(List.of("--node=" + (i + 1), nodes));
      }
      if (i == 0) {
        BUILD.run(
            CREDENTIALS,
            "keys",
            "add",
            "--data-dir=" + data,
            "--id=" + CREDENTIALS.get("AWS_ACCESS_KEY_ID"),
            "--secret-env=AWS_SECRET_ACCESS_KEY");
      }
      processes.add(ServerProcess.launch(BUILD, networks.get(i), data, 8000, arguments, Map.of()));
    }
    for (ServerProcess process : processes) {
      Await.until(LIMIT, "readiness", () -> isReady(process));
    }
  }

  private static boolean isReady(ServerProcess process) throws IOException {
    assertThat(process.isAlive()).as(process.errors()).isTrue();
    try {
      return process.get("/health/ready", Duration.ofSeconds(2)).isSuccess();
    } catch (IOException _) {
      return false;
    }
  }

  /// An alert stays for an hour unless the cluster resolves it.
  private void startAlertmanager() throws IOException {
    Path configuration =
        Files.writeString(
            directory.resolve("alertmanager.yml"),
            "{global: {resolve_timeout: 1h}, route: {receiver: none}, receivers: [{name: none}]}");
    start(
        "alertmanager",
        inNetwork(
            0,
            List.of(ALERTMANAGER.toString()),
            "--config.file=" + configuration,
            "--storage.path=" + directory.resolve("alerts"),
            "--cluster.listen-address="));
  }

  private String alerts() throws Exception {
    Executable.Result result =
        Executable.run(
            inNetwork(
                0,
                List.of("amtool"),
                "--alertmanager.url=http://127.0.0.1:9093",
                "alert",
                "-o",
                "extended"),
            Map.of());
    assertThat(result.status()).as(result.output()).isZero();
    return result.output();
  }

  private long failures(String source) throws Exception {
    List<?> series =
        (List<?>)
            Objects.requireNonNull(
                Json.strings(cli("availability", "--json").output()).get("series"));
    List<?> own = series.stream().filter(each -> source.equals(Json.at(each, "source"))).toList();
    assertThat(own).as(source).isNotEmpty();
    return own.stream()
        .mapToLong(each -> Long.parseLong(String.valueOf(Json.at(each, "failures"))))
        .sum();
  }

  @Test
  void theAlarmReachesAlertmanagerAndResolves() throws Exception {
    assumeTrue(
        Files.isExecutable(ALERTMANAGER),
        "Alertmanager is not installed (Debian: apt install prometheus-alertmanager)");
    SplitNetwork network = lifecycle.add(SplitNetwork.open(5));
    networks = network.networks();
    startAlertmanager();
    startCluster();
    assertThat(cli("create", "orders", "id").status()).isZero();
    start(
        "canary",
        inNetwork(
            CLIENTS, BUILD.command(directory), "canary", "--zone=a", "--endpoint=" + url(ROUTER)));
    start(
        "application",
        inNetwork(
            CLIENTS,
            List.of(
                ServerProcess.java(), "-XX:TieredStopAtLevel=1", "-cp", ServerProcess.classPath()),
            InstrumentedApplication.class.getName(),
            url(ROUTER),
            url(0)));
    Await.until(
        LIMIT,
        "four canaries on four endpoints, and the application",
        () -> cli("canary", "status").output().split("ok, ", -1).length == 4 * 4 + 1 + 1);
    assertThat(alerts()).doesNotContain("CanaryFailing");

    long start = System.nanoTime();
    network.cut(CLIENTS, ROUTER);

    Await.until(LIMIT, "the canary's alarm", () -> alerts().contains("CanaryFailing"));
    System.out.println(
        "chaos: the alarm arrived after "
            + Duration.ofNanos(System.nanoTime() - start).toSeconds()
            + " s");
    Await.until(
        LIMIT,
        "the application's alarm",
        () -> cli("alarms").output().contains("ErrorBudgetBurn/table/orders"));
    System.out.println(
        String.join(
            "\n",
            cli("canary", "status").output(),
            cli("alarms").output(),
            cli("availability").output()));
    assertThat(alerts())
        .contains(
            "endpoint 10.0.4.2:8000", "requests fail only through node 9", "clients in zone a")
        .as("the canary's page inhibits the application's")
        .doesNotContain("table orders");
    assertThat(failures("server")).isZero();
    assertThat(failures("canary")).isPositive();
    assertThat(failures("client")).isPositive();

    network.heal();

    Await.until(LIMIT, "the end of the canary's alarm", () -> !alerts().contains("CanaryFailing"));
    assertThat(cli("alarms", "--all").output())
        .containsPattern("CanaryFailing/endpoint/10.0.4.2:8000 .*\n.*\n  resolved");
  }
}
