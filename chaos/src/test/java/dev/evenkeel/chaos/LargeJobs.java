package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import dev.evenkeel.kit.Json;
import dev.evenkeel.kit.NewTable;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.StringJoiner;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;

/// Runs each kind of job to its end, on a table whose shape makes jobs need much memory.
final class LargeJobs {
  private static final Duration LIMIT = Duration.ofMinutes(10);
  private static final String TABLE = "{'TableName':'source'}";
  private static final int CHANGED_ITEMS = 50;
  private static final int BATCH_ITEMS = 25;

  /// @param valueChars the size of an item's value
  /// @param changes the number of writes after the import
  /// @param changeChars the size of the value that such a write puts
  enum Shape {
    TINY_ITEMS(1, 500_000, 0, 100, 1),
    /// More than the heap.
    HUGE_ITEMS(1, 400, 390_000, 25, 390_000),
    /// The table has 500 KB, and its stream 250 MB.
    LONG_STREAM(1, CHANGED_ITEMS, 10_000, 12_500, 10_000),
    /// Each partition counts as small. The changes fill a journal, which is then compacted.
    SMALL_PARTITIONS(32, 500_000, 0, 10_000, 2_000),
    MANY_PARTITIONS(600, 20_000, 0, 2_000, 2_000);

    final int partitions;
    final int items;
    final int valueChars;
    final int changes;
    final int changeChars;

    Shape(int partitions, int items, int valueChars, int changes, int changeChars) {
      this.partitions = partitions;
      this.items = items;
      this.valueChars = valueChars;
      this.changes = changes;
      this.changeChars = changeChars;
    }
  }

  private final Shape shape;
  private final Path bucket;
  private final List<ServerProcess> servers;
  private final Random random = new Random(1);
  private String arn = "";

  /// @param servers none may exit; the first receives the requests
  LargeJobs(Shape shape, Path bucket, List<ServerProcess> servers) {
    this.shape = shape;
    this.bucket = bucket;
    this.servers = servers;
  }

  /// Returns the arguments of a server that keeps its archive and its bucket in a directory.
  static List<String> arguments(Shape shape, Path bucket) throws IOException {
    return List.of(
        "--memory=400MB",
        "--partitions",
        Integer.toString(shape.partitions),
        "--scrub-interval=24h",
        "--buckets=files=file:" + Files.createDirectories(bucket));
  }

  void importTable() throws Exception {
    try (Writer out = Files.newBufferedWriter(bucket.resolve("items.csv"))) {
      out.write(shape.valueChars == 0 ? "id\n" : "id,v\n");
      for (int i = 0; i < shape.items; i++) {
        out.write(i + (shape.valueChars == 0 ? "" : "," + value(shape.valueChars)) + "\n");
      }
    }
    String request =
        "{'S3BucketSource':{'S3Bucket':'files','S3KeyPrefix':'items'},'InputFormat':'CSV','TableCreationParameters':%s}"
            .formatted(NewTable.of("source", "id:S").json());
    Object started =
        Objects.requireNonNull(Json.at(call("ImportTable", request), "ImportTableDescription"));
    arn = String.valueOf(Json.at(started, "TableArn"));
    await(
        "import",
        "DescribeImport",
        "{'ImportArn':'%s'}".formatted(Json.at(started, "ImportArn")),
        "COMPLETED");
  }

  /// Overwrites items of a table with a stream, and then takes archive snapshots.
  ///
  /// @return a time before the changes
  Instant change() throws Exception {
    call(
        "UpdateContinuousBackups",
        "{'TableName':'source','PointInTimeRecoverySpecification':{'PointInTimeRecoveryEnabled':true}}");
    call(
        "UpdateTable",
        "{'TableName':'source','StreamSpecification':{'StreamEnabled':true,'StreamViewType':'NEW_AND_OLD_IMAGES'}}");
    await("stream", "DescribeTable", TABLE, "TableStatus.:.ACTIVE");
    snapshot();
    Instant before = Instant.now();
    int changed = Math.min(shape.items, shape.partitions * CHANGED_ITEMS);
    for (int done = 0; done < shape.changes; done += BATCH_ITEMS) {
      StringJoiner puts = new StringJoiner(",");
      for (int i = done; i < done + BATCH_ITEMS; i++) {
        puts.add(
            "{'PutRequest':{'Item':{'id':{'S':'%d'},'v':{'S':'%s'},'ttl':{'N':'%d'}}}}"
                .formatted(i % changed, value(shape.changeChars), before.getEpochSecond()));
      }
      await(
          "",
          "BatchWriteItem",
          "{'RequestItems':{'source':[" + puts + "]}}",
          "UnprocessedItems.:\\{}");
    }
    snapshot();
    return before;
  }

  private void snapshot() throws Exception {
    command("archive", "snapshot");
  }

  void restoreToPointInTime() throws Exception {
    call(
        "RestoreTableToPointInTime",
        "{'SourceTableName':'source','TargetTableName':'latest','UseLatestRestorableTime':true}");
    awaitCopy("latest");
  }

