package dev.evenkeel.simulation.control;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.admin.ForkNotice;
import dev.evenkeel.data.model.CapacityMode;
import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.platform.environment.Bucket;
import dev.evenkeel.platform.runtime.MemoryBucket;
import dev.evenkeel.platform.runtime.MemoryObjectStore;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.RegionCopy;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.SimulatedRecovery;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.tools.gameday.disk.CrashLoss;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("extended")
@ExtendWith(Silence.class)
class BulkPutTest {
  private static final String TABLE = "things";
  private static final String IF_NEW = ",'ConditionExpression':'attribute_not_exists(p)'";

  private final ZonedRegion region =
      ZonedRegion.growing(new Simulator(1), 3, LogOptions.DEFAULT.inMemory());
  private final Calls calls = new Calls(region);
  private final MemoryObjectStore archive = new MemoryObjectStore();
  private final BulkPuts puts =
      new BulkPuts(calls, MemoryBucket.in(archive, ExportedTables.BUCKET));

  @BeforeEach
  void start() {
    region.hasStartGuards = true;
    region.archiveAll(archive);
    calls.startRegion();
    calls.create(
        TABLE, ",'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'KEYS_ONLY'}");
  }

  private String start(String more) {
    return puts.start(BulkPuts.request(TABLE, "token", more));
  }

  /// Starts a bulk put of five seconds, and waits until it has written some items.
  private String startSlow() {
    puts.uploadItems(TABLE, 5_000);
    String job = start(BulkPuts.SLOW);
    overwrite(300);
    return job;
  }

  private void overwrite(int number) {
    long deadline = calls.simulator.nowNanos() + Calls.TIMEOUT;
    while (!puts.overwrite(TABLE, number)) {
      assertThat(calls.simulator.nowNanos()).isLessThan(deadline);
      calls.sleep(10 * Calls.MILLI);
    }
  }

  private List<String> report(String kind) throws IOException {
    List<String> lines = new ArrayList<>();
    for (Bucket.Entry object :
        puts.bucket().list("out/things/AWSDynamoDB/BulkOperation/000000000000:", 1_000)) {
      if (object.key().contains("-0/output/" + kind + "/")) {
        lines.addAll(ExportedTables.lines(puts.bucket(), object.key()));
      }
    }
    return lines.stream().map(line -> line.replace('"', '\'')).toList();
  }

  private void assertEnd(String job, String status, int processed, int failed) {
    ClientResponse end = puts.awaitEnd(job);
    assertThat(BulkPuts.status(end)).as("%s", end).isEqualTo(status);
    assertThat(end.body())
        .contains("\"ProcessedItemCount\":%d,\"FailedItemCount\":%d,".formatted(processed, failed));
  }

  private void failPower() {
    region.nodes().forEach(node -> node.losePower(CrashLoss.ARBITRARY, Calls.SECOND));
  }

  @Test
  void writesInOrderAndReportsWhatItDoesNotWrite() throws IOException {
    puts.upload(
        TABLE,
        "a",
        Stream.of(
            BulkPuts.line(1, "first", ""),
            BulkPuts.line(1, "second", IF_NEW),
            "{'Item':{'v':{'S':'keyless'}}}",
            "not JSON",
            BulkPuts.line(2, "first", IF_NEW),
            BulkPuts.line(
                2,
                "second",
                ",'ConditionExpression':'#v = :v','ExpressionAttributeNames':{'#v':'v'},'ExpressionAttributeValues':{':v':{'S':'first'}}"),
            BulkPuts.line(3, "first", ",'ConditionExpression':'v = :missing'"),
            BulkPuts.line(3, "first", ",'Condition':{}")));
    assertEnd(start(""), "COMPLETED_WITH_ERRORS", 8, 4);
    assertThat(puts.items(TABLE)).isEqualTo(Map.of("k00001", "first", "k00002", "second"));
    assertThat(report("errors"))
        .satisfiesExactly(
            line -> assertThat(line).contains("'itemIndex':2", "the key p is missing", "keyless"),
            line -> assertThat(line).contains("'itemIndex':3", "line 4"),
            line -> assertThat(line).contains("'itemIndex':6", ":missing"),
            line -> assertThat(line).contains("'itemIndex':7", "line 8"));
    assertThat(report("condition-check-failures"))
        .singleElement(InstanceOfAssertFactories.STRING)
        .contains("'inputSourceArn':'arn:aws:s3:::transfers/in/things/a','itemIndex':1")
        .containsPattern("'newImage'.*second.*'oldImage'.*first");
  }

  @Test
  void readsIonAndLeavesOutADamagedObject() throws IOException {
    byte[] damaged = gzip("{Item:{p:\"damaged\",v:\"x\"}}" + "\n".repeat(200_000));
    damaged[damaged.length - 8] ^= 1;
    puts.upload(TABLE, "a.gz", damaged);
    puts.upload(
        TABLE,
        "b.gz",
        gzip(
            """
            {Item:{p:"a",v:"first"}}
            {Item:{p:"a",v:"second"},ConditionExpression:"v = :v",ExpressionAttributeValues:{':v':"other"}}
            """));
    String request =
        BulkPuts.request(TABLE, "token", "")
            .replace("'DYNAMODB_JSON'", "'ION','InputCompressionType':'GZIP'");
    assertEnd(puts.start(request), "COMPLETED_WITH_ERRORS", 3, 1);
    assertThat(puts.items(TABLE)).isEqualTo(Map.of("a", "first"));
  }

