package dev.evenkeel.simulation.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.SimulatedRecovery;
import dev.evenkeel.simulation.ZonedNode;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// An operator recovers nodes that were only cut off. Every acknowledged write must still be
/// somewhere, and the nodes must say so.
@ExtendWith(Silence.class)
@Tag("extended")
class MistakenRecoveryTest {
  private final LostQuorum run = new LostQuorum(1, 3);
  private final Calls calls = run.calls;

  @BeforeEach
  void loseArchive() {
    run.write(3);
    run.archive.isUnreachable = true;
  }

  @Test
  void healthyNodesKeepTheirLaterWrites() throws IOException {
    run.node(1).stop();
    SimulatedRecovery recovery = new SimulatedRecovery(calls, List.of(run.node(1)));
    assertThat(recovery.confirm(null).summary())
        .anyMatch(line -> line.contains("the catalogue may be outdated"));
    List<ZonedNode> healthy = List.of(run.node(2), run.node(3));
    healthy.forEach(this::restart);
    calls.await("the healthy nodes serve", () -> healthy.stream().allMatch(ZonedNode::serves));
    run.write(10);
    Set<String> acknowledged = calls.scan("left");

    recovery.startSurvivors();
    calls.await("the healthy nodes stop", () -> healthy.stream().noneMatch(ZonedNode::serves));
    run.node(1).stop();
    for (ZonedNode node : healthy) {
      assertThat(node.guards().stopReason())
          .contains("still serving, and holds NEWER DATA", "evenkeel dump", "evenkeel recover");
    }
    recoverAgain(healthy, null);
    Guarantee.KEPT.require(
        acknowledged.size() == 13 && calls.scan("left").equals(acknowledged), "writes are lost");
  }

  @Test
  void separatelyRecoveredNodesStopWritingAndPage() throws IOException {
    calls.region.nodes().forEach(ZonedNode::stop);
    List<ZonedNode> rivals = List.of(run.node(1), run.node(2));
    for (ZonedNode node : rivals) {
      SimulatedRecovery recovery = new SimulatedRecovery(calls, List.of(node));
      recovery.confirm(null);
      recovery.startSurvivors();
    }
    calls.sleep(30 * Calls.SECOND);
    for (ZonedNode node : rivals) {
      assertThat(put(node)).contains("recovered twice");
      assertThat(call(node, "Scan", "{'TableName':'left'}")).contains("\"Count\":3");
      assertThat(call(node, "ListAlarms", "{}")).contains("RecoveredTwice");
    }

    ZonedNode winner = run.node(1);
    run.node(2).stop();
    restart(winner);
    assertThat(put(winner)).as("after a restart").contains("recovered twice");
    winner.stop();
    recoverAgain(List.of(winner), null);
    assertThat(put(winner)).isEqualTo("{}");
  }

  /// The archive keeps the timeline of the recovered cluster, with the users that it had.
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void restoreHasTheUsersOfTheClusterThatContinued(boolean isFromUndone) {
    run.archive.isUnreachable = false;
    calls.ok("iam:CreateUser", "Action=&UserName=alice");
    calls.sleep(5 * Calls.SECOND);
    calls.region.nodes().forEach(ZonedNode::stop);
    SimulatedRecovery recovery = new SimulatedRecovery(calls, List.of(run.node(1)));
    recovery.confirm(run.archive);
    recovery.startSurvivors();
    calls.sleep(10 * Calls.SECOND);
    String undone = timeline();
    run.node(1).stop();
    List<ZonedNode> former = List.of(run.node(2), run.node(3));
    recovery.bringBack(former);
    recoverAgain(former, run.archive);
    calls.ok("iam:DeleteUser", "Action=&UserName=alice");
    calls.ok("iam:CreateUser", "Action=&UserName=bob");
    calls.sleep(10 * Calls.SECOND);
    assertThat(timeline()).isNotEqualTo(undone);
    Calls restored = new Calls(Calls.start(2, 3, 1, it -> it.archiveAll(run.archive)).region);

    restored.ok("RestoreRegion", "{'Region':'%s'}".formatted(isFromUndone ? undone : timeline()));

    assertThat(restored.ok("iam:ListUsers", "Action=").body())
        .as("the restored users")
        .contains("bob")
        .doesNotContain("alice");
  }

  private void recoverAgain(List<ZonedNode> nodes, @Nullable ObjectStore archive) {
    SimulatedRecovery recovery = new SimulatedRecovery(calls, nodes);
    recovery.confirm(archive);
    recovery.startSurvivors();
    recovery.replaceLost();
  }

  private String timeline() {
    return Calls.member(calls.ok("DescribeArchive", "{}"), "timeline");
  }

  private void restart(ZonedNode node) {
    node.stop();
    node.resume(false);
  }

  private String put(ZonedNode node) {
    return call(
        node,
        "PutItem",
        "{'TableName':'left','Item':{'p':{'S':'new'}},'ConditionExpression':'attribute_not_exists(p)'}");
  }

  private String call(ZonedNode node, String operation, String body) {
    calls.await("the node serves", node::serves);
    return calls.once(node, operation, body.replace('\'', '"')).body();
  }
}