  void backUpAndRestore() throws Exception {
    Map<?, ?> backup = call("CreateBackup", "{'TableName':'source','BackupName':'backup'}");
    String named = "'BackupArn':'%s'".formatted(Json.at(backup, "BackupDetails", "BackupArn"));
    await("backup", "DescribeBackup", "{" + named + "}", "AVAILABLE");
    call("RestoreTableFromBackup", "{'TargetTableName':'restored'," + named + "}");
    awaitCopy("restored");
  }

  private void awaitCopy(String table) throws Exception {
    await("restore", "DescribeTable", "{'TableName':'" + table + "'}", "TableStatus.:.ACTIVE");
    assertThat(count(table)).isEqualTo(shape.items);
    call("DeleteTable", "{'TableName':'" + table + "'}");
  }

  private int count(String table) throws Exception {
    int count = 0;
    for (String start = ""; ; ) {
      Map<?, ?> page =
          call("Scan", "{'TableName':'%s','Select':'COUNT'%s}".formatted(table, start));
      count += Integer.parseInt(String.valueOf(page.get("Count")));
      Object last = Json.at(page, "LastEvaluatedKey", "id", "S");
      if (last == null) {
        return count;
      }
      start = ",'ExclusiveStartKey':{'id':{'S':'" + last + "'}}";
    }
  }

  /// Runs a full and an incremental export at the same time.
  void export(Instant from) throws Exception {
    String incremental =
        ",'ExportType':'INCREMENTAL_EXPORT','IncrementalExportSpecification':{'ExportFromTime':%s}"
            .formatted(from.toEpochMilli() + "e-3");
    List<Object> exports = new ArrayList<>();
    for (String more : List.of("", incremental)) {
      String request = "{'TableArn':'%s','S3Bucket':'files'%s}".formatted(arn, more);
      exports.add(
          Json.at(call("ExportTableToPointInTime", request), "ExportDescription", "ExportArn"));
    }
    for (Object export : exports) {
      await("export", "DescribeExport", "{'ExportArn':'" + export + "'}", "COMPLETED");
    }
  }

  void backfillIndex() throws Exception {
    call(
        "UpdateTable",
        """
        {'TableName':'source','AttributeDefinitions':[{'AttributeName':'id','AttributeType':'S'}],
         'GlobalSecondaryIndexUpdates':[{'Create':{'IndexName':'all','Projection':{'ProjectionType':'ALL'},
          'KeySchema':[{'AttributeName':'id','KeyType':'HASH'}]}}]}
        """);
    await("index backfill", "DescribeTable", TABLE, "IndexStatus.:.ACTIVE");
  }

  void verify() throws Exception {
    command("scrub");
    command("archive", "verify");
  }

  /// Enables TTL, which deletes the changed items.
  void expire() throws Exception {
    call(
        "UpdateTimeToLive",
        "{'TableName':'source','TimeToLiveSpecification':{'Enabled':true,'AttributeName':'ttl'}}");
    await("TTL backfill", "DescribeTimeToLive", TABLE, "ENABLED");
    await("expiry", "GetItem", "{'TableName':'source','Key':{'id':{'S':'0'}}}", "^\\{}$");
  }

  void fillReplica(String region) throws Exception {
    call(
        "UpdateTable",
        "{'TableName':'source','ReplicaUpdates':[{'Create':{'RegionName':'" + region + "'}}]}");
    await("global table", "DescribeTable", TABLE, "ReplicaStatus.:.ACTIVE");
  }

  private String value(int chars) {
    byte[] bytes = new byte[chars];
    random.nextBytes(bytes);
    return Base64.getEncoder().encodeToString(bytes).substring(0, chars);
  }

  private void command(String... arguments) throws Exception {
    Executable.Result result =
        Executable.CURRENT.run(
            Map.of("EVENKEEL_ENDPOINT", servers.getFirst().endpoint()), arguments);
    requireRunning(String.join(" ", arguments));
    assertThat(result.status()).as(result.output()).isZero();
  }

  private Map<?, ?> call(String operation, String body) throws Exception {
    Response response = send(operation, body);
    requireRunning(operation);
    assertThat(response.isSuccess()).as("%s: %s", operation, response).isTrue();
    return response.json();
  }

  private void await(String job, String operation, String body, String expected) throws Exception {
    await(job, () -> Pattern.compile(expected).matcher(send(operation, body).body()).find());
  }

  /// @param job empty if the wait is not worth a line of output
  void await(String job, Callable<Boolean> isDone) throws Exception {
    long start = System.nanoTime();
    Await.until(
        LIMIT,
        job,
        () -> {
          requireRunning(job);
          return isDone.call();
        });
    if (!job.isEmpty()) {
      System.out.printf(
          "chaos: %s, %s: %d ms%n", shape, job, (System.nanoTime() - start) / 1_000_000);
    }
  }

  private Response send(String operation, String body) throws InterruptedException {
    try (Connection connection = servers.getFirst().connect()) {
      return connection.call(operation, body.replace('\'', '"'));
    } catch (IOException e) {
      // A process closes its sockets just before it exits.
      var _ = servers.getFirst().exitsWithin(Duration.ofSeconds(1));
      return new Response(0, e.toString());
    }
  }

  private void requireRunning(String job) throws IOException {
    for (ServerProcess server : servers) {
      if (!server.isAlive()) {
        throw new AssertionError("a server has exited during " + job + ": " + server.errors());
      }
    }
  }
}
