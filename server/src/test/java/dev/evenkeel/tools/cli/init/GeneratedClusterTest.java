package dev.evenkeel.tools.cli.init;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import dev.evenkeel.node.Main;
import dev.evenkeel.platform.pem.PemCertificates;
import dev.evenkeel.platform.pem.PinnedCertificate;
import dev.evenkeel.platform.runtime.ExternalCommand;
import dev.evenkeel.platform.runtime.ReservedPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// Runs three node processes and HAProxy from the unchanged files of `evenkeel init`.
@Tag("extended")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class GeneratedClusterTest {

  /// Prints the status and body of an unsigned request, and the hash of the server's certificate.
  private static final String STRICT_CLIENT =
      """
      import hashlib, http.client, ssl, sys
      context = ssl.create_default_context(cafile="client/ca.crt")
      context.verify_flags |= ssl.VERIFY_X509_STRICT
      context.hostname_checks_common_name = False
      connection = http.client.HTTPSConnection(sys.argv[1], context=context, timeout=20)
      connection.connect()
      certificate = hashlib.sha256(connection.sock.getpeercert(True)).hexdigest()
      connection.request("POST", "/", "{}", {
          "X-Amz-Target": "DynamoDB_20120810.ListTables", "Content-Type": "application/x-amz-json-1.0"})
      response = connection.getresponse()
      print(response.status, response.read(), certificate)
      """;

  private final List<Process> processes = new ArrayList<>();
  private final Map<String, String> client = new HashMap<>();
  private final String balancer = "localhost:" + ReservedPort.next();
  private final String node = "127.0.0.1:" + ReservedPort.next();
  private Path root;

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    ExternalCommand.assumeInstalled("haproxy");
    root = directory.resolve("cluster");
    InitRun.init(
            root,
            "%s:%s 127.0.0.1:%s:%s localhost:%s:%s --region eu-1 --load-balancer %s --archive file:%s"
                .formatted(
                    node,
                    ReservedPort.next(),
                    ReservedPort.next(),
                    ReservedPort.next(),
                    ReservedPort.next(),
                    ReservedPort.next(),
                    balancer,
                    directory.resolve("archive")))
        .orFail();
    startNode(root.resolve("node-1"));
    startNode(root.resolve("node-2"));
    startNode(Files.move(root.resolve("node-3"), directory.resolve("moved")));
    startProcess(
        root.resolve("load-balancer"),
        List.of("haproxy", "-f", root.resolve("load-balancer/haproxy.cfg").toString()));
    ExternalCommand.run(root, ". client/env.sh; env | grep -E '^(AWS_|EVENKEEL_ENDPOINT)'")
        .orFail()
        .lines()
        .map(line -> line.split("=", 2))
        .forEach(pair -> client.put(pair[0], pair[1]));
    evenkeel("status", "--wait", "--timeout", "90").orFail();
  }

  @AfterAll
  void stop() throws InterruptedException {
    for (Process process : processes) {
      process.destroyForcibly().waitFor();
    }
  }

  @Test
  void evenkeelCliWorksThroughTheLoadBalancer() {
    assertThat(client).containsEntry("EVENKEEL_ENDPOINT", "https://" + balancer);
    evenkeel("create", "places", "city").orFail();
    evenkeel("put", "places", "{\"city\":\"Porto\",\"people\":231962}").orFail();
    assertThat(evenkeel("get", "places", "Porto").orFail()).contains("231962");
  }

  @Test
  void backupsAreEncryptedWithTheGeneratedKey() throws Exception {
    evenkeel("create", "secrets", "name").orFail();
    evenkeel("put", "secrets", "{\"name\":\"Porto\"}").orFail();
    evenkeel("backup", "schedule", "daily", "secrets", "--cron=rate(1 day)", "--keep=30d").orFail();

    String config = "--config=" + root.resolve("node-1/evenkeel.properties");
    String census =
        Await.value(
            () -> evenkeel("encryption", "status", config).orFail(),
            text -> text.contains("backup"));
    assertThat(census)
        .containsPattern(" active +[1-9]\\d* .*backup")
        .doesNotContainPattern("plain.*backup");
  }

  @Test
  @Tag("slow")
  @Tag("long")
  void prometheusScrapesEveryNodeWithTheGeneratedFiles() throws Exception {
    ExternalCommand.assumeInstalled("prometheus");
    String address = "127.0.0.1:" + ReservedPort.next();
    Path home = root.resolve("monitoring");
    startProcess(
        home,
        List.of(
            "prometheus",
            "--config.file=" + home.resolve("prometheus.yml"),
            "--storage.tsdb.path=" + home.resolve("data"),
            "--web.listen-address=" + address));
    String query = "promtool query instant http://$1 'sum(up{job=\"evenkeel\"})'";
    Await.value(
        () -> ExternalCommand.run(root, query, address).output(), sum -> sum.contains("=> 3 "));
  }

  @Test
  void monitoringIsPrivateAndTheAuditLogHasTheClientsOwnAddress() throws Exception {
    ExternalCommand.assumeInstalled("curl");
    String curl =
        "curl -s --noproxy '*' -o /dev/null -w '%{http_code}' --cacert client/ca.crt https://$1/metrics ";
    String key =
        "--user $(sed -n 's/ *username: //p' monitoring/prometheus.yml):$(cat monitoring/evenkeel/secret)";
    assertThat(ExternalCommand.run(root, curl, balancer).orFail()).isEqualTo("401");
    assertThat(ExternalCommand.run(root, curl + key, balancer).orFail()).isEqualTo("200");

    String forging = "--user guess:wrong --interface 127.0.0.7 -H 'Evenkeel-Client: x 192.0.2.7'";
    assertThat(ExternalCommand.run(root, curl + forging, balancer).orFail()).isEqualTo("401");
    Await.value(
        () ->
            ExternalCommand.run(root, "cat node-*/data/audit.log ../moved/data/audit.log").output(),
        log -> log.contains("\"sourceIp\":\"127.0.0.7\""));
  }

  @Test
  void awsCliWorksThroughTheLoadBalancer() throws Exception {
    ExternalCommand.assumeInstalled("aws");
    // Old versions of the AWS CLI ignore the variable, and would send the request to AWS.
    String command =
        ". client/env.sh; aws dynamodb list-tables --output json --endpoint-url $AWS_ENDPOINT_URL_DYNAMODB";
    assertThat(ExternalCommand.run(root, command).orFail()).contains("TableNames");
  }

  @Test
  void strictClientConnectsButUnsignedRequestIsRejected() throws Exception {
    for (String address : List.of(balancer, node)) {
      assertThat(unsignedRequest(address))
          .startsWith("400 ")
          .contains("MissingAuthenticationToken");
    }
  }

  /// The client does not retry, and its request arrives when all health checks have failed.
  @Test
  void loadBalancerHoldsARequestWhileAllNodesArePaused() throws Exception {
    ExternalCommand.assumeInstalled("python3");
    String nodes =
        processes.stream().limit(3).map(each -> Long.toString(each.pid())).collect(joining(" "));
    Path log = root.resolve("load-balancer/log");
    Await.value(() -> unsignedRequest(balancer), text -> text.startsWith("400 "));
    int logged = Files.readString(log).length();
    ExternalCommand.run(root, "kill -STOP $1", nodes).orFail();
    try {
      Await.value(
          () -> Files.readString(log).substring(logged),
          text -> text.contains("'evenkeel' has no server"));
      String request = "(sleep 1; kill -CONT $3) & python3 -c \"$1\" $2";
      assertThat(ExternalCommand.run(root, request, STRICT_CLIENT, balancer, nodes).orFail())
          .startsWith("400 ")
          .contains("MissingAuthenticationToken");
    } finally {
      ExternalCommand.run(root, "kill -CONT $1", nodes).orFail();
    }
  }

  @Test
  void wrongSecretIsRejected() {
    Map<String, String> wrong = new HashMap<>(client);
    wrong.put("AWS_SECRET_ACCESS_KEY", "not-the-secret-of-this-key");
    InitRun.evenkeel(wrong, "tables").assertFailed(1, "signature");
  }

  @Test
  void plainTextIsRejected() {
    for (String address : List.of(balancer, node)) {
      evenkeel("health", "--endpoint", "https://" + address).orFail();
      assertThat(evenkeel("health", "--endpoint", "http://" + address).status()).isOne();
    }
  }

  @Test
  @Tag("slow")
  @Tag("long")
  void everyCanaryReachesEveryEndpoint() throws Exception {
    String allOk = "https://\\S+( +ok, \\S+ m?s){3}";
    String matrix =
        Await.value(
            () -> evenkeel("canary", "status").output(),
            text -> text.lines().filter(line -> line.matches(allOk)).count() == 4);
    assertThat(matrix).contains("https://" + balancer);
    evenkeel("alarms").orFail();
  }

  @Test
  void runningNodeLoadsARenewedCertificate() throws Exception {
    InitRun.init(root, "renew").orFail();
    String renewed =
        PinnedCertificate.hash(
            PemCertificates.read(root.resolve("node-1/tls/server.crt")).getFirst());
    Await.value(() -> unsignedRequest(node), text -> text.contains(renewed));
  }

  private String unsignedRequest(String address) throws Exception {
    ExternalCommand.assumeInstalled("python3");
    return ExternalCommand.run(root, "python3 -c \"$1\" $2", STRICT_CLIENT, address).orFail();
  }

  private InitRun evenkeel(String... arguments) {
    return InitRun.evenkeel(client, arguments);
  }

  private void startNode(Path directory) throws IOException {
    startProcess(
        directory,
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx512m",
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "--add-opens=java.base/java.lang=ALL-UNNAMED",
            "--enable-native-access=ALL-UNNAMED",
            "-cp",
            System.getProperty("java.class.path"),
            Main.class.getName(),
            "start",
            "--exit-with-parent",
            "--config",
            directory.resolve("evenkeel.properties").toString()));
  }

  private void startProcess(Path directory, List<String> command) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().keySet().removeIf(name -> name.matches("(AWS|EVENKEEL)_.*"));
    processes.add(
        builder
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("log").toFile())
            .start());
  }
}
