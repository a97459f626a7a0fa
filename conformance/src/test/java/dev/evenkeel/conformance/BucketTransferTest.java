package dev.evenkeel.conformance;

import static dev.evenkeel.conformance.Values.item;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.luben.zstd.Zstd;
import dev.evenkeel.kit.Await;
import dev.evenkeel.node.AccessClient;
import dev.evenkeel.platform.runtime.BucketServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.BillingMode;
import software.amazon.awssdk.services.dynamodb.model.ExportDescription;
import software.amazon.awssdk.services.dynamodb.model.ExportFormat;
import software.amazon.awssdk.services.dynamodb.model.ExportStatus;
import software.amazon.awssdk.services.dynamodb.model.ExportTableToPointInTimeRequest;
import software.amazon.awssdk.services.dynamodb.model.ImportStatus;
import software.amazon.awssdk.services.dynamodb.model.ImportTableDescription;

/// Tests exports and imports on a server process that has one bucket in S3 and one in a directory.
@Timeout(180)
@Tag("extended")
class BucketTransferTest {
  private static final Path PROGRAM = Path.of("src", "test", "applications", "bin", "evenkeel");
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final int ITEMS = 200;
  private static final String COUNT_AND_SUM = ITEMS + "," + ITEMS * (ITEMS - 1) / 2;

  @TempDir private static Path directory;
  private static BucketServer buckets;
  private static Process server;
  private static URI endpoint;
  private static DynamoDbClient ddb;
  private static String arn;
  private static Path exported;

  @BeforeAll
  static void startAndExport() throws Exception {
    buckets = BucketServer.start(directory);
    buckets.createBucket("remote");
    ProcessBuilder command =
        new ProcessBuilder(
            PROGRAM.toString(),
            "start",
            "--port=0",
            "--zones=1",
            "--partitions=3",
            "--archive-interval=1",
            "--data-dir=" + directory.resolve("data"),
            "--ready-file=" + directory.resolve("ready"),
            "--buckets=remote,missing,local=file:" + directory.resolve("local"),
            "--buckets-endpoint=" + buckets.endpoint());
    command
        .environment()
        .putAll(
            Map.of(
                "AWS_ACCESS_KEY_ID",
                BucketServer.ACCESS_KEY,
                "AWS_SECRET_ACCESS_KEY",
                BucketServer.SECRET,
                "AWS_EC2_METADATA_DISABLED",
                "true"));
    command.environment().remove("AWS_SESSION_TOKEN");
    server =
        command.redirectErrorStream(true).redirectOutput(directory.resolve("log").toFile()).start();
    Await.until("the server is ready", () -> Files.exists(directory.resolve("ready")));
    endpoint = URI.create(Files.readString(directory.resolve("ready")).strip());
    ddb = Clients.sync(endpoint);
    arn = ddb.createTable(TestTable.request("orders").build()).tableDescription().tableArn();
    ddb.waiter().waitUntilTableExists(r -> r.tableName("orders"));
    ddb.updateContinuousBackups(r ->
        r.tableName("orders")
            .pointInTimeRecoverySpecification(
                recovery -> recovery.pointInTimeRecoveryEnabled(true)));
    for (int i = 0; i < ITEMS; i++) {
      Map<String, AttributeValue> item =
          item("p", "order-" + i, "total", i, "note", "x".repeat(i == 0 ? 409_000 : 10));
      ddb.putItem(r -> r.tableName("orders").item(item));
    }
    exported =
        directory
            .resolve("local")
            .resolve(
                export("local", _ -> {}).exportManifest().replace("/manifest-summary.json", ""));
  }

  @AfterAll
  static void stop() throws InterruptedException {
    server.destroy();
    server.waitFor();
    ddb.close();
    buckets.close();
  }

