package dev.evenkeel.simulation.trigger;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static dev.evenkeel.simulation.trigger.TriggeredTable.ERROR;
import static dev.evenkeel.simulation.trigger.TriggeredTable.OK;
import static dev.evenkeel.simulation.trigger.TriggeredTable.letters;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.environment.FunctionTransport;
import dev.evenkeel.platform.memory.FairPool;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.SimulatedClock;
import dev.evenkeel.simulation.SimulatedFunctions;
import dev.evenkeel.simulation.SimulatedQueue;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.control.Calls;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks the batches that a function receives from one partition, for each option of a mapping.
@ExtendWith(Silence.class)
@Tag("extended")
class DeliveryTest {
  private static final String TO_BUCKET =
      ",'DestinationConfig':{'OnFailure':{'Destination':'arn:aws:s3:::failed'}}";
  private static final String PARTIAL = ",'FunctionResponseTypes':['ReportBatchItemFailures']";

  private final TriggeredTable table = new TriggeredTable(1, 1);

  @Test
  void latestIsFixedAtCreationAndDisablingKeepsThePosition() {
    table.putAll("ab");
    String uuid = table.map("audit", "LATEST", ",'Enabled':false,'BatchSize':2");
    table.putAll("cde");
    table.expectBatches();
    table.setEnabled(uuid, true);
    table.expectBatches("cd", "e");
    table.awaitMember(uuid, "LastProcessingResult", "OK");

    table.setEnabled(uuid, false);
    table.putAll("fg");
    table.expectBatches();
    table.setEnabled(uuid, true);
    table.expectBatches("fg");
  }

  @Test
  void aWindowCollectsRecordsUnlessTheBatchIsFull() {
    table.map("audit", "LATEST", ",'BatchSize':3,'MaximumBatchingWindowInSeconds':20");
    table.putAll("abcd");
    table.expectBatches("abc");
    table.putAll("e");
    table.expectBatches("de");
  }

  @Test
  void aFailingBatchBlocksItsShardUntilItsRetriesAreUsedUp() throws IOException {
    table.putAll("abcd");
    table.handler = call -> letters(call).contains("b") ? ERROR : OK;
    String uuid =
        table.map("audit", "TRIM_HORIZON", ",'BatchSize':2,'MaximumRetryAttempts':2" + TO_BUCKET);

    table.expectBatches("ab", "ab", "ab", "cd");
    table.awaitStatus("\"discarded\":2");
    Map.Entry<String, String> stored = table.discarded().firstEntry();
    assertThat(stored.getKey())
        .matches("aws/lambda/" + uuid + "/shardId-[^/]+/\\d{4}/\\d\\d/\\d\\d/.+");
    assertThat(stored.getValue())
        .contains("\"condition\":\"RetryAttemptsExhausted\"", "\"approximateInvokeCount\":3")
        .contains("\"batchSize\":2", "\"payload\":\"{\\\"Records\\\":[", "\\\"S\\\":\\\"b\\\"");
  }

  @Test
  void bisectionIsolatesTheFailingRecordWithoutUsingRetries() throws IOException {
    table.putAll("abcdef");
    table.handler = call -> letters(call).contains("b") ? ERROR : OK;
    table.map(
        "audit",
        "TRIM_HORIZON",
        ",'BisectBatchOnFunctionError':true,'MaximumRetryAttempts':1" + TO_BUCKET);

    table.expectBatches("abcdef", "abc", "a", "bc", "b", "b", "c", "def");
    assertThat(table.discarded().values()).singleElement().asString().contains("\"batchSize\":1");
  }

  @Test
  void anOutageUsesNoRetriesAndRaisesAnAlarm() {
    table.handler = _ -> new FunctionTransport.Unavailable("cannot reach the host");
    String uuid = table.map("audit", "LATEST", ",'MaximumRetryAttempts':0");
    table.putAll("a");
    table.awaitMember(uuid, "LastProcessingResult", "PROBLEM: cannot reach the host");
    table.calls.advanceClocksTo(Duration.ofMinutes(6).toNanos() / 1_000);
    table.calls.until("ListAlarms", "{}", alarms -> alarms.body().contains("TriggerStalled"));
    assertThat(table.awaitStatus("lags by 6 minutes").integer("lagMillis")).isGreaterThan(360_000);
    assertThat(table.region.telemetry().scrape())
        .contains("evenkeel_trigger_lag_seconds{", "evenkeel_trigger_failing{");

    table.received.clear();
    table.handler = _ -> OK;
    table.expectBatches("a");
    assertThat(table.awaitStatus("\"lagMillis\":0").body())
        .contains("\"failing\":false", "\"discarded\":0", "cannot reach the host");
  }

  @Test
  void oldRecordsAreDiscarded() throws IOException {
    table.putAll("ab");
    table.calls.advanceClocksTo(Duration.ofMinutes(2).toNanos() / 1_000);
    table.calls.sleep(2 * SECOND);
    table.putAll("c");
    table.map("audit", "TRIM_HORIZON", ",'MaximumRecordAgeInSeconds':60" + TO_BUCKET);

    table.expectBatches("c");
    assertThat(table.discarded().values())
        .singleElement()
        .asString()
        .contains("RecordAgeExceeded", "\"batchSize\":2");
  }

