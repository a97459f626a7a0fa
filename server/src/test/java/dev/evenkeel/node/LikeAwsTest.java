package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import dev.evenkeel.kit.NewTable;
// correctly.
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Makes the mistakes that pass on a quick server and fail on AWS, and then does the same
@Tag("extended")
class LikeAwsTest {
  private static final String IN_USE = "ResourceInUseException";
  private static final String INVALID = "ValidationException";
  private static final String LIMIT = "LimitExceededException";
  private static final String STREAMS = "DynamoDBStreams_20120810.";
  private static final int SEEDS = 3_000;

  @TempDir private static Path data;
  @TempDir private static Path init;
  private static KeyedNode node;
  private static AccessClient client;

  /// Most tests have an initial table of their own, which saves the time of its creation.
  @BeforeAll
  static void start() throws Exception {
    for (String name :
        "indexes vectors expiring classes insights backed source guarded".split(" ", -1)) {
      define(name, NewTable.of(name, "p:S"));
    }
    define("lagging", NewTable.of("lagging", "p:S").global("values", "v:S", "ALL"));
    define("streamed", NewTable.of("streamed", "p:S").provisioned(100, 100).stream("KEYS_ONLY"));
    define("rolling", NewTable.of("rolling", "p:S").stream("KEYS_ONLY"));
    define("units", NewTable.of("units", "p:S").provisioned(1, 1));
    define("modes", NewTable.of("modes", "p:S").provisioned(1, 1));
    define(
        "seeded",
        NewTable.of("seeded", "p:S")
            .provisioned(10_000, 1)
            .global("values", "v:S", "KEYS_ONLY", NewTable.throughput(10_000, 1)));
    Files.writeString(
        init.resolve("seeded.csv"),
        IntStream.range(0, SEEDS)
            .mapToObj(i -> "k" + i + ",v\n")
            .collect(Collectors.joining("", "p,v\n", "")));
    node =
        new KeyedNode(
            data,
            "in-memory=true",
            "like-aws=true",
            "regions=local,other",
            "buckets=exports=file:" + init.resolve("exports"),
            "init=" + init);
    client = node.root();
  }

