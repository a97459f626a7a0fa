package dev.evenkeel.simulation.trigger;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.InternalTable;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.SimulatedKinesis;
import dev.evenkeel.simulation.SimulatedService;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.global.World;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Checks what a Kinesis data stream receives from a table without a stream of its own.
@ExtendWith(Silence.class)
@Tag("extended")
class KinesisDestinationTest {
  private static final String DESTINATION =
      "{'TableName':'orders','StreamArn':'" + SimulatedKinesis.ARN + "'%s}";
  private static final String MICROSECOND =
      "KinesisStreamingConfiguration':{'ApproximateCreationDateTimePrecision':'MICROSECOND'}";

  private final ZonedRegion region =
      Calls.start(ZonedRegion.growing(new Simulator(3), 3, World.LOG), 2, it -> it.clockError(0))
          .region;
  private final Calls calls = new Calls(region);
  private final SimulatedKinesis kinesis = region.functions().kinesis;
  private final List<Map<String, AttributeValue>> received = new ArrayList<>();
  private final Set<String> written = new TreeSet<>();

  KinesisDestinationTest() {
    kinesis.consumer = received::add;
    calls.create("orders");
  }

  private void enable() {
    calls.ok("EnableKinesisStreamingDestination", DESTINATION.formatted(""));
    awaitText("\"ACTIVE\"");
  }

  private void disable() {
    calls.ok("DisableKinesisStreamingDestination", DESTINATION.formatted(""));
  }

  private String describe() {
    return calls.ok("DescribeKinesisStreamingDestination", Calls.named("orders")).body();
  }

  private String awaitText(String text) {
    return calls.untilOk("DescribeKinesisStreamingDestination", Calls.named("orders"), text).body();
  }

  private void put(String key, String value) {
    calls.ok(
        "PutItem", "{'TableName':'orders','Item':{'p':{'S':'%s'},'v':%s}}".formatted(key, value));
  }

  private void write(int count) {
    for (int i = 0; i < count; i++) {
      String key = "key" + written.size();
      put(key, "{'N':'1'}");
      written.add(key);
    }
  }

  private static Map<String, AttributeValue> change(Map<String, AttributeValue> record) {
    return Responses.members(record.get("dynamodb"));
  }

