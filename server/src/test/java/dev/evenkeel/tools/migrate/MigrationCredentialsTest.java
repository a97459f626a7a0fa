package dev.evenkeel.tools.migrate;

import static dev.evenkeel.tools.client.JsonText.object;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.evenkeel.config.Settings;
import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.frontend.auth.AccessKey;
import dev.evenkeel.node.AccessClient;
import dev.evenkeel.node.NodeLauncher;
import dev.evenkeel.tools.client.Credentials;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Target;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Migrates to a node with access keys, with sessions from that node's STS.
@Tag("extended")
class MigrationCredentialsTest extends MigrationFixture {
  private static final String ROLE = AccessClient.IAM + "role/mover";

  /// The session tokens that [#relay] has seen, and those that it treats as expired. STS issues no
  /// session shorter than 15 minutes.
  private final Set<String> used = ConcurrentHashMap.newKeySet();

  private final Set<String> expired = ConcurrentHashMap.newKeySet();

  @TempDir private Path directory;
  private AccessClient root;
  private AccessClient user;
  private SampleTable secured;

  @BeforeEach
  void startSecuredNode() throws Exception {
    Settings settings = SettingsFixture.of(directory.resolve("data"));
    AccessKey key = new NodeLauncher().accessKeys(settings).add();
    int port = closedLater(new NodeLauncher().start(settings, _ -> {})).address().getPort();
    URI url = URI.create("http://127.0.0.1:" + port);
    root = new AccessClient(url, key.id(), key.secret(), "");
    Target signed = new Target(url, "local", new Credentials(key.id(), key.secret(), null));
    secured = new SampleTable(new DynamoClient(signed, Duration.ZERO), source.name());
    user = root.newUser("alice", AccessClient.allow("sts:AssumeRole", ROLE));
    String trust =
        "{'Effect':'Allow','Action':'sts:AssumeRole','Principal':{'AWS':'%suser/alice'}}"
            .formatted(AccessClient.IAM);
    root.iam(
            "CreateRole",
            "RoleName",
            "mover",
            "AssumeRolePolicyDocument",
            AccessClient.policy(trust))
        .ok();
    root.iam(
            "AttachRolePolicy",
            "RoleName",
            "mover",
            "PolicyArn",
            "arn:aws:iam::aws:policy/AmazonDynamoDBFullAccess")
        .ok();

    HttpServer relay =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    relay.createContext("/", exchange -> relay(exchange, port));
    relay.start();
    closedLater(() -> relay.stop(0));
    to = "http://127.0.0.1:" + relay.getAddress().getPort();
    variables.put("AWS_CONFIG_FILE", directory.resolve("config").toString());
    source.create("").fill(0, 10, 1);
  }

  /// Forwards a request with its signature, unless its session has expired.
  private void relay(HttpExchange exchange, int port) throws IOException {
    String token = exchange.getRequestHeaders().getFirst("X-Amz-Security-Token");
    String response = "HTTP/1.1 400 \r\n\r\n{\"__type\":\"#ExpiredTokenException\"}";
    byte[] body = exchange.getRequestBody().readAllBytes();
    if (token == null || !expired.contains(token)) {
      used.add(String.valueOf(token));
      StringBuilder head = new StringBuilder("POST / HTTP/1.1\r\nConnection: close\r\n");
      exchange
          .getRequestHeaders()
          .forEach((name, values) -> {
            if (!name.equalsIgnoreCase("Connection")) {
              head.append(name).append(": ").append(values.getFirst()).append("\r\n");
            }
          });
      try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
        socket.getOutputStream().write((head + "\r\n").getBytes(UTF_8));
        socket.getOutputStream().write(body);
        response = new String(socket.getInputStream().readAllBytes(), UTF_8);
      }
    }
    byte[] content = response.substring(response.indexOf("\r\n\r\n") + 4).getBytes(UTF_8);
    try (exchange) {
      exchange.getResponseHeaders().add("Connection", "close");
      exchange.sendResponseHeaders(Integer.parseInt(response.substring(9, 12)), content.length);
      exchange.getResponseBody().write(content);
    }
  }

  private AccessClient newSession() {
    return user.as(user.iam("AssumeRole", "RoleArn", ROLE, "RoleSessionName", "test"));
  }

  private void configure(String profiles) throws IOException {
    Path file = Files.writeString(directory.resolve("config.new"), profiles);
    Files.move(file, directory.resolve("config"), StandardCopyOption.ATOMIC_MOVE);
  }

  private static String profile(String name, AccessClient key) {
    return "[profile %s]\naws_access_key_id=%s\naws_secret_access_key=%s\naws_session_token=%s\n"
        .formatted(name, key.id(), key.secret(), key.token());
  }

  private void expireSessionsAndAwaitAChange(Invocation migration) throws Exception {
    expired.addAll(used);
    source.fill(5, 15, 2);
    migration.await(() -> secured.items().equals(source.items()));
  }

  @Test
  void assumesARoleAgainWhenItsSessionExpires() throws Exception {
    configure(profile("alice", user) + "[profile to]\nsource_profile=alice\nrole_arn=" + ROLE);
    migrate("--yes", "--to-profile", "alice").assertExit(1, "not authorized");
    expireSessionsAndAwaitAChange(follow("--to-profile", "to"));
  }

  @Test
  void readsTheProfileAgainWhenItsSessionExpires() throws Exception {
    configure(profile("to", newSession()));
    Invocation migration = follow("--to-profile", "to");
    configure(profile("to", newSession()));
    expireSessionsAndAwaitAChange(migration);
  }

  @Test
  void runsACredentialProcessAgainWhenItsSessionExpires() throws Exception {
    Path output = directory.resolve("session.json");
    configure("[profile to]\ncredential_process=cat '" + output + "'");
    Files.write(output, processOutput(newSession()));
    Invocation migration = follow("--to-profile", "to");
    Files.write(output, processOutput(newSession()));
    expireSessionsAndAwaitAChange(migration);
  }

  private static byte[] processOutput(AccessClient session) {
    return JsonText.bytes(
        object(
            "Version", 1,
            "AccessKeyId", session.id(),
            "SecretAccessKey", session.secret(),
            "SessionToken", session.token()));
  }

  @Test
  void reportsARoleThatCannotBeAssumed() throws Exception {
    configure(
        profile("alice", user) + "[profile to]\nsource_profile=alice\nrole_arn=" + ROLE + "2");
    migrate("--yes", "--to-profile", "to").assertExit(1, "STS returned AccessDenied");
  }
}
