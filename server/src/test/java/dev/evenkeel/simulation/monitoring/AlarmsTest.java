package dev.evenkeel.simulation.monitoring;

import static dev.evenkeel.simulation.monitoring.ObservedRegion.MINUTE;
import static dev.evenkeel.simulation.monitoring.ObservedRegion.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.monitoring.Alarm;
import dev.evenkeel.data.monitoring.AlarmKind;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.tools.gameday.disk.CrashLoss;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests when alarms are raised, delivered and resolved, with production timeouts.
@Tag("extended")
@ExtendWith(Silence.class)
class AlarmsTest {
  private static final String UNAVAILABLE = "RegionUnavailable/region";
  private static final String BURN = "ErrorBudgetBurn/table/orders";

  private final ObservedRegion observed = new ObservedRegion(1, 3);

  private long deliveries(String id) {
    return observed.delivered.stream().filter(alarm -> alarm.id().equals(id)).count();
  }

  private void restartOneByOne() {
    for (ZonedNode node : observed.nodes) {
      node.machine().kill();
      observed.calls.sleep(MINUTE);
    }
  }

  @Test
  void theLastNodeDeliversAnOutageWithinAMinute() {
    observed.nodes.get(0).stop();
    observed.nodes.get(1).stop();

    Alarm alarm = observed.awaitDelivery(UNAVAILABLE, true, MINUTE);

    assertThat(alarm.symptom().cause()).isEqualTo("nodes 1, 2 are unreachable");
    assertThat(observed.admin(observed.router, "ListAlarms", "{}").toString())
        .contains(UNAVAILABLE);
    observed.calls.sleep(5 * MINUTE);
    observed.nodes.get(0).resume(false);
    observed.nodes.get(1).resume(false);
    assertThat(observed.awaitDelivery(UNAVAILABLE, false, 2 * MINUTE).sinceMillis())
        .isEqualTo(alarm.sinceMillis());
    observed.calls.sleep(2 * MINUTE);
    assertThat(deliveries(UNAVAILABLE)).isEqualTo(2);
  }

  @Test
  @Tag("slow")
  @Tag("long")
  void onePercentOfErrorsPagesWithinTenMinutesAndOnlyOnce() {
    // Otherwise the region's page could inhibit the table's.
    observed.admin(
        observed.router, "SilenceAlarm", "{'Alarm':'ErrorBudgetBurn/region','Seconds':86400}");
    for (int minute = 0; minute < 30; minute++) {
      observed.reportCalls("good-" + minute, 60_000, 0);
      observed.calls.sleep(MINUTE);
    }
    int reports = 0;
    while (deliveries(BURN) == 0) {
      assertThat(reports).as("ten minutes").isLessThan(60);
      observed.reportCalls("bad-" + reports++, 9_900, 100);
      observed.calls.sleep(10 * SECOND);
    }
    System.out.println("1 % of errors paged after " + 10 * reports + " s");
    assertThat(reports).as("the earlier requests count").isGreaterThan(6);
    assertThat(observed.awaitDelivery(BURN, true, 0).symptom().cause())
        .startsWith("the servers do not see");

    restartOneByOne();
    observed.nodes.forEach(node -> node.losePower(CrashLoss.ARBITRARY, SECOND));
    observed.calls.sleep(2 * MINUTE);
    assertThat(deliveries(BURN)).isEqualTo(1);
    observed.awaitDelivery(BURN, false, 35 * MINUTE);
  }

  @Test
  void aSilenceSurvivesRestartsAndADeliveryIsRetried() {
    observed.admin(
        observed.router, "SilenceAlarm", "{'Alarm':'ErrorBudgetBurn/table','Seconds':3600}");
    restartOneByOne();
    observed.reportCalls("bad", 100, 100);
    observed.awaitDelivery("ErrorBudgetBurn/region", true, MINUTE);
    // Otherwise the region's page would inhibit the table's.
    observed.admin(
        observed.router, "SilenceAlarm", "{'Alarm':'ErrorBudgetBurn/region','Seconds':3600}");
    observed.calls.sleep(MINUTE);
    assertThat(deliveries(BURN)).isZero();

    observed.isWebhookDown = true;
    observed.admin(
        observed.router, "SilenceAlarm", "{'Alarm':'ErrorBudgetBurn/table','Seconds':0}");
    observed.calls.sleep(MINUTE);
    observed.nodes.getFirst().stop();
    observed.isWebhookDown = false;

    observed.awaitDelivery(BURN, true, MINUTE);
  }

  @Test
  void failuresThroughOneNodeMoveItsLeadershipOncePerTenMinutes() {
    observed.canaries.cut((zone, node) -> zone.equals("a") && node == 2);

    Alarm alarm = observed.awaitDelivery("CanaryFailing/endpoint/node-2", true, 2 * MINUTE);

    assertThat(alarm.symptom().cause())
        .isEqualTo("requests fail only through node 2 (http://node-2), from canary zone-a");
    observed.calls.sleep(MINUTE);
    assertThat(observed.delivered)
        .anyMatch(each -> each.mitigation().startsWith("leadership is moved away from node 2"));
    assertThat(observed.leaders(2)).isZero();
    observed.canaries.cut((zone, node) -> zone.equals("a") && node == 3);
    assertThat(
            observed.awaitDelivery("CanaryFailing/endpoint/node-3", true, 2 * MINUTE).mitigation())
        .isEmpty();
    observed.calls.sleep(MINUTE);
    assertThat(observed.leaders(3)).isPositive();

    observed.canaries.cut((_, _) -> false);
    observed.awaitDelivery("CanaryFailing/endpoint/node-3", false, 2 * MINUTE);
    observed.calls.sleep(10 * MINUTE);
    assertThat(observed.leaders(2)).isPositive();
  }