  private static byte[] gzip(String text) throws IOException {
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(compressed)) {
      out.write(text.getBytes(UTF_8));
    }
    return compressed.toByteArray();
  }

  /// A repeated write would fail its own condition, and a lost failure would be missing.
  @Test
  void reportsExactlyTheFailuresAcrossCrashes() throws IOException {
    puts.upload(
        TABLE,
        "a",
        IntStream.range(0, 4_000)
            .mapToObj(i ->
                i % 1_000 == 7 ? "{}" : BulkPuts.line(i % 1_000 == 9 ? 0 : i, "bulk", IF_NEW)));
    String job = start(BulkPuts.SLOW);
    for (int number : List.of(500, 1_600, 2_700)) {
      overwrite(number);
      failPower();
    }
    assertEnd(job, "COMPLETED_WITH_ERRORS", 4_000, 4);
    assertThat(Set.copyOf(report("errors"))).hasSize(4);
    assertThat(Set.copyOf(report("condition-check-failures"))).hasSize(4);
    assertThat(puts.items(TABLE)).hasSize(3_992);
  }

  @Test
  void theChildrenOfASplitDoNotRepeatTheirParentsWrites() {
    String job = startSlow();
    calls.ok("SetJobPace", "{'Pace':'paused'}");
    calls.ok("SplitPartition", "{'TableName':'things','At':'8000'}");
    calls.until("ListJobs", "{}", jobs -> jobs.isOk() && !jobs.body().contains("\"split\""));
    failPower();
    calls.ok("SetJobPace", "{'Pace':'normal'}");
    assertEnd(job, "COMPLETED", 5_000, 0);
    assertThat(puts.items(TABLE))
        .as("after the split")
        .hasSize(5_000)
        .containsEntry("k00300", "client");
    String stream = Calls.member(calls.ok("DescribeTable", Calls.named(TABLE)), "LatestStreamArn");
    assertThat(calls.readStream(stream).stream().flatMap(page -> page.strings("p").stream()))
        .hasSize(5_001);
  }

  /// One of the nodes is the worker, which wakes up with writes in hand.
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void aPausedWorkerWritesNothingAfterTheCancellation(int paused) {
    String job = startSlow();
    List<ZonedNode> nodes = List.copyOf(region.nodes());
    ZonedNode other = nodes.get((paused + 1) % 3);
    nodes.get(paused).machine().pause(15 * Calls.SECOND);
    calls.until(
        () -> other,
        "CancelBulkOperation",
        job,
        response -> response.isOk() || !response.isServerError());
    calls.until(
        () -> other, "DescribeBulkOperation", job, response -> response.body().contains("EndTime"));
    String count = "{'TableName':'things','Select':'COUNT','ConsistentRead':true}";
    String before = calls.until(() -> other, "Scan", count, ClientResponse::isOk).body();
    calls.sleep(20 * Calls.SECOND);
    assertThat(calls.ok("Scan", count).body()).as("after the end").isEqualTo(before);
    assertThat(BulkPuts.status(puts.awaitEnd(job))).isEqualTo("CANCELLED");
    assertThat(calls.once("CancelBulkOperation", job).body())
        .contains("already in terminal state: CANCELLED");
    assertEnd(puts.start(BulkPuts.request(TABLE, "again", "")), "COMPLETED", 5_000, 0);
    assertThat(puts.items(TABLE).values()).hasSize(5_000).containsOnly("bulk");
  }

  @Test
  void neverWritesToALaterTableOfTheSameName() {
    String job = startSlow();
    assertThat(calls.once("StartBulkPutItems", BulkPuts.request(TABLE, "second", "")).error())
        .isEqualTo("ResourceInUseException");
    calls.delete(TABLE);
    calls.create(TABLE);
    assertThat(puts.awaitEnd(job).body()).contains("FAILED", "DynamoDBResourceNotFoundException");
    assertThat(puts.items(TABLE)).isEmpty();
  }

  @Test
  void failsIfAnObjectHasChangedBeforeItResumes() {
    String job = startSlow();
    puts.upload(TABLE, "a", IntStream.range(0, 2_500).mapToObj(i -> BulkPuts.line(i, "same", "")));
    failPower();
    assertThat(puts.awaitEnd(job).body()).contains("FAILED", "S3ObjectChanged");
    assertThat(puts.items(TABLE)).doesNotContainValue("same");
  }

  @Test
  void keepsToItsRate() {
    puts.uploadItems(TABLE, 5_000);
    String job = start(BulkPuts.SLOW);
    calls.sleep(3 * Calls.SECOND);
    String count = calls.ok("Scan", "{'TableName':'things','Select':'COUNT'}").body();
    assertThat(Integer.parseInt(count.replaceFirst(".*\"Count\":(\\d+).*", "$1")))
        .isBetween(2_000, 3_200);
    assertEnd(job, "COMPLETED", 5_000, 0);
  }

  @Test
  void waitsForTheCapacityOfItsTable() {
    calls.stopRegion();
    region.capacity(CapacityMode.ENFORCE);
    calls.startRegion();
    calls.ok(
        "CreateTable",
        Calls.creation(
                "small",
                ",'ProvisionedThroughput':{'ReadCapacityUnits':1000,'WriteCapacityUnits':10}")
            .replace("PAY_PER_REQUEST", "PROVISIONED"));
    calls.awaitActive("small");
    puts.uploadItems("small", 4_000);
    String job = puts.start(BulkPuts.request("small", "token", ""));
    calls.sleep(30 * Calls.SECOND);
    assertThat(puts.items("small")).hasSizeBetween(250, 3_400);
    calls.ok(
        "UpdateTable",
        "{'TableName':'small','ProvisionedThroughput':{'ReadCapacityUnits':1000,'WriteCapacityUnits':1000}}");
    assertEnd(job, "COMPLETED", 4_000, 0);
    assertThat(puts.items("small")).hasSize(4_000);
  }

  @Test
  void aNewIndexRejectsLaterItemsWithAWrongKey() throws IOException {
    puts.upload(TABLE, "c", Stream.of("{'Item':{'p':{'S':'last'},'v':{'N':'1'}}}"));
    String job = startSlow();
    calls.ok(
        "UpdateTable",
        """
        {'TableName':'things','AttributeDefinitions':[{'AttributeName':'v','AttributeType':'S'}],
         'GlobalSecondaryIndexUpdates':[{'Create':{'IndexName':'byValue','Projection':{'ProjectionType':'ALL'},
           'KeySchema':[{'AttributeName':'v','KeyType':'HASH'}]}}]}
        """);
    assertEnd(job, "COMPLETED_WITH_ERRORS", 5_001, 1);
    assertThat(report("errors"))
        .singleElement(InstanceOfAssertFactories.STRING)
        .contains("byValue");
    calls.untilOk(
        "Scan", "{'TableName':'things','IndexName':'byValue','Select':'COUNT'}", "\"Count\":5000");
  }

  @Test
  void aCloneCancelsItAndTheOriginalContinues() {
    String job = startSlow();
    calls.stopRegion();
    ZonedRegion clone = region.namesake();
    clone.archiveAll(new MemoryObjectStore());
    new RegionCopy(region).forkIn(new Calls(clone), ForkNotice.Way.CLONE);
    assertThat(new BulkPuts(new Calls(clone)).awaitEnd(job).body()).contains("CANCELLED", "copied");
    clone.nodes().forEach(ZonedNode::stop);
    calls.startRegion();
    assertEnd(job, "COMPLETED", 5_000, 0);
  }

  @Test
  void aClusterThatWasPutBackCancelsIt() {
    String job = startSlow();
    calls.stopRegion();
    RegionCopy copy = new RegionCopy(region);
    calls.startRegion();
    assertEnd(job, "COMPLETED", 5_000, 0);
    calls.sleep(5 * Calls.SECOND);
    calls.stopRegion();
    copy.forkIn(calls, ForkNotice.Way.PUT_BACK);
    assertThat(puts.awaitEnd(job).body()).contains("CANCELLED", "copied");
    assertThat(puts.items(TABLE)).hasSizeLessThan(5_000);
  }

  @Test
  void aRecoveredClusterCancelsIt() {
    String job = startSlow();
    List<ZonedNode> nodes = List.copyOf(region.nodes());
    nodes.forEach(ZonedNode::stop);
    SimulatedRecovery recovery = new SimulatedRecovery(calls, nodes.subList(2, 3));
    recovery.confirm(archive);
    recovery.startSurvivors();
    recovery.replaceLost();
    assertThat(puts.awaitEnd(job).body()).contains("CANCELLED", "recovered");
    assertEnd(puts.start(BulkPuts.request(TABLE, "again", "")), "COMPLETED", 5_000, 0);
    assertThat(puts.items(TABLE)).hasSize(5_000);
  }

  @Test
  void rejectsBadRequestsWithoutStartingAnything() {
    String valid = BulkPuts.request(TABLE, "token", "");
    Map.of(
            valid.replace("'things'", "'absent'"), "ResourceNotFoundException",
            valid.replace("transfers", "-"), "ValidationException",
            valid.replace("DYNAMODB_JSON", "CSV"), "ValidationException",
            valid.replace("'ERROR','CONDITION_CHECK_FAILURE'", ""), "ValidationException",
            BulkPuts.request(TABLE, "token", ",'MaxWriteRequestUnits':1023"), "ValidationException")
        .forEach((request, error) ->
            assertThat(calls.once("StartBulkPutItems", request).error())
                .as(request)
                .isEqualTo(error));
    assertThat(calls.ok("ListBulkOperations", "{}").body()).contains("[]");
  }
}
