package dev.evenkeel.node;

import static dev.evenkeel.node.AccessClient.TABLE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.frontend.policy.Actions;
import dev.evenkeel.frontend.policy.BuiltInPolicy;
import dev.evenkeel.kit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Calls every registered operation with a key that has no permissions, and with each built-in
/// policy.
@Tag("extended")
class EveryOperationDeniedTest {
  private static KeyedNode node;
  private static AccessClient root;
  private static Set<String> targets;
  private static List<String> identityActions;

  @BeforeAll
  static void start(@TempDir Path directory, @TempDir Path bucket) throws Exception {
    Files.writeString(
        bucket.resolve("items.json"),
        "{'Item':{'p':{'S':'a'},'n':{'N':'alice-smith'}}}".replace('\'', '"'));
    node = new KeyedNode(directory, "buckets=bucket=file:" + bucket);
    root = node.root();
    SampleRequests all = SampleRequests.ofServer();
    targets = all.targets();
    identityActions = all.identityActions();
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void deniesEveryOperationThatNeedsAPermission() throws Exception {
    AccessClient nobody = root.newUser("nobody");
    Map<String, String> outcomes = new TreeMap<>();
    for (boolean hasTable : List.of(false, true)) {
      if (hasTable) {
        root.createTable("things", "").ok();
      }
      for (String target : targets) {
        AccessClient.Result result =
            nobody.call(target, "{" + SampleRequests.members(target) + "}");
        outcomes.put(
            target + " " + hasTable,
            result.code().equals("AccessDeniedException") ? "denied" : result.code());
      }
    }
    assertThat(targets)
        .as("operations that actions.txt does not list")
        .map(target ->
            target
                .replaceFirst("^Dynamo.*\\.", "dynamodb:")
                .replaceFirst("^Evenkeel.*\\.", "evenkeel:"))
        .filteredOn(Actions::isUnknown)
        .hasSize(5)
        .allMatch(action -> action.matches(".*(Transact|Execute).*"));
    for (String action : identityActions) {
      String code =
          nobody.iam(action.substring(action.indexOf(':') + 1), SampleRequests.parameters()).code();
      outcomes.put(action, code.equals("AccessDenied") ? "denied" : code);
    }
    assertThat(outcomes).hasSizeGreaterThan(250);
    outcomes.values().removeIf("denied"::equals);
    assertThat(outcomes)
        .isEqualTo(
            Map.of(
                "TrentService.DescribeKey false",
                "OK",
                "TrentService.DescribeKey true",
                "OK",
                "sts:GetCallerIdentity",
                "OK",
                "sts:AssumeRoleWithWebIdentity",
                "ValidationError"));
  }

  private static AccessClient withPolicy(String user, String policy) {
    AccessClient client = root.newUser(user);
    root.iam("AttachUserPolicy", "UserName", user, "PolicyArn", BuiltInPolicy.ARN_PREFIX + policy)
        .ok();
    return client;
  }

  /// Returns the response of each operation that is not denied, by name.
  private static Map<String, String> allowed(AccessClient caller, String table) {
    Map<String, String> responses = new TreeMap<>();
    for (String target : targets) {
      String body =
          SampleRequests.members(target)
              .replace("FROM things", "FROM \\'things\\'")
              .replace("things", table)
              .replace("'Node':1", "'Node':9");
      AccessClient.Result result = caller.call(target, "{" + body + "}");
      if (!result.code().equals("AccessDeniedException")) {
        responses.put(
            target
                .replaceFirst("^AnyScale.*\\.", "scaling:")
                .replaceFirst("^AWSLambda.*\\.", "lambda:")
                .replaceFirst(".*\\.", ""),
            result.body());
      }
    }
    return responses;
  }

  /// Returns the operations that `built-in-policies.txt` lists under these descriptions.
  private static Set<String> described(String... descriptions) throws IOException {
    String text =
        Files.readString(Path.of("src/test/resources/dev/evenkeel/node/built-in-policies.txt"));
    return Stream.of(text.split("\n\n", -1))
        .map(section -> section.strip().split(":\n", 2))
        .filter(parts -> List.of(descriptions).contains(parts[0]))
        .flatMap(parts -> Stream.of(parts[1].split("\\s+", -1)))
        .collect(Collectors.toSet());
  }

  @ParameterizedTest
  @CsvSource({
    "read-only, absent, describe tables + read items",
    "read-write, absent, describe tables + read items + write items",
    "monitoring, absent, describe tables + observe",
    "operator, absent, describe tables + observe + operate",
    "operator, evenkeel-gameday-copy, describe tables + observe + operate + use test tables",
    "operator, evenkeel-rollout-copy, describe tables + observe + operate + use test tables",
  })
  void aBuiltInPolicyAllowsExactlyWhatItsDescriptionSays(
      String policy, String table, String description) throws IOException {
    AccessClient caller = withPolicy(policy + table, policy);

    assertThat(allowed(caller, table).keySet())
        .as("the operations in built-in-policies.txt")
        .containsExactlyInAnyOrderElementsOf(described(description.split(" \\+ ", -1)));
    assertThat(identityActions)
        .filteredOn(action ->
            !caller
                .iam(action.substring(action.indexOf(':') + 1), SampleRequests.parameters())
                .code()
                .equals("AccessDenied"))
        .containsOnly("sts:GetCallerIdentity", "sts:AssumeRoleWithWebIdentity");
  }

  @Test
  void theAwsPoliciesAllowOnlyWhatTheirNamesSay() {
    assertThat(allowed(withPolicy("aws-read", "AmazonDynamoDBReadOnlyAccess"), "absent").keySet())
        .allMatch(name -> name.matches(".*(Describe|List|Get|Query|Scan|Execute).*"))
        .noneMatch(name -> targets.contains("EvenkeelAdmin_1." + name));
    assertThat(allowed(withPolicy("aws-full", "AmazonDynamoDBFullAccess"), "aws-full").keySet())
        .contains("CreateTable", "PutItem")
        .noneMatch(name -> targets.contains("EvenkeelAdmin_1." + name));
  }

  @Test
  void noResponseShowsAnItemsKeyToMonitoring() {
    String key = "alice-smith";
    String hex = HexFormat.of().formatHex(key.getBytes(UTF_8));
    root.createTable("patients", "").ok();
    String request =
        "{'TableName':'patients','Item':{'p':{'S':'%s'}},'Key':{'p':{'S':'%<s'}}}".formatted(key);
    root.call("PutItem", request).ok();
    root.call("EvenkeelAdmin_1.SplitPartition", request).ok();

    assertThat(
            withPolicy("on-call", "operator")
                .call("EvenkeelAdmin_1.ListPartitions", request)
                .body())
        .contains(hex);
    assertThat(allowed(withPolicy("dashboard", "monitoring"), "patients").values())
        .noneMatch(body -> body.contains(key) || body.contains(hex));
  }

  @Test
  void aFailedImportShowsNoValueToMonitoring() {
    String arn =
        root.call(
                "ImportTable",
                "{"
                    + SampleRequests.members("DynamoDB_20120810.ImportTable")
                        .replace("things", "imported")
                        .replace("CSV", "DYNAMODB_JSON")
                        .replace("Parameters':{", "Parameters':{'BillingMode':'PAY_PER_REQUEST',")
                    + "}")
            .get("ImportArn");
    String request = "{'ImportArn':'" + arn + "'}";
    Await.until(
        "the import fails",
        () -> root.call("DescribeImport", request).body().contains("FailureCode"));

    assertThat(root.call("DescribeImport", request).body()).contains("alice-smith");
    assertThat(withPolicy("watcher", "monitoring").call("DescribeImport", request).body())
        .contains("ItemValidationError")
        .doesNotContain("alice-smith");
  }

  @Test
  void aKeyForOneTableReportsOnlyForThatTable() {
    root.createTable("own", "").ok();
    root.createTable("foreign", "").ok();
    AccessClient shop = root.newUser("reporter");
    root.iam(
            "PutUserPolicy",
            "UserName",
            "reporter",
            "PolicyName",
            "own",
            "PolicyDocument",
            BuiltInPolicy.READ_WRITE.document(List.of("own")))
        .ok();

    assertThat(
            List.of(
                report(shop, ",'Canary':'zone-a'", "'Kind':'call'"),
                report(shop, "", "'Kind':'probe'"),
                report(shop, "", "'Kind':'attempt','Leader':1")))
        .containsOnly("AccessDeniedException");
    assertThat(
            List.of(
                report(withPolicy("canary", "monitoring"), ",'Canary':'zone-a'", "'Kind':'probe'"),
                report(
                    shop,
                    "",
                    "'Kind':'attempt','Table':'own','Endpoint':'http://127.0.0.1:1/blamed'"),
                report(shop, "", "'Kind':'call','Table':'foreign'"),
                report(shop, "", "'Kind':'call','Table':'own'")))
        .containsOnly("OK");

    String availability = "EvenkeelAdmin_1.DescribeAvailability";
    Await.until(
        "the report counts",
        () -> root.call(availability, "{'TableName':'own'}").ok().body().contains("7654321"));
    assertThat(
            List.of(
                root.call(availability, "{'TableName':'foreign'}"),
                root.call(availability, "{}"),
                root.call("EvenkeelAdmin_1.DescribeCanaries", "{}")))
        .allSatisfy(
            each -> assertThat(each.ok().body()).doesNotContain("7654321", "Timeout", "blamed"));
  }

  private static String report(AccessClient sender, String more, String observation) {
    return sender
        .call(
            "EvenkeelAdmin_1.ReportObservations",
            "{'Id':'%d'%s,'Observations':[{%s,'Operation':'PutItem','Micros':1,'Count':7654321,'Error':'Timeout'}]}"
                .formatted(observation.hashCode(), more, observation))
        .code();
  }

  @Test
  void builtInPoliciesSeparateDataFromOperations() {
    root.createTable("orders", "").ok();
    root.createTable("orders-2026", "").ok();
    root.createTable("wages", "").ok();
    assertThat(abilities(node.addKey("--policy", "read-write", "--table", "orders*")))
        .containsExactly("read", "write");
    assertThat(abilities(node.addKey("--policy", "read-only", "--table", "orders")))
        .containsExactly("read");
    assertThat(abilities(node.addKey("--policy", "read-only")))
        .containsExactly("read", "read other", "other streams");
    assertThat(abilities(node.addKey("--policy", "monitoring")))
        .containsExactly("other streams", "observe");
    assertThat(abilities(node.addKey("--policy", "operator")))
        .containsExactly("other streams", "observe", "operate");
    assertThat(abilities(node.addKey("--policy", "administrator"))).hasSize(9);
    assertThat(abilities(node.addKey())).hasSize(9);
    assertThat(node.run(root, "keys", "list").text())
        .contains("  read-write  orders*\n")
        .doesNotContain("iam.");
  }

  private static List<String> abilities(AccessClient caller) {
    Map<String, String> outcomes = new LinkedHashMap<>();
    outcomes.put("read", caller.read("orders"));
    outcomes.put(
        "write",
        caller.call("PutItem", "{'TableName':'orders-2026','Item':{'p':{'S':'a'}}}").code());
    outcomes.put("read other", caller.read(TABLE + "wages"));
    outcomes.put("other streams", caller.call("DynamoDBStreams_20120810.ListStreams", "{}").code());
    outcomes.put("observe", caller.call("EvenkeelAdmin_1.ListNodes", "{}").code());
    outcomes.put(
        "operate", caller.call("EvenkeelAdmin_1.DrainNode", "{'Node':9,'DryRun':true}").code());
    outcomes.put("delete table", caller.call("DeleteTable", "{'TableName':'orders-none'}").code());
    outcomes.put("restore", caller.call("EvenkeelAdmin_1.RestoreRegion", "{'DryRun':true}").code());
    outcomes.put("iam", caller.iam("ListUsers").code());
    outcomes.values().removeIf(code -> code.startsWith("AccessDenied"));
    return List.copyOf(outcomes.keySet());
  }

  @Test
  void rejectsRestrictionsThatWouldNotHold() {
    assertThat(node.run(root, "keys", "add", "--policy", "read-only", "--table", "*-prod").text())
        .contains("invalid table '*-prod'");
    assertThat(node.run(root, "keys", "add", "--policy", "operator", "--table", "orders").text())
        .contains("only the policies read-write");
    assertThat(node.run(root, "keys", "add", "--table", "orders").text())
        .contains("--table requires --policy");
    assertThat(node.run(root, "keys", "add", "--policy", "admin").text())
        .contains("unknown policy 'admin'");
  }
}
