package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import dev.evenkeel.kit.Json;
import dev.evenkeel.kit.NewTable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/// A table on which every optional setting differs from its default, so that a lost setting shows.
record ConfiguredTable(String name) {

  private static final Duration LIMIT = Duration.ofSeconds(90);
  private static final String IN_USE = "ResourceInUseException";
  private static final String NOT_FOUND = "ResourceNotFoundException";

  /// Creates the table with all its settings.
  void create(RetryingClient client) throws Exception {
    client.call(
        "CreateTable",
        NewTable.of(name, "owner:S name:S")
            .provisioned(70, 50)
            .global("byValue", "v:S", "ALL", NewTable.throughput(70, 50))
            .stream("KEYS_ONLY")
            .with("'TableClass':'STANDARD_INFREQUENT_ACCESS','DeletionProtectionEnabled':true")
            .with("'Tags':[{'Key':'team','Value':'storage'}]")
            .json(),
        IN_USE);
    awaitActive(client);
    client.call(
        "UpdateContinuousBackups",
        request(
            """
            "PointInTimeRecoverySpecification":
              {"PointInTimeRecoveryEnabled": true, "RecoveryPeriodInDays": 7}
            """));
    client.call(
        "UpdateTimeToLive",
        request("\"TimeToLiveSpecification\": {\"Enabled\": true, \"AttributeName\": \"until\"}"),
        "ValidationException");
    client.call("RegisterScalableTarget", scaling("\"MinCapacity\": 50, \"MaxCapacity\": 90"));
    client.call(
        "PutScalingPolicy",
        scaling(
            """
            "PolicyName": "writes", "PolicyType": "TargetTrackingScaling",
            "TargetTrackingScalingPolicyConfiguration": {"TargetValue": 60,
              "PredefinedMetricSpecification":
                {"PredefinedMetricType": "DynamoDBWriteCapacityUtilization"}}
            """));
    Await.until(
        LIMIT, "TTL of " + name, () -> "ENABLED".equals(Json.at(ttl(client), "TimeToLiveStatus")));
  }

  /// Sets a tag, which rewrites the table's record, and removes it again.
  void retag(RetryingClient client) {
    String resource = "{\"ResourceArn\": \"" + arn(client) + "\", ";
    client.call("TagResource", resource + "\"Tags\": [{\"Key\": \"visit\", \"Value\": \"1\"}]}");
    client.call("UntagResource", resource + "\"TagKeys\": [\"visit\"]}");
  }

  /// Checks that the table has the settings that [#create] gave it.
  void assertSettings(RetryingClient client) throws Exception {
    Object table = describe(client);
    Object recovery = recovery(client);
    Object target = only(client.call("DescribeScalableTargets", targets()), "ScalableTargets");
    Object policy =
        only(
            client.call("DescribeScalingPolicies", scaling("\"MaxResults\": 5")),
            "ScalingPolicies");
    Object index = only(table, "GlobalSecondaryIndexes");
    assertSetting("true", table, "DeletionProtectionEnabled");
    assertSetting("KEYS_ONLY", table, "StreamSpecification", "StreamViewType");
    assertSetting("STANDARD_INFREQUENT_ACCESS", table, "TableClassSummary", "TableClass");
    assertSetting("70", table, "ProvisionedThroughput", "ReadCapacityUnits");
    assertSetting("50", table, "ProvisionedThroughput", "WriteCapacityUnits");
    assertSetting("ACTIVE", index, "IndexStatus");
    assertSetting("50", index, "ProvisionedThroughput", "WriteCapacityUnits");
    assertSetting("ENABLED", recovery, "PointInTimeRecoveryStatus");
    assertSetting("7", recovery, "RecoveryPeriodInDays");
    assertSetting(Map.of("TimeToLiveStatus", "ENABLED", "AttributeName", "until"), ttl(client));
    assertSetting("50", target, "MinCapacity");
    assertSetting("90", target, "MaxCapacity");
    assertSetting("writes", policy, "PolicyName");
    // Tags are eventually consistent, so the one that `retag` removed may still be listed.
    String resource = "{\"ResourceArn\": \"" + arn(client) + "\"}";
    List<?> tags = List.of(Map.of("Key", "team", "Value", "storage"));
    Await.untilEqual(
        LIMIT,
        "the tags of " + name,
        tags,
        () -> Objects.requireNonNull(client.call("ListTagsOfResource", resource).get("Tags")));
  }

  private void assertSetting(Object expected, Object description, String... path) {
    assertThat(Json.at(description, path))
        .as("%s of table %s in %s", List.of(path), name, description)
        .isEqualTo(expected);
  }

