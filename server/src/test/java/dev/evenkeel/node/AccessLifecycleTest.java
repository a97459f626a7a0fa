package dev.evenkeel.node;

import static dev.evenkeel.node.AccessClient.IAM;
import static dev.evenkeel.node.AccessClient.TABLE;
import static dev.evenkeel.node.AccessClient.allow;
import static dev.evenkeel.node.AccessClient.policy;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.kit.Await;
import dev.evenkeel.node.wiring.Database;
import dev.evenkeel.platform.environment.PeerTransport;
import dev.evenkeel.platform.runtime.ReservedPort;
import dev.evenkeel.platform.telemetry.CapturedWarnings;
import dev.evenkeel.tools.cli.server.Launcher;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests access control across restarts, and the parts of it that are not API operations.
@Tag("extended")
class AccessLifecycleTest {
  @TempDir private Path directory;

  @Test
  void credentialsSurviveARestartAndNoFileContainsTheirSecrets() throws Exception {
    try (KeyedNode node = new KeyedNode(directory)) {
      AccessClient user = node.root().newUser("kept", allow("*", "*"));
      node.restart();
      user.at(node.root().endpoint()).createTable("things", "").ok();
      try (Stream<Path> files = Files.walk(directory)) {
        for (Path file :
            files
                .filter(each ->
                    each.toString().matches(".*(json|log|sst)") && Files.isRegularFile(each))
                .toList()) {
          assertThat(Files.readString(file, StandardCharsets.ISO_8859_1))
              .doesNotContain(user.secret());
        }
      }

      assertThat(node.run(node.root(), "keys", "revoke-iam", "--yes").status()).isZero();
      Await.until(
          "the key is revoked",
          () ->
              user.at(node.root().endpoint()).read("things").equals("UnrecognizedClientException"));
      assertThat(node.root().iam("ListAccessKeys", "UserName", "kept").get("Status"))
          .isEqualTo("Inactive");
      assertThat(
              node.root().as(node.root().iam("CreateAccessKey", "UserName", "kept")).read("things"))
          .isEqualTo("OK");
    }
  }

  @Test
  void oldAndNewCredentialsOverlapDuringARotation() throws Exception {
    try (KeyedNode node = new KeyedNode(directory)) {
      AccessClient root = node.root();
      AccessClient old = root.newUser("shop");
      String trust = "{'Effect':'Allow','Principal':{'AWS':'*'},'Action':'sts:AssumeRole'}";
      root.iam("CreateRole", "RoleName", "job", "AssumeRolePolicyDocument", policy(trust)).ok();
      AccessClient session =
          root.as(root.iam("AssumeRole", "RoleArn", IAM + "role/job", "RoleSessionName", "job"));
      assertThat(node.run(root, "keys", "safe-to-revoke").status()).isOne();
      assertThat(node.run(root, "keys", "revoke-iam", "--old", "--yes").status()).isOne();

      assertThat(node.run(root, "keys", "rotate-iam").text()).startsWith("added");
      assertThat(node.run(root, "keys", "rotate-iam").text()).contains("in progress");
      Await.until(
          "the node has the secret",
          () -> root.call("EvenkeelAdmin_1.ListOldCredentials", "{}").body().contains(old.id()));
      AccessClient next = root.as(root.iam("CreateAccessKey", "UserName", "shop"));
      List.of(old, session, next).forEach(each -> each.iam("GetCallerIdentity").ok());
      assertThat(node.run(root, "keys", "safe-to-revoke").text())
          .contains(old.id() + " of user shop", "role sessions")
          .doesNotContain(next.id());

      assertThat(node.run(root, "keys", "revoke-iam", "--old", "--yes").status()).isZero();
      Await.until("the old key is revoked", () -> old.iam("GetCallerIdentity").status() != 200);
      assertThat(session.read("things")).isEqualTo("UnrecognizedClientException");
      next.iam("GetCallerIdentity").ok();
    }
  }