  @Test
  void aSingleWrongValuePages() {
    observed.admin(
        observed.router,
        "ReportObservations",
        "{'Id':'1','Canary':'zone-a','Zone':'a','Observations':[{'Kind':'probe','Endpoint':'http://node-1','Micros':1,'Error':'WrongValue'}]}");

    assertThat(
            observed
                .awaitDelivery("CanaryFailing/endpoint/node-1", true, 19 * SECOND)
                .symptom()
                .toString())
        .contains("WrongValue", "evenkeel scrub");
  }

  @Test
  void aLostZoneRaisesTicketsForItsCanaryAndItsReplicas() {
    observed.canaries.cut((_, node) -> node == 3 && !observed.nodes.getLast().serves());
    observed.nodes.getLast().stop();

    observed.awaitDelivery("CanarySilent/canary/zone-c", true, 4 * MINUTE);
    assertThat(observed.awaitDelivery("UnderReplicated/region", true, 8 * MINUTE).symptom().cause())
        .isEqualTo("node 3 is unreachable");

    observed.nodes.getLast().resume(false);
    observed.awaitDelivery("CanarySilent/canary/zone-c", false, 2 * MINUTE);
    observed.awaitDelivery("UnderReplicated/region", false, 2 * MINUTE);
    assertThat(observed.delivered).noneMatch(alarm -> alarm.symptom().severity().equals("page"));
  }

  @Test
  void aFullDiskAndAWrongClockAreReported() {
    observed.nodes.get(1).machine().jumpClock(TimeUnit.MINUTES.toMicros(7));
    observed.nodes.get(2).machine().disk().fillUpTo(0);

    observed.awaitDelivery("DiskFull/node/3", true, 10 * MINUTE);
    assertThat(observed.awaitDelivery("ClockSkew/node/2", true, 7 * MINUTE).symptom().summary())
        .containsPattern("by [34][0-9][0-9] s");

    observed.nodes.get(2).stop();
    observed.calls.sleep(3 * MINUTE);
    assertThat(deliveries("DiskFull/node/3"))
        .as("not resolved while the node is down")
        .isEqualTo(1);
  }

  @Test
  void aJumpOfAllClocksRaisesNoOtherAlarm() {
    for (int minutes : List.of(30, -45)) {
      observed
          .region
          .nodes()
          .forEach(node -> node.machine().jumpClock(TimeUnit.MINUTES.toMicros(minutes)));
      observed.calls.sleep(5 * MINUTE);
    }

    // The archive cannot tell the repeated times apart, and may report that.
    assertThat(observed.delivered)
        .filteredOn(alarm -> !alarm.symptom().summary().contains("clock was set back"))
        .anyMatch(alarm -> alarm.symptom().is(AlarmKind.CLOCK_JUMPED))
        .allMatch(alarm ->
            alarm.symptom().is(AlarmKind.CLOCK_SKEW) || alarm.symptom().is(AlarmKind.CLOCK_JUMPED));
  }

  /// Run with `-Dalarms.hours=168` for a week.
  @Test
  @Tag("slow")
  @Tag("long")
  void normalOperationPagesNobody() {
    ZonedRegion region = new ZonedRegion(new Simulator(1), 3);
    // Without a time server, simulated clocks drift apart, and a restart can set the median back.
    region.clockError(0);
    ObservedRegion normal = new ObservedRegion(region, false);
    normal.calls.ok(
        "TagResource",
        """
        {"ResourceArn":"arn:aws:dynamodb:local:000000000000:table/orders",
         "Tags":[{"Key":"evenkeel:throttle","Value":"0.2"}]}\
        """);
    normal.load(SECOND, List.copyOf(normal.region.nodes()));
    long restarts = 0;
    for (int hour = 0; hour < Integer.getInteger("alarms.hours", 1); hour++) {
      System.out.println("hour " + hour);
      if (hour % 6 == 0) {
        normal.calls.ok("SplitPartition", "{\"TableName\":\"orders\"}");
        for (ZonedNode process : normal.region.nodes()) {
          process.restartGracefully((4 + 9 * (restarts++ % 7)) * SECOND);
          normal.calls.sleep(2 * MINUTE);
        }
      }
      normal.calls.sleep(60 * MINUTE);
      assertThat(normal.delivered)
          .as("hour %d", hour)
          .noneMatch(alarm -> alarm.symptom().severity().equals("page"));
    }
    assertThat(normal.availability(ObservedRegion.TABLE).toString())
        .containsPattern("Throttling|ThroughputExceeded");
    assertThat(normal.delivered).as("tickets").isEmpty();
  }

  @Test
  void aTestPageComesFromEveryNodeAndReportsEachFailure() {
    observed.nodes.get(1).stop();
    observed.calls.sleep(5 * SECOND);

    assertThat(observed.calls.once(observed.router, "TestAlarms", "{}").body())
        .contains("\"node\":2,\"receiver\":\"\",\"error\":\"the node is unreachable");
    assertThat(deliveries("TestPage/node/1")).isEqualTo(2);
    assertThat(deliveries("TestPage/node/3")).isEqualTo(2);

    observed.isWebhookDown = true;
    assertThat(observed.calls.once(observed.router, "TestAlarms", "{}").body())
        .contains("the webhook is down");
  }
}