  private Set<String> keys() {
    return received.stream()
        .map(each ->
            Responses.text(
                Responses.members(Responses.members(change(each).get("Keys")).get("p")).get("S")))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private void awaitAll() {
    calls.await("every change arrives", () -> keys().containsAll(written));
    assertThat(keys()).isEqualTo(written);
  }

  private void awaitAlarm(String text) {
    calls.untilOk("ListAlarms", "{}", text);
  }

  /// Only the checkpoints of a trigger remain when everything else about it is gone.
  private void awaitCleanup() {
    calls.untilOk("Scan", Calls.named(InternalTable.TRIGGERS.tableName()), "\"Count\":0");
  }

  @Test
  void aRecordHasTheFormatOfAwsAndThePrecisionThatIsActive() {
    put("before", "{'N':'0'}");
    enable();
    long start = calls.millis();
    put("a", "{'N':'1'}");
    calls.await("the change arrives", () -> received.size() == 1);
    calls.ok("UpdateKinesisStreamingDestination", DESTINATION.formatted(",'Update" + MICROSECOND));
    awaitText("\"ACTIVE\"");
    put("a", "{'N':'2'}");
    calls.await("the change arrives", () -> received.size() == 2);

    assertThat(
            JsonText.text(AttributeValue.M.of(received.getLast()))
                .replaceAll("[-0-9a-f]{36}|\\d{16}", "?")
                .replace('"', '\''))
        .isEqualTo(
            "{'awsRegion':'local','eventID':'?','eventName':'MODIFY','userIdentity':null,'recordFormat':'application/json','tableName':'orders','dynamodb':{'ApproximateCreationDateTime':?,'ApproximateCreationDateTimePrecision':'MICROSECOND','Keys':{'p':{'S':'a'}},'NewImage':{'p':{'S':'a'},'v':{'N':'2'}},'OldImage':{'p':{'S':'a'},'v':{'N':'1'}},'SizeBytes':12},'eventSource':'aws:dynamodb'}");
    assertThat(Responses.number(change(received.getFirst()).get("ApproximateCreationDateTime")))
        .isBetween(start - 1_000, start + 1_000);
  }

  @Test
  void clientsSeeNeitherAStreamNorAMapping() {
    enable();

    assertThat(calls.ok("DescribeTable", Calls.named("orders")).body()).doesNotContain("Stream");
    assertThat(calls.ok("ListStreams", "{}").body()).doesNotContain("orders");
    assertThat(calls.ok("Lambda.ListEventSourceMappings", "{}").body()).doesNotContain("orders");
    assertThat(calls.ok("DescribeTriggers", "{}").body()).doesNotContain("orders");
  }

  @Test
  void theTablesStreamAndTheDestinationBeginAndEndIndependently() {
    enable();
    write(1);
    calls.ok(
        "UpdateTable",
        "{'TableName':'orders','StreamSpecification':{'StreamEnabled':true,'StreamViewType':'KEYS_ONLY'}}");
    // Another process may still describe the table as it was before the change.
    String arn =
        Calls.member(
            calls.untilOk(
                "DescribeTable",
                Calls.named("orders"),
                body -> body.contains("\"ACTIVE\"") && body.contains("LatestStreamArn")),
            "LatestStreamArn");
    write(1);
    disable();
    awaitText("\"DISABLED\"");
    put("between", "{'N':'1'}");
    enable();
    write(1);
    calls.ok("UpdateTable", "{'TableName':'orders','StreamSpecification':{'StreamEnabled':false}}");
    calls.awaitActive("orders");
    write(1);

    awaitAll();
    assertThat(received).allMatch(each -> change(each).containsKey("NewImage"));
    assertThat(calls.readShards(arn)).hasSize(2);
    assertThat(calls.readStream(arn).stream().flatMap(page -> Calls.members(page, "S").stream()))
        .containsExactlyInAnyOrder("key1", "between", "key2");
  }

  @Test
  void everyChangeArrivesAcrossThrottlingSplitsCrashesAndAnOutage() {
    enable();
    RandomGenerator random = calls.simulator.stream("throttling");
    kinesis.throttles = random::nextBoolean;
    kinesis.losesResponse = () -> random.nextInt(5) == 0;
    for (ZonedNode node : List.copyOf(region.nodes())) {
      kinesis.isDown = node.number() == 2;
      write(20);
      calls.ok("SplitPartition", "{'TableName':'orders','At':'%d000'}".formatted(node.number()));
      node.stop();
      write(20);
      node.resume(false);
      calls.sleep(5 * SECOND);
    }

    awaitAll();
  }

  @Test
  void aDestinationIsDisablingUntilItHasDeliveredTheRest() {
    enable();
    kinesis.isDown = true;
    write(10);
    disable();
    calls.sleep(30 * SECOND);
    assertThat(describe()).contains("DISABLING", "the connection was refused");
    kinesis.isDown = false;

    assertThat(awaitText("\"DISABLED\"")).doesNotContain("Description");
    assertThat(keys()).isEqualTo(written);
    awaitCleanup();
  }

  @Test
  void aDisablingDuringALongOutageReportsTheLoss() {
    enable();
    kinesis.isDown = true;
    write(1);
    disable();
    calls.sleep(50 * SECOND);

    assertThat(awaitText("\"DISABLED\"")).contains("The last changes were not delivered");
    awaitAlarm("was disabled, and has missed records");
    awaitCleanup();

    kinesis.isDown = false;
    enable();
    calls.sleep(60 * SECOND);
    assertThat(describe())
        .containsOnlyOnce("StreamArn")
        .contains("Before it was enabled again: The last changes were not delivered");
    assertThat(calls.ok("ListAlarms", "{}").body())
        .contains("firing")
        .doesNotContain("\"state\":\"resolved");
  }

  @Test
  void aDeletedTableDeliversTheRestBesideItsSuccessor() {
    enable();
    kinesis.isDown = true;
    write(10);
    calls.delete("orders");
    calls.create("orders");
    put("successor", "{'N':'1'}");
    assertThat(describe()).contains("[]");
    kinesis.isDown = false;

    awaitAll();
    awaitCleanup();
  }

  @Test
  void changesThatExpireInAnOutageAreReportedAsLost() {
    enable();
    kinesis.isDown = true;
    for (int round = 0; round < 2; round++) {
      write(10);
      calls.sleep(SECOND);
    }
    calls.advanceClocksTo(TimeUnit.HOURS.toMicros(23));
    awaitAlarm("the Kinesis destination of table orders lags");
    calls.advanceClocksTo(TimeUnit.HOURS.toMicros(25));
    calls.sleep(60 * SECOND);
    kinesis.isDown = false;

    awaitText("they expired before their delivery");
    awaitAlarm("has missed records");
    assertThat(keys().size()).isLessThan(written.size());
  }

  @Test
  void onlyAChangeThatIsTooLargeForTheStreamIsSkippedAndReported() {
    enable();
    // The JSON of this list is seven times as large as the list.
    String expands = "{'L':" + Collections.nCopies(90_000, "{'BOOL':false}") + "}";
    kinesis.recordBytesMax = 2 << 20;
    put("fits", expands);
    written.add("fits");
    awaitAll();

    kinesis.recordBytesMax = 1 << 20;
    kinesis.isDown = true;
    put("skipped", expands);
    for (int i = 0; i < 30; i++) {
      put("large" + i, "{'S':'" + "x".repeat(400_000) + "'}");
      written.add("large" + i);
    }
    kinesis.isDown = false;
    awaitAll();
    assertThat(awaitText("1 did not fit")).contains("ACTIVE");
    awaitAlarm("has missed records");
  }

  @Test
  void aStreamThatIsMissingForbiddenOrUnreachableNeverBecomesActive() {
    calls.ok(
        "EnableKinesisStreamingDestination", DESTINATION.formatted("").replace("changes", "other"));
    awaitText("other is not allowed; add it to --kinesis-streams");
    assertThat(kinesis.requests).isZero();
    calls.ok(
        "EnableKinesisStreamingDestination",
        DESTINATION.formatted("").replace("changes", SimulatedService.ABSENT));
    awaitText("ResourceNotFoundException");
    kinesis.isDown = true;
    calls.ok("EnableKinesisStreamingDestination", DESTINATION.formatted(""));

    assertThat(
            Calls.members(
                calls.untilOk(
                    "DescribeKinesisStreamingDestination", Calls.named("orders"), "refused"),
                "DestinationStatus"))
        .containsExactly("ENABLE_FAILED", "ENABLE_FAILED", "ENABLE_FAILED");
  }

  @Test
  void aRejectedRequestChangesNothing() {
    enable();
    String before = describe();
    String other = DESTINATION.replace("changes", "other");

    assertThat(rejection("Enable", other.formatted("")))
        .contains("must be DISABLED or ENABLE_FAILED");
    assertThat(rejection("Enable", DESTINATION.formatted("").replace(":kinesis:", ":firehose:")))
        .contains("Invalid StreamArn");
    assertThat(
            rejection(
                "Enable",
                DESTINATION.formatted("").replace("orders", InternalTable.TRIGGERS.tableName())))
        .contains("internal table");
    assertThat(rejection("Disable", other.formatted("")))
        .contains("must be ACTIVE to perform DISABLE");
    assertThat(rejection("Disable", DESTINATION.formatted("").replace("orders", "nosuch")))
        .contains("Table: nosuch not found");
    assertThat(rejection("Describe", Calls.named("nosuch"))).contains("Table: nosuch not found");
    assertThat(rejection("Update", other.formatted(",'Update" + MICROSECOND)))
        .contains("No streaming destination with streamArn");
    assertThat(rejection("Update", DESTINATION.formatted(""))).contains("cannot be null");
    assertThat(
            rejection(
                "Update",
                DESTINATION.formatted(",'Update" + MICROSECOND.replace("MICRO", "MILLI"))))
        .contains("already set to the desired value of MILLISECOND");
    assertThat(describe()).isEqualTo(before);
  }

  private String rejection(String verb, String request) {
    ClientResponse response = calls.once(verb + "KinesisStreamingDestination", request);
    assertThat(response.isOk()).isFalse();
    return response.body();
  }

  @Test
  void binaryValuesAreEncodedTwice() {
    enable();
    put("a", "{'L':[{'B':'EgIIew=='},{'M':{'set':{'BS':['EgIIew==']}}}]}");
    put("a", "{'B':'EgIIew=='}");
    calls.await("both changes arrive", () -> received.size() == 2);

    assertThat(JsonText.text(AttributeValue.M.of(change(received.getLast()))).replace('"', '\''))
        .contains("'v':{'B':'RWdJSWV3PT0='}")
        .contains("[{'B':'RWdJSWV3PT0='},{'M':{'set':{'BS':['RWdJSWV3PT0=']}}}]");
  }
}
