package dev.evenkeel.simulation.control;

import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.SimulatedKinesis;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.invariant.TableHistory.Step;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Generates random requests for one contested table name, and reads the table back as a model
/// state.
final class TableRequests {
  private static final String PROTECTED = "protected";
  private static final String TTL = "ttl";
  private static final String RECOVERY = "recovery";
  private static final String POLICY = "policy";
  private static final String ITEM = "item";
  private static final String ON = "on";
  private static final String DATA_STREAM = "'StreamArn':'" + SimulatedKinesis.ARN + "'";
  private static final String KEY = "{'p':{'S':'key'}}";

  private final String name;
  private final String arn;
  private final RandomGenerator random;

  /// Makes each creation, policy and item distinct.
  private int counter;

  /// The latest backup of a table with this name.
  private String backup;

  /// A request and its effect on the model.
  ///
  /// @param effect the state change on success, or null if the model does not cover the request
  record Request(String operation, String body, @Nullable Step effect) {}

  TableRequests(String name, RandomGenerator random) {
    this.name = name;
    this.arn = Calls.arn(name);
    this.random = random;
    this.backup = arn + "/backup/01700000000000-00000000";
  }

  String name() {
    return name;
  }

  Request next() {
    String unique = Integer.toString(++counter);
    boolean on = random.nextBoolean();
    String tag = random.nextBoolean() ? "x" : "y";
    return switch (random.nextInt(20)) {
      case 0, 1, 2, 3 -> create(unique);
      case 4, 5, 6 ->
          new Request(
              "DeleteTable",
              Calls.named(name),
              table -> table.isEmpty() || table.containsKey(PROTECTED) ? null : Map.of());
      // Use few distinct values, so that a stale view often already shows the requested one.
      case 7, 8 ->
          new Request(
              "TagResource",
              "{'ResourceArn':'%s','Tags':[{'Key':'%s','Value':'%s'}]}".formatted(arn, tag, on),
              set(tag, Boolean.toString(on)));
      case 9 ->
          new Request(
              "UntagResource",
              "{'ResourceArn':'%s','TagKeys':['%s']}".formatted(arn, tag),
              set(tag, null));
      case 10 ->
          toggle(
              "UpdateTable",
              "'DeletionProtectionEnabled':%s",
              PROTECTED,
              on && random.nextBoolean());
      case 11 ->
          toggle(
              "UpdateTimeToLive",
              "'TimeToLiveSpecification':{'AttributeName':'t','Enabled':%s}",
              TTL,
              on);
      case 12 ->
          toggle(
              "UpdateContinuousBackups",
              "'PointInTimeRecoverySpecification':{'PointInTimeRecoveryEnabled':%s}",
              RECOVERY,
              on);
      case 13 -> policy(on ? unique : null);
      case 14, 15 -> put(unique);
      default -> unmodelled();
    };
  }

  private Request create(String unique) {
    String more =
        ",'Tags':[{'Key':'creation','Value':'%s'}]".formatted(unique)
            + (random.nextInt(5) == 0 ? Witness.STREAM : "");
    return new Request(
        "CreateTable",
        Calls.creation(name, more),
        table -> table.isEmpty() ? Map.of("creation", unique) : null);
  }

  private Request toggle(String operation, String member, String setting, boolean on) {
    return new Request(operation, body(member.formatted(on)), set(setting, on ? ON : null));
  }

  private Request policy(@Nullable String id) {
    if (id == null) {
      return new Request(
          "DeleteResourcePolicy", "{'ResourceArn':'%s'}".formatted(arn), set(POLICY, null));
    }
    String document =
        ("{'Version':'2012-10-17','Statement':[{'Sid':'s%s','Effect':'Allow',"
                + "'Principal':{'AWS':'arn:aws:iam::000000000000:root'},"
                + "'Action':'dynamodb:GetItem','Resource':'%s'}]}")
            .formatted(id, arn);
    return new Request(
        "PutResourcePolicy",
        "{'ResourceArn':'%s','Policy':'%s'}".formatted(arn, document.replace("'", "\\'")),
        set(POLICY, id));
  }

  /// Returns a PutItem request. A table that is being deleted may still accept it, but not once the
  /// name has been reused.
  private Request put(String value) {
    return new Request(
        "PutItem",
        body("'Item':{'p':{'S':'key'},'v':{'S':'%s'}}".formatted(value)),
        table -> table.isEmpty() ? table : set(ITEM, value).apply(table));
  }

  private static Step set(String setting, @Nullable String value) {
    return table -> {
      if (table.isEmpty()) {
        return null;
      }
      Map<String, String> next = new HashMap<>(table);
      next.compute(setting, (_, _) -> value);
      return next;
    };
  }

  /// Returns the condition that a rejection implies about the table, or null if it implies nothing.
  static @Nullable Step rejection(String operation, ClientResponse response) {
    String message = response.body();
    if (response.error().matches("(Resource|Table)NotFoundException")) {
      // A table that is still being created also rejects PutItem as not found.
      return operation.equals("PutItem") ? null : requires(Map::isEmpty);
    }
    if (message.contains("protected against deletion")) {
      return requires(table -> table.containsKey(PROTECTED));
    }
    if (message.contains("TimeToLive is already")) {
      return requires(table -> table.containsKey(TTL) == message.contains("enabled"));
    }
    return null;
  }

  private static Step requires(Predicate<Map<String, String>> condition) {
    return table -> condition.test(table) ? table : null;
  }