  void put(RetryingClient client, String key, String value) {
    client.call("PutItem", request("\"Item\": " + Table.item(key, key, value)));
  }

  /// Returns the values of all items by name. The items must fit in one page.
  Map<String, String> items(RetryingClient client) {
    Map<String, String> items = new TreeMap<>();
    for (Object item :
        (List<?>) at(client.call("Scan", request("\"ConsistentRead\": true")), "Items")) {
      items.put((String) at(item, "name", "S"), (String) at(item, "v", "S"));
    }
    return items;
  }

  /// Creates a backup, waits until it is available and returns its ARN.
  String backUp(RetryingClient client) throws Exception {
    Map<?, ?> created = client.call("CreateBackup", request("\"BackupName\": \"test\""));
    String arn = (String) at(created, "BackupDetails", "BackupArn");
    Await.until(
        LIMIT,
        "a backup of " + name,
        () -> {
          Map<?, ?> backup = client.call("DescribeBackup", "{\"BackupArn\": \"" + arn + "\"}");
          return at(backup, "BackupDescription", "BackupDetails", "BackupStatus")
              .equals("AVAILABLE");
        });
    return arn;
  }

  /// Starts restoring a backup under this table's name.
  void restoreBackup(RetryingClient client, String arn) {
    client.call(
        "RestoreTableFromBackup",
        "{\"TargetTableName\": \"%s\", \"BackupArn\": \"%s\"}".formatted(name, arn),
        "TableAlreadyExistsException",
        "TableInUseException");
  }

  /// Starts restoring the latest restorable state of `source` under this table's name. A new table
  /// cannot be restored until it is in the archive, which takes a while if a node is down.
  void restoreLatest(RetryingClient client, ConfiguredTable source) throws Exception {
    String request =
        """
        {"TargetTableName": "%s", "SourceTableName": "%s", "UseLatestRestorableTime": true}
        """
            .formatted(name, source.name);
    Await.until(
        LIMIT,
        source.name + " is restorable",
        () -> {
          var response =
              client.send(
                  "RestoreTableToPointInTime",
                  request,
                  "TableAlreadyExistsException",
                  "TableInUseException");
          if (!response.isSuccess()
              && !response.isError("PointInTimeRecoveryUnavailableException")) {
            throw new AssertionError("RestoreTableToPointInTime failed: " + response);
          }
          return response.isSuccess();
        });
  }

  void awaitActive(RetryingClient client) throws Exception {
    Await.until(
        LIMIT, name + " is active", () -> at(describe(client), "TableStatus").equals("ACTIVE"));
  }

  /// Deletes the table and waits until its name is free.
  void delete(RetryingClient client) throws Exception {
    if (at(describe(client), "DeletionProtectionEnabled").equals("true")) {
      client.call("UpdateTable", request("\"DeletionProtectionEnabled\": false"));
      awaitActive(client);
    }
    client.call("DeleteTable", request(), IN_USE, NOT_FOUND);
    Await.until(
        LIMIT,
        name + " is deleted",
        () -> client.send("DescribeTable", request()).isError(NOT_FOUND));
  }

  private Object describe(RetryingClient client) {
    return at(client.call("DescribeTable", request()), "Table");
  }

  String arn(RetryingClient client) {
    return (String) at(describe(client), "TableArn");
  }

  private Object ttl(RetryingClient client) {
    return at(client.call("DescribeTimeToLive", request()), "TimeToLiveDescription");
  }

  private Object recovery(RetryingClient client) {
    return at(
        client.call("DescribeContinuousBackups", request()),
        "ContinuousBackupsDescription",
        "PointInTimeRecoveryDescription");
  }

  private String request() {
    return "{\"TableName\": \"" + name + "\"}";
  }

  private String request(String members) {
    return "{\"TableName\": \"" + name + "\", " + members + "}";
  }

  private String targets() {
    return "{\"ServiceNamespace\": \"dynamodb\", \"ResourceIds\": [\"table/" + name + "\"]}";
  }

  private String scaling(String members) {
    return """
    {"ServiceNamespace": "dynamodb", "ResourceId": "table/%s",
     "ScalableDimension": "dynamodb:table:WriteCapacityUnits", %s}
    """
        .formatted(name, members);
  }

  private Object only(Object description, String member) {
    List<?> list = (List<?>) at(description, member);
    assertThat(list).as("%s of table %s", member, name).hasSize(1);
    return list.getFirst();
  }

  private static Object at(Object root, String... path) {
    return Objects.requireNonNull(Json.at(root, path), () -> "no " + List.of(path) + " in " + root);
  }
}
