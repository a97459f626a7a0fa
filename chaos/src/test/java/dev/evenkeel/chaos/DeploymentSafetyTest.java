package dev.evenkeel.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import dev.evenkeel.kit.Json;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.Connections;
import dev.evenkeel.tools.client.Credentials;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Target;
import dev.evenkeel.tools.workload.ClientThreads;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;

/// Tests that deployments cause no outage in a cluster with TLS and access keys.
@Tag("chaos")
class DeploymentSafetyTest {
  private static final Duration LIMIT = Duration.ofMinutes(4);
  private static final String PUT = "'TableName':'orders','Item':{'id':{'S':'a'}}";

  @TempDir private Path directory;

  @Test
  void nodesThatAreTerminatedTogetherStopOneAtATime() throws Exception {
    try (SecureCluster cluster = new SecureCluster(directory, "local")) {
      Map<Integer, Process> waiting = new TreeMap<>();
      for (int node = 0; node < SecureCluster.NODES; node++) {
        waiting.put(node, cluster.launch(node, "--stop-wait", "10m"));
      }
      cluster.launch(SecureCluster.ROUTER);
      createTable(cluster);
      cluster.run("safe-to-stop", "2", "--reserve", "5m");
      assertThat(cluster.attempt("safe-to-stop", "3").output()).contains("node 2 has permission");
      cluster.run("safe-to-stop", "2", "--reserve", "0");

      waiting.values().forEach(Process::destroy);

      while (!waiting.isEmpty()) {
        Await.until(LIMIT, "an exit", () -> !waiting.values().stream().allMatch(Process::isAlive));
        // The other nodes repeat their requests meanwhile.
        Await.sleep(Duration.ofSeconds(2));
        var stopped =
            waiting.entrySet().stream()
                .filter(each -> !each.getValue().isAlive())
                .map(Map.Entry::getKey)
                .toList();
        assertThat(stopped).hasSize(1);
        cluster.call(SecureCluster.ROUTER, "PutItem", PUT);
        waiting.remove(stopped.getFirst());
        cluster.launch(stopped.getFirst());
      }
    }
  }

  @Test
  void aBuildThatRejectsIamKeysIsRolledBack() throws Exception {
    Executable bad = BadBuild.REJECTS_IAM_KEYS.compile(directory);
    Path request = directory.resolve("request");
    List<String> restarts = new CopyOnWriteArrayList<>();
    try (SecureCluster cluster = new SecureCluster(directory, "local")) {
      cluster.launch();
      createTable(cluster);
      Target node = cluster.client(0).target();
      DynamoClient application =
          new DynamoClient(
              new Target(node.endpoint(), "local", newUser(node), node.trust()), Duration.ZERO);
      Await.until(LIMIT, "a write of the user", () -> writes(application));
      ClientThreads threads = new ClientThreads(Duration.ofMillis(50));
      threads.repeat("application", () -> writes(application));
      threads.repeat(
          "restarts",
          () -> {
            if (Files.exists(request)) {
              restarts.add(Files.readString(request).strip());
              int index = restarts.getLast().charAt(0) - '1';
              cluster.stop(index);
              cluster.install(restarts.getLast().endsWith("new") ? bad : Executable.CURRENT);
              cluster.launch(index);
              Files.delete(request);
            }
          });
      List<String> arguments =
          new ArrayList<>(
              List.of(
                  "rollout",
                  "--from=old",
                  "--to=new",
                  "--check=true",
                  "--bake=20s",
                  "--timeout=3m",
                  "--max-slowdown=1000"));
      arguments.add("--state=" + directory.resolve("state"));
      arguments.add(
          "--restart=cd "
              + directory
              + " && echo $EVENKEEL_ROLLOUT_NODE $EVENKEEL_ROLLOUT_VERSION >next"
              + " && mv next request && while [ -e request ]; do sleep 0.1; done");
      for (int index = 0; index < SecureCluster.NODES; index++) {
        arguments.add("--node-url=" + (index + 1) + "=https://localhost:" + cluster.port(index));
      }

      try {
        assertThat(cluster.attempt(arguments.toArray(String[]::new)).output())
            .contains(
                "rolled back to old", "PutItem requests returned UnrecognizedClientException");
      } finally {
        threads.stop();
      }
      assertThat(restarts).containsExactly("1 new", "1 old");
      Await.until(LIMIT, "a write of the user", () -> writes(application));
    }
  }

  private static void createTable(SecureCluster cluster) throws Exception {
    cluster.awaitReady();
    cluster.run("create", "orders", "id");
    cluster.run("status", "--wait");
  }

  private static boolean writes(DynamoClient client) throws InterruptedException {
    try {
      client.call("PutItem", Json.bytes("{" + PUT + "}"));
      return true;
    } catch (ClientException _) {
      return false;
    }
  }

  private static Credentials newUser(Target root) throws Exception {
    iam(root, "CreateUser");
    iam(root, "AttachUserPolicy&PolicyArn=arn:aws:iam::aws:policy/AmazonDynamoDBFullAccess");
    String key = iam(root, "CreateAccessKey");
    return new Credentials(
        key.split("</?AccessKeyId>", -1)[1], key.split("</?SecretAccessKey>", -1)[1], null);
  }

  private static String iam(Target root, String action) throws Exception {
    String form = "Action=" + action + "&Version=2010-05-08&UserName=app";
    Credentials key = Objects.requireNonNull(root.credentials());
    URI url = root.endpoint().resolve("/");
    HttpURLConnection connection = Connections.open(url, root.trust(), LIMIT);
    AwsV4HttpSigner.create()
        .sign(signing ->
            signing
                .identity(AwsCredentialsIdentity.create(key.accessKey(), key.secretKey()))
                .request(SdkHttpRequest.builder().method(SdkHttpMethod.POST).uri(url).build())
                .payload(ContentStreamProvider.fromUtf8String(form))
                .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "iam")
                .putProperty(AwsV4HttpSigner.REGION_NAME, root.region()))
        .request()
        .forEachHeader((name, values) -> connection.setRequestProperty(name, values.getFirst()));
    connection.setDoOutput(true);
    connection.getOutputStream().write(form.getBytes(UTF_8));
    String response = new String(Connections.readBody(connection), UTF_8);
    assertThat(connection.getResponseCode()).as(response).isEqualTo(200);
    return response;
  }
}
