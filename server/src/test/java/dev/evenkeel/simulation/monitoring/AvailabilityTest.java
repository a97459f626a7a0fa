package dev.evenkeel.simulation.monitoring;

import static dev.evenkeel.simulation.monitoring.ObservedRegion.MINUTE;
import static dev.evenkeel.simulation.monitoring.ObservedRegion.SECOND;
import static dev.evenkeel.simulation.monitoring.ObservedRegion.TABLE;
import static dev.evenkeel.simulation.monitoring.ObservedRegion.total;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.gameday.disk.CrashLoss;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Compares the reported availability with a client's own count.
@Tag("extended")
@ExtendWith(Silence.class)
class AvailabilityTest {
  private static List<String> incomplete(Map<String, AttributeValue> report) {
    return Responses.objects(report.get("incomplete")).stream()
        .flatMap(window -> Responses.elements(window.get("processes")).stream())
        .map(Responses::text)
        .distinct()
        .toList();
  }

  @Test
  void everyResponseIsCountedOnceThroughAnOutageAndRestarts() {
    ObservedRegion observed = new ObservedRegion(1, 3);
    observed.load(SECOND / 4, List.copyOf(observed.region.nodes()));
    observed.calls.sleep(2 * MINUTE);
    observed.region.network().isolate(1);
    observed.region.network().isolate(2);
    observed.calls.sleep(2 * MINUTE);
    observed.region.network().heal();
    for (ZonedNode process : observed.region.nodes()) {
      observed.calls.sleep(MINUTE);
      process.restartGracefully();
    }
    observed.calls.sleep(MINUTE);
    observed.isLoading = false;
    observed.calls.sleep(6 * MINUTE);
    // After a power failure, only the stored history remains.
    observed.nodes.forEach(node -> node.losePower(CrashLoss.ARBITRARY, SECOND));
    observed.calls.sleep(MINUTE / 4);

    assertThat(observed.failures).isGreaterThan(100);
    for (String table : List.of(TABLE, "")) {
      Map<String, AttributeValue> report = observed.availability(table);
      assertThat(total(report, "server", "write", "requests")).isEqualTo(observed.responses);
      assertThat(total(report, "server", "write", "failures")).isEqualTo(observed.failures);
      assertThat(total(report, "server", "read", "requests")).isZero();
      assertThat(incomplete(report)).doesNotContain("router 4");
    }
    assertThat(total(observed.availability(""), "canary", "write", "failures")).isPositive();
  }

  @Test
  void aRequestCountsOnceForTheRegionAndForEachOfItsTables() {
    ObservedRegion observed = new ObservedRegion(5, 3);
    observed.calls.create("other");
    String key = "{'p':{'S':'a'}}";
    String put = "{'Put':{'TableName':'%s','Item':{'p':{'S':'%s'}}}}";
    observed.admin(
        observed.router,
        "TransactWriteItems",
        "{'TransactItems':[%s,%s,%s]}"
            .formatted(
                put.formatted(TABLE, "a"), put.formatted(TABLE, "b"), put.formatted("other", "a")));
    observed.admin(
        observed.router,
        "BatchGetItem",
        "{'RequestItems':{'orders':{'Keys':[%s]},'other':{'Keys':[%s]}}}".formatted(key, key));
    observed.admin(observed.router, "ExecuteStatement", "{'Statement':'SELECT * FROM orders'}");
    observed.admin(
        observed.router,
        "Scan",
        "{'TableName':'arn:aws:dynamodb:local:000000000000:table/orders'}");
    observed.calls.once(observed.router, "Scan", "{\"TableName\":\"nosuch\"}");
    observed.calls.sleep(10 * SECOND);

    assertThat(Stream.of("", TABLE, "other").map(observed::availability))
        .extracting(each ->
            total(each, "server", "read", "requests")
                + "/"
                + total(each, "server", "write", "requests"))
        .containsExactly("4/1", "3/1", "1/1");
  }

  @Test
  @Tag("slow")
  @Tag("long")
  void aCrashMakesItsWindowIncomplete() {
    ObservedRegion observed = new ObservedRegion(2, 3);
    observed.load(SECOND / 4, List.of(observed.nodes.getFirst(), observed.nodes.getLast()));
    observed.calls.sleep(MINUTE);
    assertThat(incomplete(observed.availability(TABLE))).isEmpty();

    observed.nodes.getFirst().machine().kill();
    observed.calls.sleep(MINUTE);
    observed.isLoading = false;
    observed.calls.sleep(20 * MINUTE);

    Map<String, AttributeValue> report = observed.availability(TABLE);
    assertThat(incomplete(report)).containsExactly("node 1");
    assertThat(total(report, "server", "write", "requests"))
        .as("all but the last five seconds")
        .isBetween(observed.responses - 11, observed.responses);
    assertThat(Responses.number(report.get("measuredWindows"))).isBetween(1L, 2L);
    assertThat(Responses.objects(report.get("unknown"))).as("before and after the load").hasSize(2);
  }

  @Test
  void clientReportsCountOnceAndTheHistoryFollowsTheName() {
    ObservedRegion observed = new ObservedRegion(3, 3);
    observed.reportCalls("first", 100, 1);
    observed.reportCalls("first", 100, 1);
    observed.calls.sleep(MINUTE);
    observed.calls.delete(TABLE);
    assertThat(total(observed.availability(TABLE), "client", "write", "requests")).isEqualTo(101);

    observed.calls.create(TABLE);
    observed.calls.sleep(12 * MINUTE);
    observed.admin(
        observed.router,
        "ReportObservations",
        "{'Id':'late','Observations':[{'Kind':'call','Operation':'PutItem','Table':'orders','Micros':1,'AgeSeconds':780,'Error':'x','Status':502}]}");
    observed.calls.sleep(MINUTE);

    Map<String, AttributeValue> report = observed.availability(TABLE);
    assertThat(total(report, "client", "write", "requests")).isEqualTo(102);
    assertThat(total(report, "client", "write", "failures")).isEqualTo(2);
    assertThat(incomplete(report)).isEmpty();
    assertThat(
            observed
                .calls
                .once(observed.router, "DescribeAvailability", "{\"TableName\":\"nosuch\"}")
                .error())
        .isEqualTo("ResourceNotFoundException");
  }

  @Test
  void everyNodeLeadsACanaryPartitionAndInternalTablesAreHidden() {
    ObservedRegion observed = new ObservedRegion(4, 7);

    assertThat(
            Responses.objects(
                observed.admin(observed.router, "DescribeCanaries", "{}").get("targets")))
        .extracting(each -> Responses.number(each.get("leader")))
        .containsExactly(1L, 2L, 3L, 4L, 5L, 6L, 7L);
    assertThat(
            Responses.objects(
                observed.admin(observed.router, "DescribeCanaries", "{}").get("paths")))
        .as("three zones by eight endpoints")
        .hasSize(24)
        .allMatch(path -> Responses.number(path.get("failures")) == 0);
    assertThat(observed.calls.ok("ListTables", "{}").body())
        .isEqualTo("{\"TableNames\":[\"orders\"]}");
    assertThat(
            observed
                .calls
                .ok("DescribeTimeToLive", "{\"TableName\":\"evenkeel.internal.availability\"}")
                .body())
        .contains("ENABLED");
  }
}