  private static ExportDescription export(
      String bucket, Consumer<ExportTableToPointInTimeRequest.Builder> more) {
    String export =
        ddb.exportTableToPointInTime(r -> more.accept(r.tableArn(arn).s3Bucket(bucket)))
            .exportDescription()
            .exportArn();
    Await.until(
        "the export has ended",
        () ->
            ddb.describeExport(r -> r.exportArn(export)).exportDescription().exportStatus()
                != ExportStatus.IN_PROGRESS);
    return ddb.describeExport(r -> r.exportArn(export)).exportDescription();
  }

  private static ImportTableDescription load(
      String table, String bucket, String prefix, String format, String compression) {
    String started =
        ddb.importTable(r ->
                r.s3BucketSource(source -> source.s3Bucket(bucket).s3KeyPrefix(prefix))
                    .inputFormat(format)
                    .inputCompressionType(compression)
                    .tableCreationParameters(created ->
                        created
                            .tableName(table)
                            .attributeDefinitions(TestTable.STRING_P)
                            .keySchema(TestTable.HASH_P)
                            .billingMode(BillingMode.PAY_PER_REQUEST)))
            .importTableDescription()
            .importArn();
    Await.until(
        "the import has ended",
        () ->
            ddb.describeImport(r -> r.importArn(started)).importTableDescription().importStatus()
                != ImportStatus.IN_PROGRESS);
    return ddb.describeImport(r -> r.importArn(started)).importTableDescription();
  }

  private static String data(ExportDescription export) {
    return export.exportManifest().replace("manifest-summary.json", "data/");
  }

  private static List<Map<String, AttributeValue>> items(String table) {
    return ddb.scanPaginator(r -> r.tableName(table).consistentRead(true)).items().stream()
        .toList();
  }

  @Test
  void bothFormatsRoundTripThroughS3() {
    for (ExportFormat format : ExportFormat.knownValues()) {
      ExportDescription export = export("remote", r -> r.exportFormat(format).s3Prefix("a b/é"));

      assertThat(export.itemCount()).isEqualTo(ITEMS);
      assertThat(
              load(format.name(), "remote", data(export), format.name(), "GZIP")
                  .importedItemCount())
          .isEqualTo(ITEMS);
      assertThat(items(format.name())).isEqualTo(items("orders"));
    }
    assertThat(
            ddb.listImportsPaginator(r -> r.pageSize(1)).stream()
                .flatMap(page -> page.importSummaryList().stream()))
        .hasSizeGreaterThan(1)
        .doesNotHaveDuplicates();
  }

  @Test
  void theManifestsHaveTheChecksumsOfAllFiles() throws Exception {
    List<String> files = Files.readAllLines(exported.resolve("manifest-files.json"));

    assertThat(files).hasSize(3);
    for (String line : files) {
      AccessClient.Result entry = new AccessClient.Result(200, line);
      assertThat(md5(directory.resolve("local").resolve(entry.get("dataFileS3Key"))))
          .isEqualTo(entry.get("md5Checksum"));
    }
    for (String name : List.of("manifest-files", "manifest-summary")) {
      assertThat(exported.resolve(name + ".md5")).hasContent(md5(exported.resolve(name + ".json")));
    }
    assertThat(exported.resolve("manifest-summary.json"))
        .content()
        .contains("\"version\":\"2020-06-30\"", "\"itemCount\":200,");
    assertThat(exported.resolve("_started")).isEmptyFile();
  }

  private static String md5(Path file) throws Exception {
    return Base64.getEncoder()
        .encodeToString(MessageDigest.getInstance("MD5").digest(Files.readAllBytes(file)));
  }

  @Test
  void duckDbReadsAnExport() throws Exception {
    Tool tool = Tool.in(directory);
    tool.require("DuckDB is not installed", TIMEOUT, List.of("duckdb", "--version"));
    String query =
        "SET autoinstall_known_extensions=false; SELECT count(*), sum((Item->'total'->>'N')::BIGINT) FROM read_ndjson('%s/data/*.json.gz', columns={Item:'JSON'})"
            .formatted(exported);

    assertThat(
            tool.run(TIMEOUT, List.of("duckdb", "-csv", "-noheader", "-c", query))
                .orFail()
                .output()
                .strip())
        .isEqualTo(COUNT_AND_SUM);
  }

