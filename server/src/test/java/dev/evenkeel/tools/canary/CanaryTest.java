package dev.evenkeel.tools.canary;

import static dev.evenkeel.tools.client.JsonText.object;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.monitoring.Alarm;
import dev.evenkeel.data.monitoring.AlarmKind;
import dev.evenkeel.data.monitoring.Symptom;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.Transport;
import dev.evenkeel.tools.push.OutageAlarm;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs a canary against a fake cluster that can misbehave.
class CanaryTest implements Transport, Clock {
  private static final String URL = "http://balancer";

  private final Map<String, AttributeValue> items = new TreeMap<>();
  private final List<Map<String, AttributeValue>> reported = new ArrayList<>();
  private final Canary canary =
      new Canary(
          new Canary.Setup(
              "test", "a", "run", () -> List.of(new Endpoint(URL, "")), this, this, Runnable::run));

  /// The items that eventually consistent reads see.
  private Map<String, AttributeValue> replica = items;

  private String ignoredOperation = "";
  private String refusedUrl = "";
  private List<AttributeValue> nodes = List.of();
  private boolean isCutOff;
  private long nanos;

  @Override
  public long monotonicNanos() {
    return nanos;
  }

  @Override
  public long wallMicros() {
    return nanos / 1_000;
  }

  @Override
  public Map<String, AttributeValue> call(
      Endpoint endpoint, String operation, AttributeValue.M body) throws ClientException {
    Map<String, AttributeValue> request = body.values();
    if (endpoint.url().equals(refusedUrl)) {
      throw new ClientException("", "refused");
    }
    if (isCutOff) {
      throw new ClientException("", "timed out", 0, true);
    }
    switch (operation.equals(ignoredOperation) ? "" : operation.replace("EvenkeelAdmin_1.", "")) {
      case "DescribeCanaries" -> {
        return object(
                "table",
                "t",
                "tableId",
                5,
                "endpoints",
                nodes,
                "targets",
                List.of(object("key", "k", "leader", 2)))
            .values();
      }
      case "ReportObservations" -> reported.addAll(Responses.objects(request.get("Observations")));
      case "PutItem" -> put(request);
      case "TransactWriteItems" ->
          Responses.objects(request.get("TransactItems"))
              .forEach(each -> put(Responses.members(each.get("Put"))));
      case "GetItem" -> {
        AttributeValue item =
            (Responses.isTrue(request.get("ConsistentRead")) ? items : replica)
                .get(sortKey(request.get("Key")));
        return item == null ? Map.of() : Map.of("Item", item);
      }
      case "Query" -> {
        String prefix =
            Responses.text(
                Responses.members(
                        Responses.members(request.get("ExpressionAttributeValues")).get(":s"))
                    .get("S"));
        return object(
                "Items",
                items.values().stream().filter(item -> sortKey(item).startsWith(prefix)).toList())
            .values();
      }
      default -> {}
    }
    return Map.of();
  }

  private void put(Map<String, AttributeValue> request) {
    items.put(sortKey(request.get("Item")), Objects.requireNonNull(request.get("Item")));
  }

  private static String sortKey(@Nullable AttributeValue item) {
    return Responses.text(Responses.members(Responses.members(item).get("s")).get("S"));
  }

  /// Returns the result of each round that has one.
  private List<String> run(int rounds) throws InterruptedException {
    List<String> results = new ArrayList<>();
    for (int i = 0; i < rounds; i++) {
      results.addAll(canary.run().errors().values());
      nanos += Canary.INTERVAL.toNanos();
    }
    return results;
  }

  @ParameterizedTest
  @ValueSource(strings = {"PutItem", "GetItem", "Query", "TransactWriteItems"})
  void aSuccessfulResponseWithoutEffectIsAFailure(String operation) throws InterruptedException {
    assertThat(run(3)).containsExactly("", "");

    ignoredOperation = operation;

    assertThat(run(1)).containsExactly("WrongValue");
  }

  @Test
  void aReplicaMayLagForThirtySeconds() throws InterruptedException {
    run(20);

    replica = new TreeMap<>(items);

    assertThat(run(6)).containsOnly("");
    assertThat(run(8)).endsWith("StaleValue");
  }

  @Test
  void resultsFromACutArriveAfterItWithTheirAge() throws InterruptedException {
    run(2);
    isCutOff = true;
    run(3);
    isCutOff = false;
    run(1);

    assertThat(reported)
        .filteredOn(each ->
            Responses.text(each.get("Kind")).equals("probe")
                && Responses.text(each.get("Error")).equals("Timeout"))
        .extracting(each -> Responses.number(each.get("AgeSeconds")))
        .containsExactly(5L, 10L, 15L);
  }

  @Test
  void aProcessThatRefusesConnectionsIsReportedOnlyIfItStaysListed() throws InterruptedException {
    nodes = List.of(object("node", 1, "url", "http://node", "certificate", "", "shared", true));
    run(3);
    refusedUrl = "http://node";

    run(5);
    assertThat(reported).allMatch(each -> Responses.text(each.get("Error")).isEmpty());

    run(1);
    assertThat(reported)
        .filteredOn(each -> !Responses.text(each.get("Error")).isEmpty())
        .extracting(each -> Responses.text(each.get("Kind")))
        .containsExactly("probe");
  }

  @Test
  void aCanaryWithoutAnyEndpointRaisesItsOwnAlarmOnce() {
    List<Alarm> delivered = new ArrayList<>();
    OutageAlarm alarm = new OutageAlarm(delivered::addAll, List.of(), _ -> {});
    Symptom outage = new Symptom(AlarmKind.REGION_UNAVAILABLE, "canary test", "refused", "");

    for (long second = 1; second <= 200; second++) {
      alarm.update(second < 100 ? outage : null, 1_000 * second);
      assertThat(delivered).hasSize(second <= 30 ? 0 : second < 100 ? 1 : 2);
    }

    assertThat(delivered).extracting(Alarm::isFiring).containsExactly(true, false);
  }
}
