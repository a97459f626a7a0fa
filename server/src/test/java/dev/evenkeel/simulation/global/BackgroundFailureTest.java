package dev.evenkeel.simulation.global;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.task.TaskRunner;
import dev.evenkeel.platform.telemetry.CapturedWarnings;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.SimulatedStore;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.control.Calls;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests that failures in the delivery of a table's changes reach the log and the task's gauge.
@Tag("extended")
@ExtendWith(Silence.class)
class BackgroundFailureTest {
  private final World world = new World(new Simulator(1));
  private final Site east = world.start("east", 1, 1, false);
  private final Site west = world.start("west", 1, 1, false);
  private final CapturedWarnings warnings = CapturedWarnings.ofPackage(TaskRunner.class);

  @BeforeEach
  void createTable() {
    world.pairAll();
    east.calls.create(Site.TABLE);
    east.put("old", "original");
  }

  @AfterEach
  void end() {
    warnings.close();
  }

  @Test
  void failingPassIsReportedWithItsCause() {
    world.drop(request -> request.operation().equals("Compare"));
    east.startAdding(west);

    assertReportedUntil(world::heal, "global-replicator", "to west, will retry: .*no response");
  }

  @Test
  void failingCopyOfScalingSettingsIsReported() {
    east.calls.ok(
        "UpdateTable",
        """
        {'TableName':'global','BillingMode':'PROVISIONED',
         'ProvisionedThroughput':{'ReadCapacityUnits':100,'WriteCapacityUnits':100}}
        """);
    east.calls.awaitActive(Site.TABLE);
    String target =
        """
        {'ServiceNamespace':'dynamodb','ResourceId':'table/global',
         'ScalableDimension':'dynamodb:table:WriteCapacityUnits',
        """;
    String policy =
        """
        'PolicyName':'writes','PolicyType':'TargetTrackingScaling',
        'TargetTrackingScalingPolicyConfiguration':{'TargetValue':70,
        'PredefinedMetricSpecification':{'PredefinedMetricType':'DynamoDBWriteCapacityUtilization'}}}
        """;
    east.calls.ok(
        "AutoScaling.RegisterScalableTarget", target + "'MinCapacity':100,'MaxCapacity':200}");
    east.calls.ok("AutoScaling.PutScalingPolicy", target + policy);
    world.drop(request -> request.from().equals("west") && request.operation().equals("Scale"));
    east.startAdding(west);
    east.calls.sleep(20 * Calls.SECOND);

    assertThat(warnings.messages()).anyMatch(each -> each.contains("cannot manage the replicas"));
  }

  @ParameterizedTest
  @CsvSource({
    "global-replicator, cannot replicate table global to west",
    "index-poller, cannot update index byValue"
  })
  void unreadableStoreIsReported(String task, String warning) {
    east.addIndex();
    east.calls.sleep(5 * Calls.SECOND);
    east.addReplica(west);
    SimulatedStore store = east.calls.anyProcess().machine().store();
    east.put("delivered", "value");
    west.awaitValue("delivered", "value");
    store.whenPut((_, value) -> {
      if (new String(value, StandardCharsets.ISO_8859_1).contains("unreadable")) {
        store.whenPut((_, _) -> {});
        world.simulator.after(0, "fault", () -> store.readFailures(1));
      }
    });
    east.put("new", "unreadable");

    assertReportedUntil(() -> store.readFailures(0), task, warning);
  }

  @Test
  void failingTrimIsReported() {
    east.calls.create(
        "streamed", ",'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'KEYS_ONLY'}");
    east.calls.ok("PutItem", "{'TableName':'streamed','Item':{'p':{'S':'k'}}}");
    SimulatedStore store = east.calls.anyProcess().machine().store();
    store.readFailures(1);

    assertReportedUntil(() -> store.readFailures(0), "change-retention", "cannot trim");
  }

  private void assertReportedUntil(Runnable repair, String task, String warning) {
    String healthy = "evenkeel_task_failing_seconds{task=\"" + task + "\"} 0.0\n";
    east.calls.sleep(20 * Calls.SECOND);
    assertThat(warnings.messages()).anyMatch(each -> each.matches(".*" + warning + ".*"));
    assertThat(east.calls.region.telemetry().scrape()).doesNotContain(healthy);

    repair.run();
    east.calls.sleep(10 * Calls.SECOND);
    assertThat(east.calls.region.telemetry().scrape()).contains(healthy);
  }
}