  @Test
  void aPartialResponseRepeatsEverythingFromTheLowestFailure() {
    table.putAll("abcd");
    List<String> invalid =
        List.of(
            "{'batchItemFailures':[{'itemIdentifier':''}]}",
            "{'batchItemFailures':[{'itemIdentifier':null}]}",
            "{'batchItemFailures':[{'id':'1'}]}",
            "{'batchItemFailures':[{'itemIdentifier':'1'}]}",
            "{'batchItemFailures':5e666666666666}",
            "not JSON");
    table.handler =
        call -> {
          int number = table.received.size() - 2;
          String body =
              number < 0
                  ? "{'batchItemFailures':[{'itemIdentifier':'%s'},{'itemIdentifier':'%s'}]}"
                      .formatted(
                          call.records().get(3).sequenceNumber(),
                          call.records().get(2).sequenceNumber())
                  : number < invalid.size() ? invalid.get(number) : "{'batchItemFailures':null}";
          return new FunctionTransport.Returned(body.replace('\'', '"'));
        };
    table.map("audit", "TRIM_HORIZON", PARTIAL);

    table.expectBatches("abcd", "cd", "cd", "cd", "cd", "cd", "cd", "cd");
  }

  @Test
  void filtersSelectRecordsAndExpiryHasLambdasIdentity() {
    String filters =
        Stream.of(
                "{'dynamodb':{'NewImage':{'v':{'S':['b',{'prefix':'d'}]}}}}",
                "{'userIdentity':{'type':['Service'],'principalId':['dynamodb.amazonaws.com']}}")
            .map(pattern -> "{'Pattern':'" + pattern.replace("'", "\\'") + "'}")
            .collect(Collectors.joining(","));
    table.putAll("abcde");
    table.map("audit", "TRIM_HORIZON", ",'FilterCriteria':{'Filters':[" + filters + "]}");
    table.expectBatches("bd");
    table.calls.ok(
        "PutItem",
        "{'TableName':'orders','Item':{'p':{'S':'l'},'v':{'S':'b'},'m':{'M':{'%s':{'N':'1'}}}}}"
            .formatted("k".repeat(60_000)));
    table.expectBatches("b");

    table.calls.ok("DeleteItem", "{'TableName':'orders','Key':{'p':{'S':'b'}}}");
    table.calls.ok(
        "UpdateTimeToLive",
        "{'TableName':'orders','TimeToLiveSpecification':{'Enabled':true,'AttributeName':'t'}}");
    long past = SimulatedClock.WALL_MICROS_AT_START / 1_000_000 - 10;
    table.calls.ok(
        "PutItem", "{'TableName':'orders','Item':{'p':{'S':'x'},'t':{'N':'%d'}}}".formatted(past));
    table.calls.await("the expiry arrives", () -> !table.received.isEmpty());
    SimulatedFunctions.Change record = table.received.getFirst().records().getFirst();
    assertThat(record.json()).containsKey("userIdentity");
    assertThat(record.text("eventName")).isEqualTo("REMOVE");
    assertThat(record.text("eventSourceARN")).isEqualTo(table.stream);
  }

  @Test
  void aCallStaysWithinSixMegabytes() {
    // Each of these characters takes six bytes in JSON.
    for (int i = 0; i < 12; i++) {
      table.put("large" + i, "\\u0001".repeat(200_000));
    }
    table.map("audit", "TRIM_HORIZON", "");
    table.calls.await(
        "all records arrive",
        () -> table.received.stream().mapToInt(call -> call.records().size()).sum() == 12);

    assertThat(table.received).allMatch(call -> call.bytes() <= 6 << 20);
    assertThat(table.received.getFirst().records()).hasSize(4);
  }

  @Test
  void aSlowFunctionDelaysOnlyItsOwnMapping() {
    table
        .region
        .functions()
        .define(
            "slow",
            call -> {
              call.tasks().pause(Duration.ofMinutes(10));
              return OK;
            });
    table.map("slow", "LATEST", "");
    table.map("audit", "LATEST", ",'BatchSize':1");
    table.putAll("abc");

    table.expectBatches("a", "b", "c");
  }