  @Test
  void aFailedAuthenticationIsAuditedWithItsKeyIdButNoSecret() throws Exception {
    try (KeyedNode node = new KeyedNode(directory, "private-monitoring=true")) {
      AccessClient root = node.root();
      root.as("swappedSecret0123456789", root.id()).call("ListTables", "{}");
      root.as(root.id(), "wrong").read("things");
      root.as("removed", "wrong").iam("ListUsers");
      root.as("PEER0123456789ABCDEFA", "wrong").call(PeerTransport.SERVICE + ".Probe", "{}");
      root.http("POST", "/console/session", "{\"id\":\"viewer\",\"secret\":\"wrong\"}");
      root.http(
          "GET",
          "/metrics",
          "",
          "Authorization",
          "Basic "
              + Base64.getEncoder()
                  .encodeToString("scraper:wrong".getBytes(StandardCharsets.UTF_8)));

      Await.until(
          "all are recorded",
          () -> Files.exists(directory.resolve("audit.log")) && node.auditLog().size() >= 6);
      assertThat(node.auditLog())
          .allMatch(line -> line.contains("\"principal\":\"anonymous\""))
          .map(line -> new AccessClient.Result(200, line).get("accessKeyId"))
          .containsExactlyInAnyOrder(
              "", root.id(), "removed", "PEER0123456789ABCDEFA", "viewer", "scraper");
    }
  }

  @Test
  void aChangeOfASettingIsAuditedWithBothValuesAndSurvivesARestart() throws Exception {
    try (KeyedNode node = new KeyedNode(directory, "tables-max=7")) {
      assertThat(node.run(node.root(), "config", "set", "tables-max", "9").status()).isZero();
      assertThat(node.run(node.root(), "config", "set", "otlp-endpoint", "http://private").status())
          .isOne();
      String webhook = "http://user:secret@127.0.0.1:1/secret";
      assertThat(node.run(node.root(), "config", "set", "alarm-webhook", webhook).status())
          .isZero();
      node.restart();
      assertThat(node.run(node.root(), "config", "reset", "tables-max").status()).isZero();

      assertThat(node.auditLog())
          .filteredOn(line -> line.contains("Setting"))
          .map(line -> line.replaceAll(".*\"parameters\":", "").replace("\"", ""))
          .containsExactly(
              "{Name:tables-max,Value:9,OldValue:7,OldSource:flag,Source:cluster}}",
              "{Name:otlp-endpoint,Value:null}}",
              "{Name:alarm-webhook,Value:http://127.0.0.1:1,OldValue:,OldSource:default,Source:cluster}}",
              "{Name:tables-max,OldValue:9,OldSource:cluster,Value:7,Source:flag}}");
    }
  }

  @Test
  void aPolicyForAnotherAccountIsRejectedButAStoredDenyTakesEffect() throws Exception {
    String document =
        AccessClient.policy(
            allow("*", "*"),
            "{'Effect':'Deny','Action':'*','Resource':'arn:aws:dynamodb:us-east-1:111122223333:table/wages'}",
            allow("*", "arn:aws:dynamodb:*:111122223333:table/orders"));
    try (KeyedNode node = new KeyedNode(directory)) {
      AccessClient user = node.root().newUser("migrated", allow("*", "*"));
      assertThat(
              node.root()
                  .iam(
                      "PutUserPolicy",
                      "UserName",
                      "migrated",
                      "PolicyName",
                      "inline",
                      "PolicyDocument",
                      document)
                  .body())
          .contains("MalformedPolicyDocument", "replace it with 000000000000");

      node.storeUnchecked("migrated", document);
      try (CapturedWarnings warnings = CapturedWarnings.ofPackage(Database.class)) {
        node.restart();
        assertThat(warnings.messages())
            .anyMatch(each -> each.matches(".*user/migrated.*Allow.*111122223333.*"));
      }
      assertThat(user.at(node.root().endpoint()).read("wages")).isEqualTo("AccessDeniedException");
      assertThat(user.at(node.root().endpoint()).read("orders"))
          .isEqualTo("ResourceNotFoundException");
    }
  }

