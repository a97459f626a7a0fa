package dev.evenkeel.simulation.monitoring;

import static dev.evenkeel.simulation.monitoring.ObservedRegion.MINUTE;
import static dev.evenkeel.simulation.monitoring.ObservedRegion.SECOND;
import static dev.evenkeel.simulation.monitoring.ObservedRegion.TABLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.tools.client.Responses;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Compares the console's charts with a known load.
@Tag("extended")
@ExtendWith(Silence.class)
class ActivityTest {
  private final ObservedRegion observed = new ObservedRegion(1, 3);

  /// Returns the intervals of the last seconds, as the router reports them.
  private List<Map<String, AttributeValue>> intervals(String table, int seconds) {
    List<Map<String, AttributeValue>> all = Responses.objects(report(table).get("intervals"));
    return all.subList(all.size() - seconds / 10, all.size());
  }

  private Map<String, AttributeValue> report(String table) {
    return observed.admin(
        observed.router,
        "DescribeActivity",
        table.isEmpty() ? "{}" : "{'TableName':'" + table + "'}");
  }

  private static double sum(List<Map<String, AttributeValue>> objects, String member) {
    return objects.stream()
        .mapToDouble(each ->
            each.get(member) instanceof AttributeValue.N(var number) ? number.doubleValue() : 0)
        .sum();
  }

  private List<String> events() {
    return Responses.objects(report("").get("events")).stream()
        .map(each -> Responses.text(each.get("message")))
        .toList();
  }

  @Test
  void ratesMatchTheLoadAcrossASplitAndBelongToOneTable() {
    observed.load(SECOND / 10, List.copyOf(observed.region.nodes()));
    observed.calls.sleep(MINUTE);
    observed.admin(observed.router, "SplitPartition", "{'TableName':'orders'}");
    observed.calls.sleep(MINUTE);

    for (Map<String, AttributeValue> interval : intervals(TABLE, 30)) {
      List<Map<String, AttributeValue>> partitions = Responses.objects(interval.get("partitions"));
      assertThat(sum(List.of(interval), "writeUnits")).isCloseTo(10, within(0.5));
      // Nodes end an interval up to a second apart, which shows if a partition changes its leader.
      assertThat(sum(partitions, "writeUnits")).isCloseTo(10, within(1.5));
      assertThat(partitions).hasSize(4);
      assertThat(sum(partitions, "to") - sum(partitions, "from")).isCloseTo(1, within(1e-5));
    }
    assertThat(sum(intervals("", 30), "writes") / 3).isCloseTo(10, within(0.5));
    assertThat(events()).containsExactly("table orders was split into 4 partitions");

    observed.isLoading = false;
    observed.admin(observed.router, "DeleteTable", "{'TableName':'orders'}");
    observed.calls.sleep(MINUTE);
    observed.calls.create(TABLE);
    observed.calls.sleep(SECOND);
    assertThat(sum(intervals(TABLE, 180), "writeUnits")).isZero();
  }

  @Test
  void recordsBeginAgainOnlyWhenTheyAreLost() {
    observed.calls.sleep(MINUTE);
    long events = Responses.number(report("").get("eventsSinceMillis"));
    long requests = requestsSince();
    assertThat(List.of(events, requests)).allMatch(millis -> millis > 0);

    for (ZonedNode node : observed.nodes) {
      node.restartGracefully();
      observed.calls.sleep(MINUTE);
    }
    assertThat(Responses.number(report("").get("eventsSinceMillis"))).isEqualTo(events);
    assertThat(requestsSince()).isGreaterThan(requests + 120_000);

    observed.nodes.forEach(ZonedNode::stop);
    observed.nodes.forEach(node -> node.resume(false));
    observed.calls.sleep(MINUTE);
    assertThat(Responses.number(report("").get("eventsSinceMillis")))
        .isGreaterThan(events + 180_000);
  }

  private long requestsSince() {
    return Responses.number(
        observed.admin(observed.router, "DescribeSlowRequests", "{}").get("recordedSinceMillis"));
  }

  @Test
  void historySurvivesARollingRestartAndContinuesWithoutAQuorum() {
    observed.load(SECOND / 10, List.of(observed.router));
    observed.calls.sleep(MINUTE);
    observed.region.network().isolate(1);
    observed.region.network().isolate(2);
    observed.calls.sleep(MINUTE);
    assertThat(sum(intervals("", 20), "failures") / 2).isCloseTo(10, within(1.0));
    assertThat(events())
        .contains("node 1 in zone a is unreachable", "node 2 in zone b is unreachable");

    observed.region.network().heal();
    observed.calls.sleep(MINUTE);
    double failures = sum(intervals("", 180), "failures");
    for (ZonedNode node : observed.nodes) {
      node.restartGracefully();
      observed.calls.sleep(MINUTE);
    }
    assertThat(sum(intervals("", 360), "failures")).isGreaterThanOrEqualTo(failures);
  }
}