  @Test
  void trimmedRecordsAreReportedAndDeliveryContinues() {
    String uuid = table.map("audit", "LATEST", ",'Enabled':false");
    table.putAll("ab");
    table.calls.advanceClocksTo(Duration.ofHours(25).toNanos() / 1_000);
    table.calls.sleep(90 * SECOND / 2);
    table.putAll("c");
    table.setEnabled(uuid, true);

    table.expectBatches("c");
    assertThat(table.awaitStatus("has missed records").body()).contains("were trimmed");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void trimmedRecordsAreReportedBeforeTheFirstDelivery(boolean hasTried) {
    table.putAll("ab");
    table.calls.advanceClocksTo(Duration.ofHours(23).toNanos() / 1_000);
    table.calls.sleep(5 * SECOND);
    table.handler = _ -> new FunctionTransport.Unavailable("status 503");
    String uuid = table.map("audit", "TRIM_HORIZON", ",'Enabled':" + hasTried);
    table.calls.sleep(5 * SECOND);
    table.setEnabled(uuid, false);
    table.calls.advanceClocksTo(Duration.ofHours(25).toNanos() / 1_000);
    table.calls.sleep(45 * SECOND);
    table.handler = _ -> TriggeredTable.OK;
    table.received.clear();
    table.putAll("c");
    table.setEnabled(uuid, true);

    table.expectBatches("c");
    assertThat(table.awaitStatus("has missed records").body()).contains("were trimmed");
  }

  @Test
  void aRecordThatWaitsForMemoryRaisesTheAlarm() {
    table.map("audit", "LATEST", "");
    List<Runnable> releases = new ArrayList<>();
    for (ZonedNode node : table.region.nodes()) {
      FairPool pool = node.machine().memory().heap().triggers();
      FairPool.Account other = pool.open();
      releases.add(other.request(2 * pool.capacity(), () -> {})::close);
      other.take(pool.capacity());
      // So many accounts leave the trigger a part that is smaller than the record.
      IntStream.range(0, 1_000).forEach(_ -> pool.open());
    }
    String large = "x".repeat(64 << 10);
    table.put("a", large);
    table.expectBatches();
    table.calls.advanceClocksTo(Duration.ofMinutes(6).toNanos() / 1_000);
    table.calls.until("ListAlarms", "{}", alarms -> alarms.body().contains("TriggerStalled"));

    releases.forEach(Runnable::run);
    table.expectBatches(large);
    table.awaitStatus("\"lagMillis\":0");
  }

  @Test
  void theResultStaysAProblemAfterTheOnlyBatchIsDiscarded() {
    table.handler = _ -> new FunctionTransport.Failed(200, "the function failed");
    String uuid = table.map("audit", "LATEST", ",'MaximumRetryAttempts':2");
    table.putAll("a");
    table.expectBatches("a", "a", "a");
    table.awaitMember(uuid, "LastProcessingResult", "PROBLEM: Function call failed");
  }

  @Test
  void aDeletedMappingLeavesNothingAndItsSuccessorBeginsAfresh() {
    String uuid = table.map("audit", "LATEST", "");
    table.putAll("a");
    table.expectBatches("a");
    table.calls.okOr(
        "ResourceNotFoundException", "Lambda.DeleteEventSourceMapping", "{'UUID':'" + uuid + "'}");
    table.awaitStatus("\"triggers\":[]");
    ClientResponse left = table.calls.ok("Scan", Calls.named("evenkeel.internal.triggers"));
    assertThat(left.strings("p")).isEmpty();

    table.putAll("b");
    table.expectBatches();
    table.map("audit", "TRIM_HORIZON", "");
    table.expectBatches("ab");
  }

  @Test
  void aDeletedTablesLastRecordsArriveButNotThoseOfItsNamesake() {
    String uuid = table.map("audit", "LATEST", ",'Enabled':false");
    table.putAll("ab");
    String policy =
        "{'Version':'2012-10-17','Statement':{'Effect':'Allow','Principal':{'AWS':'000000000000'},'Action':'dynamodb:GetRecords','Resource':'%s'}}"
            .formatted(table.stream);
    table.calls.ok(
        "PutResourcePolicy",
        "{'ResourceArn':'%s','Policy':'%s'}".formatted(table.stream, policy.replace("'", "\\'")));
    table.calls.delete("orders");
    table.calls.create(
        "orders", ",'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'NEW_IMAGE'}");
    table.putAll("c");
    table.setEnabled(uuid, true);

    table.expectBatches("ab");
    assertThat(table.awaitStatus("\"lagMillis\":0").body()).doesNotContain("lastError");
  }

  @Test
  void aBatchCountsAsDiscardedOnlyOnceTheQueueHasItsMessage() {
    SimulatedQueue queue = table.region.functions().queues;
    queue.isDown = true;
    table.handler = call -> TriggeredTable.letters(call).equals("a") ? ERROR : OK;
    table.putAll("ab");
    String uuid =
        table.map(
            "audit",
            "TRIM_HORIZON",
            ",'BatchSize':1,'MaximumRetryAttempts':0,'DestinationConfig':{'OnFailure':{'Destination':'"
                + SimulatedQueue.ARN
                + "'}}");
    table.expectBatches("a");
    assertThat(table.awaitStatus("the connection was refused").body()).contains("\"discarded\":0");
    queue.isDown = false;

    table.expectBatches("b");
    table.awaitStatus("\"discarded\":1");
    table.awaitMember(uuid, "Destination", SimulatedQueue.ARN);
    assertThat(queue.messages)
        .singleElement()
        .asString()
        .contains("RetryAttemptsExhausted", "\"batchSize\":1", table.stream)
        .doesNotContain("payload");
  }
}