  @Test
  void aServerWithoutKeysRestrictsOnlyTheCredentialsThatItIssued() throws Exception {
    try (Launcher.Running node =
        new NodeLauncher()
            .start(SettingsFixture.of(directory, "in-memory=true", "region=elsewhere"), _ -> {})) {
      AccessClient anyone =
          new AccessClient(
              URI.create("http://127.0.0.1:" + node.address().getPort()), "any", "any", "");
      assertThat(anyone.as("", "").iam("GetCallerIdentity").get("Arn")).isEqualTo(IAM + "root");
      AccessClient user = anyone.newUser("tried", allow("dynamodb:ListTables", "*"));
      anyone.createTable("things", "").ok();
      assertThat(List.of(user.call("ListTables", "{}").code(), user.read("things")))
          .containsExactly("OK", "AccessDeniedException");
      anyone.iam("DeleteAccessKey", "UserName", "tried", "AccessKeyId", user.id()).ok();
      assertThat(user.read("things")).isEqualTo("UnrecognizedClientException");
    }
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void aConsoleSessionHasItsKeysPermissionsUntilItIsSignedOut() throws Exception {
    try (KeyedNode node = new KeyedNode(directory)) {
      AccessClient user = node.root().newUser("viewer", allow("dynamodb:ListTables", "*"));
      String cookie = signIn(user);
      assertThat(console(user, cookie, "ListTables")).contains("TableNames");
      assertThat(console(user, cookie, "DescribeLimits")).contains("AccessDeniedException");

      user.http("DELETE", "/console/session", "", "Cookie", cookie);
      String next = signIn(user);
      node.restart();
      assertThat(console(node.root(), cookie, "ListTables")).contains("MissingAuthenticationToken");
      assertThat(console(node.root(), next, "ListTables")).contains("TableNames");
    }
  }

  private static String signIn(AccessClient user) {
    HttpResponse<String> response =
        user.http(
            "POST",
            "/console/session",
            "{\"id\":\"%s\",\"secret\":\"%s\"}".formatted(user.id(), user.secret()));
    return response.headers().firstValue("Set-Cookie").orElseThrow().split(";", -1)[0];
  }

  private static String console(AccessClient at, String cookie, String operation) {
    return at.http(
            "POST",
            "/console/api",
            "{}",
            "Cookie",
            cookie,
            "X-Amz-Target",
            "DynamoDB_20120810." + operation)
        .body();
  }

  @Test
  void privateMonitoringNeedsAKeyWithThePermission() throws Exception {
    try (KeyedNode node = new KeyedNode(directory, "private-monitoring=true")) {
      AccessClient monitor = node.addKey("--policy", "monitoring");
      AccessClient application = node.addKey("--policy", "read-write");
      for (String page : List.of("/status", "/metrics")) {
        assertThat(monitor.http("GET", page, "").statusCode()).isEqualTo(401);
        assertThat(List.of(monitor, application, monitor.as(monitor.id(), application.secret())))
            .map(reader ->
                reader
                    .http(
                        "GET",
                        page,
                        "",
                        "Authorization",
                        "Basic "
                            + Base64.getEncoder()
                                .encodeToString(
                                    (reader.id() + ":" + reader.secret()).getBytes(UTF_8)))
                    .statusCode())
            .containsExactly(200, 403, 401);
      }
      assertThat(monitor.http("GET", "/health", "").body()).isEqualTo("{\"status\":\"ready\"}\n");
      assertThat(node.run(monitor, "status", "--json").text()).contains("\"nodes\"");
      assertThat(node.run(application, "status").text())
          .contains("not authorized to perform: evenkeel:GetStatus");
    }
  }

  @Test
  void theAuditLogHasChangesAndDenialsButNoItemsOrSecrets() throws Exception {
    try (KeyedNode node = new KeyedNode(directory)) {
      AccessClient root = node.root();
      root.createTable("things", "").ok();
      root.createTable("things", "");
      root.call("PutItem", "{'TableName':'things','Item':{'p':{'S':'private'}}}").ok();
      root.call("DescribeTable", "{'TableName':'things'}").ok();
      root.call(
              "EvenkeelAdmin_1.SplitPartition",
              "{'TableName':'things','Key':{'p':{'S':'private'}}}")
          .ok();
      String at = HexFormat.of().formatHex("private".getBytes(UTF_8));
      root.call("EvenkeelAdmin_1.SplitPartition", "{'TableName':'none','At':'" + at + "'}");
      AccessClient user = root.newUser("nobody");
      assertThat(node.auditLog())
          .filteredOn(line -> !line.contains("ReloadKeys"))
          .map(line ->
              line.replaceAll(".*\"action\":\"([^\"]*)\",\"result\":\"([^\"]*)\".*", "$1 $2"))
          .containsExactly(
              "dynamodb:CreateTable Success",
              "dynamodb:CreateTable ResourceInUseException",
              "evenkeel:SplitPartition Success",
              "evenkeel:SplitPartition ResourceNotFoundException",
              "iam:CreateUser Success",
              "iam:CreateAccessKey Success");
      assertThat(node.auditLog().getFirst())
          .contains(
              "\"principal\":\""
                  + IAM
                  + "root\",\"accessKeyId\":\""
                  + root.id()
                  + "\",\"sourceIp\":\"127.0.0.1\"",
              "\"TableName\":\"things\"");

      for (int i = 0; i < 30; i++) {
        user.call("GetItem", "{'TableName':'things','Key':{'p':{'S':'private'}}}");
      }
      root.as(root.id(), user.secret()).read("things");
      root.http("POST", "/console/session", "{\"id\":\"none\",\"secret\":\"private\"}");
      root.iam(
              "CreatePolicy",
              "PolicyName",
              "padded",
              "PolicyDocument",
              " ".repeat(100_000) + policy(allow("iam:TagRole", "*")))
          .ok();
      String added = node.addKey("--policy", "read-only").id() + " (read-only)";
      for (String part :
          List.of(
              "InvalidSignatureException", "suppressed", "evenkeel:SignIn", "iam:TagRole", added)) {
        Await.until(part + " is logged", () -> node.auditLog().toString().contains(part));
      }
      assertThat(node.auditLog())
          .anyMatch(line -> line.contains("\"resource\":\"" + TABLE + "things\""))
          .noneMatch(
              line -> line.contains("private") || line.contains(at) || line.contains(user.secret()))
          .hasSizeLessThan(30);
    }
  }

  @Test
  void aStoredReceiverShowsItsSecretsNowhere() throws Exception {
    try (KeyedNode node =
            new KeyedNode(
                directory.resolve("data"), "zones=1", "slow-request=0ms", "test-controls=true");
        CapturedWarnings warnings = CapturedWarnings.ofPackage(Database.class)) {
      String host = "127.0.0.1:" + ReservedPort.next();
      StringBuilder shown = new StringBuilder();
      Path bundle = directory.resolve("bundle.zip");
      for (String command :
          List.of(
              "config set alarm-webhook http://user:s3cr3t@" + host + "/s3cr3t?s3cr3t",
              "config set alertmanager http://s3cr3t@" + host + "/s3cr3t",
              "config list --json",
              "alarms test",
              "alarms --json",
              "status --json",
              "slow --json",
              "requests",
              "support-bundle --output=" + bundle,
              "config reset alertmanager")) {
        shown.append(node.run(node.root(), command.split(" ")).text());
      }
      try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(bundle))) {
        while (zip.getNextEntry() != null) {
          shown.append(new String(zip.readAllBytes(), StandardCharsets.UTF_8));
        }
      }
      shown.append(node.auditLog()).append(warnings.messages());

      assertThat(shown.toString().lines()).anyMatch(line -> line.contains("cannot reach " + host));
      assertThat(shown.toString().lines()).noneMatch(line -> line.contains("s3cr3t"));
    }
  }
}