  private static void define(String name, NewTable table) throws IOException {
    Files.writeString(init.resolve(name + ".json"), table.json());
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static AccessClient.Result call(String operation, String table, String members) {
    return client.call(
        operation, "{'TableName':'" + table + "'" + (members.isEmpty() ? "" : ",") + members + "}");
  }

  private static void assertFails(AccessClient.Result result, String code, String text) {
    assertThat(result.code()).as(result.body()).isEqualTo(code);
    assertThat(result.body()).contains(text);
  }

  private static void awaitText(String text, String operation, String table) {
    Await.text(text.replace('\'', '"'), () -> call(operation, table, "").body());
  }

  private static AccessClient.Result put(String table, String key, String value) {
    return call("PutItem", table, "'Item':{'p':{'S':'%s'},'v':{'S':'%s'}}".formatted(key, value));
  }

  private static AccessClient.Result backUp(String table) {
    return call("CreateBackup", table, "'BackupName':'copy'");
  }

  @Test
  void scriptThatSkipsItsWaitersFails() {
    client.createTable("fresh", "").ok();
    assertThat(call("DescribeTable", "fresh", "").get("TableStatus")).isEqualTo("CREATING");
    assertThat(put("fresh", "a", "v").code()).isEqualTo("ResourceNotFoundException");
    assertFails(client.createTable("fresh", ""), IN_USE, "Table is being created: fresh");
    assertFails(call("DeleteTable", "fresh", ""), IN_USE, "Table is being created: fresh");
    assertThat(backUp("fresh").code()).isEqualTo("TableNotFoundException");

    client.awaitActive("fresh");
    put("fresh", "a", "v").ok();
    assertThat(call("DescribeContinuousBackups", "fresh", "").get("ContinuousBackupsStatus"))
        .isEqualTo("DISABLED");
    assertThat(backUp("fresh").code()).isEqualTo("ContinuousBackupsUnavailableException");
    awaitText("'ContinuousBackupsStatus':'ENABLED'", "DescribeContinuousBackups", "fresh");
    backUp("fresh").ok();

    call("DeleteTable", "fresh", "").ok();
    assertThat(call("DescribeTable", "fresh", "").get("TableStatus")).isEqualTo("DELETING");
    assertThat(client.createTable("fresh", "").code()).isEqualTo(IN_USE);
    assertFails(call("DeleteTable", "fresh", ""), IN_USE, "Table is being deleted: fresh");
    awaitText("ResourceNotFoundException", "DescribeTable", "fresh");
  }

  private static AccessClient.Result addIndex(String name) {
    return call(
        "UpdateTable",
        "indexes",
        """
        'AttributeDefinitions':[{'AttributeName':'v','AttributeType':'S'}],
        'GlobalSecondaryIndexUpdates':[{'Create':{'IndexName':'%s',
          'KeySchema':[{'AttributeName':'v','KeyType':'HASH'}],'Projection':{'ProjectionType':'ALL'}}}]\
        """
            .formatted(name));
  }

  @Test
  void twoPolicyChangesInARowFail() {
    String arn = "arn:aws:dynamodb:local:000000000000:table/guarded";
    String policy =
        "{'Version':'2012-10-17','Statement':[{'Effect':'Allow','Principal':{'AWS':'arn:aws:iam::000000000000:root'},'Action':'dynamodb:GetItem','Resource':'"
            + arn
            + "'}]}";
    client
        .call(
            "PutResourcePolicy",
            "{'ResourceArn':'%s','Policy':'%s'}".formatted(arn, policy.replace("'", "\\'")))
        .ok();
    assertFails(
        client.call("DeleteResourcePolicy", "{'ResourceArn':'" + arn + "'}"),
        IN_USE,
        "pending previous resource-based policy update");
  }

  @Test
  void twoIndexesInARowFail() {
    addIndex("one").ok();
    assertFails(addIndex("one"), IN_USE, "Index is being created");
    assertFails(
        call("Scan", "indexes", "'IndexName':'one'"), INVALID, "does not have the specified index");
    assertFails(addIndex("two"), LIMIT, "Only 1 online index");
    assertFails(call("DeleteTable", "indexes", ""), IN_USE, "while indexes are being created");

    // A waiter for the table ends before the index is ready.
    client.awaitActive("indexes");
    assertThat(call("DescribeTable", "indexes", "").body()).contains("\"Backfilling\":true");
    assertFails(addIndex("two"), LIMIT, "Only 1 online index");
    assertFails(call("Scan", "indexes", "'IndexName':'one'"), INVALID, "backfilling");

    awaitText("'IndexStatus':'ACTIVE'", "DescribeTable", "indexes");
    addIndex("two").ok();
    assertThat(
            call(
                    "UpdateTable",
                    "indexes",
                    "'GlobalSecondaryIndexUpdates':[{'Delete':{'IndexName':'two'}}]")
                .all("IndexStatus"))
        .containsExactly("ACTIVE", "DELETING");
    client.awaitActive("indexes");
    assertThat(call("DescribeTable", "indexes", "").all("IndexName")).containsExactly("one");
  }

  @Test
  void vectorIndexIsAllocatedBeforeItsBackfill() {
    call(
            "UpdateTable",
            "vectors",
            """
            'VectorIndexUpdates':[{'Create':{'IndexName':'near','VectorAttribute':{'AttributeName':'e'},
              'Dimensions':1,'DistanceFunction':'EUCLIDEAN','Projection':{'ProjectionType':'ALL'}}}]\
            """)
        .ok();
    String deletion = "'VectorIndexUpdates':[{'Delete':{'IndexName':'near'}}]";
    assertFails(call("UpdateTable", "vectors", deletion), IN_USE, "resource allocation phase");
    assertFails(
        call("SearchVectors", "vectors", "'IndexName':'near','TopK':1,'SearchVector':[{'N':'1'}]"),
        INVALID,
        "does not have the specified index");
    awaitText("'Backfilling':true", "DescribeTable", "vectors");
    call("UpdateTable", "vectors", deletion).ok();
  }

  @Test
  void indexMissesAWriteAtFirst() {
    for (String key : List.of("a", "b", "c")) {
      put("lagging", key, "value-" + key).ok();
      assertThat(call("Scan", "lagging", "'IndexName':'values'").body())
          .doesNotContain("value-" + key);
      Await.text("value-" + key, () -> call("Scan", "lagging", "'IndexName':'values'").body());
    }
  }

  private static AccessClient.Result setExpiry(boolean isEnabled) {
    return call(
        "UpdateTimeToLive",
        "expiring",
        "'TimeToLiveSpecification':{'Enabled':" + isEnabled + ",'AttributeName':'e'}");
  }

  @Test
  void timeToLiveChangesOnceAnHourAndDeletesLate() {
    setExpiry(true).ok();
    assertThat(call("DescribeTimeToLive", "expiring", "").get("TimeToLiveStatus"))
        .isEqualTo("ENABLING");
    awaitText("'ENABLED'", "DescribeTimeToLive", "expiring");
    assertFails(setExpiry(false), INVALID, "modified multiple times");

    String item = "'Item':{'p':{'S':'%s'},'e':{'N':'%d'}}";
    long now = Instant.now().getEpochSecond();
    call("PutItem", "expiring", item.formatted("recent", now - 60)).ok();
    call("PutItem", "expiring", item.formatted("overdue", now - 3_600)).ok();
    // A change of a table takes two seconds, in which the sweeper runs several times.
    call("UpdateTable", "expiring", "'TableClass':'STANDARD_INFREQUENT_ACCESS'").ok();
    client.awaitActive("expiring");
    assertThat(call("Scan", "expiring", "").all("S"))
        .containsExactlyInAnyOrder("recent", "overdue");
  }

  @Test
  void shardRollsOverDuringATest() {
    put("rolling", "a", "v").ok();
    String stream =
        "{'StreamArn':'" + call("DescribeTable", "rolling", "").get("LatestStreamArn") + "'}";
    assertThat(client.call(STREAMS + "DescribeStream", stream).all("ParentShardId")).isEmpty();
    Await.text("ParentShardId", () -> client.call(STREAMS + "DescribeStream", stream).body());
  }

  @Test
  void tableClassChangesTwiceAMonth() {
    for (String tableClass : List.of("STANDARD_INFREQUENT_ACCESS", "STANDARD")) {
      call("UpdateTable", "classes", "'TableClass':'" + tableClass + "'").ok();
      assertThat(call("DescribeTable", "classes", "").get("TableStatus")).isEqualTo("UPDATING");
      client.awaitActive("classes");
    }
    assertFails(
        call("UpdateTable", "classes", "'TableClass':'STANDARD_INFREQUENT_ACCESS'"),
        LIMIT,
        "2 times in 30 day(s)");
  }

  @Test
  @Tag("slow")
  @Tag("long")
  void tableSwitchesToOnDemandFourTimesADay() {
    String onDemand = "'BillingMode':'PAY_PER_REQUEST'";
    for (int i = 0; i < 4; i++) {
      for (String change :
          List.of(onDemand, "'BillingMode':'PROVISIONED'," + NewTable.throughput(1, 1))) {
        call("UpdateTable", "modes", change).ok();
        client.awaitActive("modes");
      }
    }
    assertFails(call("UpdateTable", "modes", onDemand), LIMIT, "PayPerRequest");
  }

  @Test
  void throughputIsEnforcedLimitedAndChangedOneStepAtATime() {
    assertThat(Stream.generate(() -> put("units", "a", "x".repeat(100_000)).code()).limit(10))
        .contains("ProvisionedThroughputExceededException");
    assertFails(
        call("UpdateTable", "units", NewTable.throughput(1, 40_001)),
        LIMIT,
        "WriteCapacityUnits, 40001, is above");
    assertFails(
        client.call(
            "CreateTable",
            NewTable.of("large", "p:S")
                .provisioned(1, 1)
                .global("values", "v:S", "ALL", NewTable.throughput(40_001, 1))
                .json()),
        LIMIT,
        "ReadCapacityUnits, 40001, is above");
    call("UpdateTable", "units", NewTable.throughput(2, 2)).ok();
    assertFails(
        call("UpdateTable", "units", NewTable.throughput(3, 3)),
        IN_USE,
        "IOPS are currently being updated");
  }

  @Test
  void contributorInsightsCannotBeDisabledWhileEnabling() {
    String disable = "'ContributorInsightsAction':'DISABLE'";
    call("UpdateContributorInsights", "insights", "'ContributorInsightsAction':'ENABLE'").ok();
    assertFails(call("UpdateContributorInsights", "insights", disable), INVALID, "must be ENABLED");
    assertThat(call("ListContributorInsights", "insights", "").body()).contains("ENABLING");
    awaitText("'ENABLED'", "DescribeContributorInsights", "insights");
    call("UpdateContributorInsights", "insights", disable).ok();
    assertThat(call("DescribeContributorInsights", "insights", "").body()).contains("DISABLING");
    awaitText("'DISABLED'", "DescribeContributorInsights", "insights");
  }

  @Test
  void backupsAndRestoresTakeTime() {
    String backup = "'BackupArn':'" + backUp("backed").get("BackupArn") + "'";
    String restore = "{'TargetTableName':'restored'," + backup + "}";
    assertThat(client.call("RestoreTableFromBackup", restore).code())
        .isEqualTo("BackupInUseException");
    assertThat(client.call("DescribeBackup", "{" + backup + "}").get("BackupStatus"))
        .isEqualTo("CREATING");
    assertThat(call("ListBackups", "backed", "").get("BackupStatus")).isEqualTo("CREATING");
    Await.text("AVAILABLE", () -> client.call("DescribeBackup", "{" + backup + "}").body());
    client.call("RestoreTableFromBackup", restore).ok();
    assertThat(call("DescribeTable", "restored", "").body()).contains("RestoreSummary");
    assertFails(
        client.call("DeleteBackup", "{" + backup + "}"), "BackupInUseException", "used to restore");
    client.awaitActive("restored");
    client.call("DeleteBackup", "{" + backup + "}").ok();
  }

  @Test
  void incrementalExportCoversFifteenMinutes() {
    call(
            "UpdateContinuousBackups",
            "backed",
            "'PointInTimeRecoverySpecification':{'PointInTimeRecoveryEnabled':true}")
        .ok();
    String export =
        "{'TableArn':'%sbacked','S3Bucket':'exports','ExportType':'INCREMENTAL_EXPORT','IncrementalExportSpecification':{'ExportFromTime':%d}}"
            .formatted(AccessClient.TABLE, Instant.now().getEpochSecond());
    assertFails(
        client.call("ExportTableToPointInTime", export),
        "InvalidExportTimeException",
        "less than 15 minutes");
  }

  @Test
  void sourceOfANewReplicaCannotBeDeleted() {
    call("UpdateTable", "source", "'ReplicaUpdates':[{'Create':{'RegionName':'other'}}]").ok();
    assertThat(call("DescribeTable", "source", "").get("ReplicaStatus")).isEqualTo("CREATING");
    awaitText("'ReplicaStatus':'ACTIVE'", "DescribeTable", "source");
    assertFails(call("DeleteTable", "source", ""), INVALID, "acted as a source region");

    call("UpdateTable", "source", "'ReplicaUpdates':[{'Delete':{'RegionName':'other'}}]").ok();
    assertThat(call("DescribeTable", "source", "").get("ReplicaStatus")).isEqualTo("DELETING");
    Await.until(
        "the removal", () -> call("DescribeTable", "source", "").all("RegionName").isEmpty());
    call("DeleteTable", "source", "").ok();
  }

  @Test
  void emptyPageIsNotTheEndOfAShard() {
    put("streamed", "a", "1").ok();
    put("streamed", "a", "2").ok();
    String stream =
        "'StreamArn':'" + call("DescribeTable", "streamed", "").get("LatestStreamArn") + "'";
    List<Integer> pages = new ArrayList<>();
    for (String shard :
        client.call(STREAMS + "DescribeStream", "{" + stream + "}").all("ShardId")) {
      List<String> next =
          client
              .call(
                  STREAMS + "GetShardIterator",
                  "{%s,'ShardId':'%s','ShardIteratorType':'TRIM_HORIZON'}".formatted(stream, shard))
              .all("ShardIterator");
      List<Integer> sizes = new ArrayList<>();
      while (sizes.size() < 3 && !next.isEmpty()) {
        AccessClient.Result page =
            client
                .call(
                    STREAMS + "GetRecords", "{'Limit':1,'ShardIterator':'" + next.getFirst() + "'}")
                .ok();
        sizes.add(page.all("eventID").size());
        next = page.all("NextShardIterator");
      }
      if (sizes.contains(1)) {
        pages.addAll(sizes);
      }
    }
    assertThat(pages).containsExactly(1, 0, 1);
  }

  /// At one write unit, the initial items would take most of an hour.
  @Test
  void resetLoadsTheInitialTablesWithoutThrottlingOrLag() {
    assertThat(node.run(client, "reset").status()).isZero();
    assertThat(call("Scan", "seeded", "'IndexName':'values','Select':'COUNT'").body())
        .contains("\"Count\":" + SEEDS);
    put("seeded", "more", "v").ok();
    client.createTable("later", "").ok();
    assertThat(client.read("later")).isEqualTo("ResourceNotFoundException");
  }
}