  /// Spark 4.1 does not run on JDK 25, so `SPARK_JAVA_HOME` must name an earlier one.
  @Test
  @Tag("slow")
  @Tag("long")
  void sparkReadsAnExport() throws Exception {
    Tool tool =
        Tool.in(directory)
            .with("SPARK_LOCAL_IP", "127.0.0.1")
            .with("JAVA_HOME", System.getenv().getOrDefault("SPARK_JAVA_HOME", ""));
    tool.require(
        "pyspark or SPARK_JAVA_HOME is missing",
        TIMEOUT,
        List.of("python3", "-c", "import os, pyspark; os.environ['SPARK_JAVA_HOME']"));
    String script =
        Path.of("src/test/applications/spark/read_export.py").toAbsolutePath().toString();

    assertThat(
            tool.run(TIMEOUT, List.of("python3", script, exported + "/data"))
                .orFail()
                .output()
                .strip())
        .isEqualTo(COUNT_AND_SUM);
  }

  @Test
  void aFilterSelectsItemsAndAttributes() {
    AccessClient client = new AccessClient(endpoint, "", "", "");
    String request =
        "{'TableArn':'%s','S3Bucket':'local','FilterSpecification':{'KeyConditionExpression':'p = :p','FilterExpression':'#t > :t','ProjectionExpression':'p, #t',"
            + "'ExpressionAttributeNames':{'#t':'total'},'ExpressionAttributeValues':{':p':{'S':'order-7'},':t':{'N':'6'}}}}";
    AccessClient.Result started =
        client.call("ExportTableToPointInTime", request.formatted(arn)).ok();
    Await.until(
        "the export has ended",
        () ->
            ddb.describeExport(r -> r.exportArn(started.get("ExportArn")))
                    .exportDescription()
                    .endTime()
                != null);
    load(
        "filtered",
        "local",
        data(ddb.describeExport(r -> r.exportArn(started.get("ExportArn"))).exportDescription()),
        "DYNAMODB_JSON",
        "GZIP");

    assertThat(started.body())
        .contains("\"KeyConditionExpression\":\"p = :p\"", "\":p\":{\"S\":\"order-7\"}");
    assertThat(items("filtered")).containsExactly(item("p", "order-7", "total", 7));
    assertThat(
            client
                .call(
                    "ExportTableToPointInTime", request.replace("#t > :t", "p > :t").formatted(arn))
                .body())
        .contains("Primary key attribute: p");
  }

  /// The objects are written by hand as AWS documents them, with an empty one and one of two gzip
  /// members.
  @Test
  void anExportOfAwsIsImported() throws IOException {
    String data = "AWSDynamoDB/01791506414432-3f2e5aa4/data/";
    put(data + "empty.json.gz", gzip(""));
    put(
        data + "two.json.gz",
        gzip(
            "{\"Item\":{\"p\":{\"S\":\"a\"},\"Id\":{\"N\":\"103\"}}}\n",
            "{\"Item\":{\"p\":{\"S\":\"b\"}}}\n"));

    assertThat(load("from-aws", "local", data, "DYNAMODB_JSON", "GZIP").importStatus())
        .isEqualTo(ImportStatus.COMPLETED);
    assertThat(items("from-aws"))
        .containsExactlyInAnyOrder(item("p", "a", "Id", 103), item("p", "b"));
    assertThat(load("not-unzipped", "local", data, "DYNAMODB_JSON", "NONE").failureMessage())
        .contains("the object is compressed with GZIP");
  }

