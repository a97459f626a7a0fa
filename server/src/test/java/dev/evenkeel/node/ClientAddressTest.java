package dev.evenkeel.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.frontend.http.TrustedProxies;
import dev.evenkeel.kit.Await;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests `aws:SourceIp` behind a load balancer, and the monitoring key of the settings.
@Tag("extended")
class ClientAddressTest {
  private static final String SECRET = "the-balancer's-secret";
  private static final String NEXT_SECRET = "the-balancer's-next-secret";

  @TempDir private Path root;

  @Test
  void onlyAProxyWithTheSecretNamesTheClient() throws Exception {
    Path secrets = Files.writeString(root.resolve("secrets"), SECRET + "\n" + NEXT_SECRET + "\n");
    try (KeyedNode node = start("proxy-secret-file=" + secrets)) {
      AccessClient office = user(node, "office", "IpAddress", "192.0.2.0/24");
      AccessClient local = user(node, "local", "IpAddress", "127.0.0.1");
      AccessClient others = user(node, "others", "NotIpAddress", "127.0.0.1");

      assertThat(status(office, SECRET + " 192.0.2.7")).isEqualTo(200);
      assertThat(status(office, NEXT_SECRET + " ::ffff:192.0.2.7")).isEqualTo(200);
      assertThat(status(office)).isEqualTo(403);
      assertThat(status(local)).isEqualTo(200);
      assertThat(status(local, SECRET + " 2001:db8::7")).isEqualTo(403);
      Await.until(
          "the denial is audited",
          () -> node.auditLog().toString().contains("\"sourceIp\":\"2001:db8:0:0:0:0:0:7\""));

      for (String forged : new String[] {"192.0.2.7", "guess 192.0.2.7", SECRET + " office"}) {
        for (AccessClient user : new AccessClient[] {office, local, others}) {
          assertThat(status(user, forged)).as(forged).isEqualTo(403);
        }
      }
      assertThat(status(office, SECRET + " 192.0.2.7", SECRET + " 198.51.100.1")).isEqualTo(403);
    }
  }

  @Test
  void aServerWithoutTheSecretDeniesOnlyWhatDependsOnTheAddress() throws Exception {
    try (KeyedNode node = start("zones=1")) {
      AccessClient local = user(node, "local", "IpAddress", "127.0.0.1");
      AccessClient anywhere =
          node.root().newUser("anywhere", AccessClient.allow("evenkeel:*", "*"));

      assertThat(metrics(local, SECRET + " 192.0.2.7").body()).contains("--proxy-secret-file");
      assertThat(status(anywhere, SECRET + " 192.0.2.7")).isEqualTo(200);
    }
  }

  @Test
  void theMonitoringKeyReadsOnlyMonitoringAndStaysRemoved() throws Exception {
    Path secret = Files.writeString(root.resolve("secret"), SECRET);
    try (KeyedNode node =
        new KeyedNode(
            root.resolve("data"),
            "zones=1",
            "private-monitoring=true",
            "monitoring-key-id=prometheus",
            "monitoring-key-secret-file=" + secret)) {
      assertThat(status(node.root().as("prometheus", SECRET))).isEqualTo(200);
      assertThat(node.root().as("prometheus", SECRET).read("orders"))
          .isEqualTo("AccessDeniedException");

      assertThat(node.run(node.root(), "keys", "remove", "prometheus").status()).isZero();
      node.restart();

      assertThat(status(node.root().as("prometheus", SECRET))).isEqualTo(401);
    }
  }

  private KeyedNode start(String setting) throws Exception {
    return new KeyedNode(root.resolve("data"), "zones=1", "private-monitoring=true", setting);
  }

  private static AccessClient user(KeyedNode node, String name, String operator, String range) {
    return node.root()
        .newUser(
            name,
            "{'Effect':'Allow','Action':'evenkeel:GetMetrics','Resource':'*','Condition':{'%s':{'aws:SourceIp':'%s'}}}"
                .formatted(operator, range));
  }

  private static int status(AccessClient user, String... headers) throws Exception {
    return metrics(user, headers).statusCode();
  }

  private static HttpResponse<String> metrics(AccessClient user, String... headers)
      throws Exception {
    byte[] credentials = (user.id() + ":" + user.secret()).getBytes(UTF_8);
    HttpRequest.Builder request =
        HttpRequest.newBuilder(user.endpoint().resolve("/metrics"))
            .header("Authorization", "Basic " + Base64.getEncoder().encodeToString(credentials));
    for (String header : headers) {
      request.header(TrustedProxies.HEADER, header);
    }
    try (HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
  }
}
