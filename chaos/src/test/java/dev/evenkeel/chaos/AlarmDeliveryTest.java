package dev.evenkeel.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import dev.evenkeel.tools.cli.shell.StatusClient;
import dev.evenkeel.tools.client.Connections;
import dev.evenkeel.tools.client.Target;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that outages of a cluster with TLS and access keys do not go unnoticed.
@Tag("chaos")
class AlarmDeliveryTest {
  private static final Duration LIMIT = Duration.ofMinutes(2);

  @TempDir private Path directory;

  @Test
  void aStartWithoutAQuorumPagesAWebhookWithAPublicCertificate() throws Exception {
    try (PublicWebhook webhook = new PublicWebhook(directory);
        SecureCluster cluster = new SecureCluster(directory, "local")) {
      Executable build = webhook.trustedBy(Executable.CURRENT);
      cluster.install(build);
      cluster.configure(
          "alarm-webhook=" + webhook.url(),
          "otlp-endpoint=" + webhook.url(),
          "private-monitoring=true");
      cluster.start();
      assertThat(cluster.run("alarms", "test").lines())
          .containsExactly(
              "node 1 to webhook: delivered",
              "node 2 to webhook: delivered",
              "node 3 to webhook: delivered");
      webhook.await("TestPage/node/3", "firing");
      cluster.stop();

      cluster.launch(0);
      // Like a canary, these commands have the cluster's CA in AWS_CA_BUNDLE.
      String[] test = {"alarms", "test", "--alarm-webhook", webhook.url()};
      List<String> command = build.command(directory);
      command.addAll(List.of(test));
      assertThat(Executable.run(command, cluster.environment()))
          .isEqualTo(new Executable.Result(0, "this machine to webhook: delivered"));
      Executable.Result untrusted = cluster.attempt(test);
      assertThat(untrusted.status()).isOne();
      assertThat(untrusted.output()).contains("unknown CA");

      webhook.await(
          "RegionUnavailable/node/1", "firing", "node 2 at localhost", "node 3 at localhost");
      webhook.await("resourceMetrics", "evenkeel_starting");
      Target node = cluster.client(0).target();
      StatusClient reader = pages(node);
      assertThat(reader.get("/metrics", LIMIT)).contains("evenkeel_starting 1");
      assertThat(cluster.attempt("status", "--endpoint", reader.endpoint()).output())
          .contains("node 2 at localhost");
      for (String page : List.of("/metrics", "/status", "/health/ready")) {
        var anonymous = Connections.open(node.endpoint().resolve(page), node.trust(), LIMIT);
        assertThat(new String(Connections.readBody(anonymous), UTF_8))
            .contains("waiting for a quorum")
            .doesNotContain("node 2", "evenkeel_");
      }

      cluster.launch(1);
      webhook.await("RegionUnavailable/node/1", "is resolved");
      Executable.Result partial =
          cluster.attempt("alarms", "test", "--endpoint", reader.endpoint());
      assertThat(partial.status()).isOne();
      assertThat(partial.output()).contains("node 3: failed: the node is unreachable");
    }
  }

  @Test
  void aNodeWithAFastClockServesRequestsAndIsReported() throws Exception {
    try (SecureCluster cluster = new SecureCluster(directory, "local")) {
      for (int node = 1; node <= SecureCluster.ROUTER; node++) {
        cluster.launch(node);
      }
      cluster.install(BadBuild.FAST_CLOCK.compile(directory));
      cluster.launch(0);
      cluster.awaitReady();
      cluster.run("create", "orders", "id");

      cluster.call(0, "PutItem", "'TableName':'orders','Item':{'id':{'S':'a'}}");

      assertThat(cluster.count("orders")).isOne();
      StatusClient other = pages(cluster.client(1).target());
      Await.until(
          LIMIT, "a report", () -> other.get("/status", LIMIT).contains("the clock of node 1"));
      Await.until(
          LIMIT,
          "successful probes from the node's zone",
          () -> {
            Executable.Result canaries = cluster.attempt("canary", "status");
            return canaries.status() == 0 && canaries.output().contains("zone-a");
          });
    }
  }

  private static StatusClient pages(Target node) {
    return new StatusClient(node.endpoint().toString(), node.trust(), node.credentials());
  }
}