  @Test
  void everyRejectedLineIsListed() throws Exception {
    String keyless =
        IntStream.range(0, 1_500).mapToObj(i -> "," + i + "\r\n").collect(Collectors.joining());
    put("csv/1", Zstd.compress(("p,v\r\nk,first\r\n" + keyless).getBytes(UTF_8)));
    put("csv/2", Zstd.compress(("p,v\nk,last\nlarge," + "x".repeat(410_000)).getBytes(UTF_8)));
    put("csv/3", Zstd.compress(new byte[200 << 20]));
    byte[] whole = Zstd.compress("p,v\ntruncated,v".getBytes(UTF_8));
    put("csv/4", Arrays.copyOf(whole, whole.length - 3));

    ImportTableDescription loaded = load("from-csv", "local", "csv/", "CSV", "ZSTD");
    List<String> errors =
        Tool.in(directory)
            .withCredentials()
            .run(
                TIMEOUT,
                List.of(
                    PROGRAM.toAbsolutePath().toString(),
                    "import-errors",
                    loaded.importArn(),
                    "--endpoint",
                    endpoint.toString()))
            .orFail()
            .output()
            .lines()
            .toList();

    assertThat(loaded.failureCode()).isEqualTo("ItemValidationError");
    assertThat(loaded.errorCount()).isEqualTo(1_503);
    assertThat(errors)
        .hasSize(1_503)
        .startsWith("{\"key\":\"csv/1\",\"line\":3,\"reason\":\"the key p is missing\"}");
    assertThat(String.join("\n", errors.subList(1_500, 1_503)))
        .containsSubsequence("too large", "expands to more than", "damaged or incomplete");
    assertThat(items("from-csv")).containsExactly(item("p", "k", "v", "last"));
  }

  @Test
  void importsNothingFromADamagedObject() throws Exception {
    String line = "{\"Item\":{\"p\":{\"S\":\"%s\"}}}\n";
    byte[] wrongChecksum = gzip(line.formatted("wrong").repeat(100_000));
    wrongChecksum[wrongChecksum.length - 8] ^= 1;
    put("checksum/a.gz", wrongChecksum);
    put("checksum/b.gz", gzip(line.formatted("right")));
    put("checksum/c.gz", new byte[0]);
    put("checksum/_SUCCESS", new byte[0]);

    ImportTableDescription loaded =
        load("from-checksum", "local", "checksum/", "DYNAMODB_JSON", "GZIP");

    assertThat(loaded.errorCount()).isEqualTo(2);
    assertThat(items("from-checksum")).containsExactly(item("p", "right"));
  }

  @Test
  void damagedHeaderOfALaterGzipMemberFailsTheImport() throws Exception {
    String line = "{\"Item\":{\"p\":{\"S\":\"k\"}}}\n";
    byte[] object = gzip(line, line, line);
    object[gzip(line).length] ^= 1;
    put("damaged/1", object);

    ImportTableDescription loaded =
        load("from-damaged", "local", "damaged/", "DYNAMODB_JSON", "GZIP");
    assertThat(loaded.importStatusAsString()).isEqualTo("FAILED");
    assertThat(loaded.failureMessage()).contains("gzip member 2 has an invalid header");
  }

  @Test
  void unusableBucketsAndKeysFail() {
    assertThatThrownBy(() -> export("unlisted", _ -> {}))
        .hasMessageContaining("--buckets unlisted");
    assertThat(export("missing", _ -> {}).failureCode()).isEqualTo("S3NoSuchBucket");
    assertThat(export("local", r -> r.s3Prefix("../data")).failureCode())
        .isEqualTo("S3AccessDenied");
    assertThat(load("no-bucket", "missing", "", "CSV", "NONE").failureCode())
        .isEqualTo("S3NoSuchBucket");
    Await.until("the table is deleted", () -> !ddb.listTables().tableNames().contains("no-bucket"));
    assertThat(load("no-objects", "local", "nothing/", "CSV", "NONE").importStatus())
        .isEqualTo(ImportStatus.COMPLETED);
    assertThat(items("no-objects")).isEmpty();
  }

  private static void put(String key, byte[] content) throws IOException {
    Path file = directory.resolve("local").resolve(key);
    Files.createDirectories(file.getParent());
    Files.write(file, content);
  }

  private static byte[] gzip(String... members) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    for (String member : members) {
      try (OutputStream out = new GZIPOutputStream(bytes)) {
        out.write(member.getBytes(UTF_8));
      }
    }
    return bytes.toByteArray();
  }
}