  /// Returns a request outside the model. It must not change the modeled settings, time out or
  /// leave a job stuck.
  private Request unmodelled() {
    String table = Calls.named(name);
    String resource = "{'ResourceArn':'%s'}".formatted(arn);
    String ofBackup = "{'BackupArn':'%s'}".formatted(backup);
    String copy = name + "-copy";
    List<List<String>> all =
        List.of(
            List.of("CreateBackup", body("'BackupName':'reused'")),
            List.of("CreateBackup", body("'BackupName':'reused'")),
            List.of("DeleteBackup", ofBackup),
            List.of("DescribeBackup", ofBackup),
            List.of("ListBackups", table),
            List.of(
                "RestoreTableFromBackup",
                "{'BackupArn':'%s','TargetTableName':'%s'}".formatted(backup, copy)),
            List.of(
                "RestoreTableToPointInTime",
                "{'SourceTableName':'%s','TargetTableName':'%s','UseLatestRestorableTime':true}"
                    .formatted(name, copy)),
            List.of("DeleteTable", Calls.named(copy)),
            List.of("UpdateTable", "{'TableName':'%s'%s}".formatted(name, Witness.STREAM)),
            List.of("UpdateTable", body("'StreamSpecification':{'StreamEnabled':false}")),
            List.of(
                "UpdateTable",
                body(
                    "'AttributeDefinitions':[{'AttributeName':'v','AttributeType':'S'}],"
                        + "'GlobalSecondaryIndexUpdates':[{'Create':{'IndexName':'by-v',"
                        + "'KeySchema':[{'AttributeName':'v','KeyType':'HASH'}],"
                        + "'Projection':{'ProjectionType':'ALL'}}}]")),
            List.of(
                "UpdateTable",
                body("'GlobalSecondaryIndexUpdates':[{'Delete':{'IndexName':'by-v'}}]")),
            List.of("SplitPartition", body("'Key':" + KEY)),
            List.of("UpdateContributorInsights", body("'ContributorInsightsAction':'ENABLE'")),
            List.of("DescribeContributorInsights", table),
            List.of("ListContributorInsights", "{}"),
            List.of("DescribeKinesisStreamingDestination", table),
            List.of("EnableKinesisStreamingDestination", body(DATA_STREAM)),
            List.of(
                "UpdateKinesisStreamingDestination",
                body(
                    DATA_STREAM
                        + ",'UpdateKinesisStreamingConfiguration':{'ApproximateCreationDateTimePrecision':'MICROSECOND'}")),
            List.of("DisableKinesisStreamingDestination", body(DATA_STREAM)),
            List.of("DescribeTableReplicaAutoScaling", table),
            List.of("ListPartitions", table),
            List.of("ListHotKeys", table),
            List.of("ListTagsOfResource", resource),
            List.of("ListStreams", table),
            stateless());
    List<String> drawn = all.get(random.nextInt(all.size()));
    return new Request(drawn.get(0), drawn.get(1), null);
  }

  /// Returns an operation whose response does not depend on the contested tables.
  private List<String> stateless() {
    List<List<String>> all =
        List.of(
            List.of("ListTables", "{}"),
            List.of("DescribeLimits", "{}"),
            List.of("DescribeEndpoints", "{}"),
            List.of("ListExports", "{}"),
            List.of("ListImports", "{}"),
            List.of("ListGlobalTables", "{}"),
            List.of("DescribeExport", "{'ExportArn':'%s/export/1'}".formatted(arn)),
            List.of("DescribeImport", "{'ImportArn':'%s/import/1'}".formatted(arn)),
            List.of("DescribeGlobalTable", "{'GlobalTableName':'%s'}".formatted(name)),
            List.of("DescribeGlobalTableSettings", "{'GlobalTableName':'%s'}".formatted(name)));
    return all.get(random.nextInt(all.size()));
  }

  void received(Request request, ClientResponse response) {
    if (request.operation.equals("CreateBackup") && response.isOk()) {
      backup = Calls.member(response, "BackupArn");
    }
  }

  private String body(String members) {
    return "{'TableName':'%s',%s}".formatted(name, members);
  }

  /// Reads the table through one process.
  Map<String, String> observe(Calls calls, ZonedNode process) {
    BiFunction<String, String, ClientResponse> read =
        (operation, body) ->
            calls.until(
                () -> process,
                operation,
                body,
                response -> response.isOk() || response.error().endsWith("NotFoundException"));
    ClientResponse description = read.apply("DescribeTable", Calls.named(name));
    Map<String, String> table = new HashMap<>();
    if (!description.isOk()) {
      return table;
    }
    String resource = "{'ResourceArn':'%s'}".formatted(arn);
    ClientResponse tags = read.apply("ListTagsOfResource", resource);
    List<String> keys = Calls.members(tags, "Key");
    for (int i = 0; i < keys.size(); i++) {
      table.put(keys.get(i), Calls.members(tags, "Value").get(i));
    }
    if (description.body().contains("\"DeletionProtectionEnabled\":true")) {
      table.put(PROTECTED, ON);
    }
    if (read.apply("DescribeTimeToLive", Calls.named(name)).body().contains("\"ENABL")) {
      table.put(TTL, ON);
    }
    ClientResponse backups = read.apply("DescribeContinuousBackups", Calls.named(name));
    if (Calls.member(backups, "PointInTimeRecoveryStatus").equals("ENABLED")) {
      table.put(RECOVERY, ON);
    }
    Matcher policy =
        Pattern.compile("\"s(\\d+)").matcher(read.apply("GetResourcePolicy", resource).body());
    if (policy.find()) {
      table.put(POLICY, policy.group(1));
    }
    read.apply("GetItem", body("'ConsistentRead':true,'Key':" + KEY))
        .strings("v")
        .forEach(value -> table.put(ITEM, value));
    return table;
  }
}
