package dev.evenkeel.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.control.Calls;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// An operator starts a node on the wrong directory, and the power fails at each of its first disk
/// operations. The node must never serve, and the directory must stay usable in its own place.
@ExtendWith(Silence.class)
@Tag("extended")
class MisplacedDirectoryTest {
  private static final int OPERATIONS = 90;

  private final Calls calls = start(ZonedRegion.growing(new Simulator(1), 3, ZonedRegion.LOG));
  private final ZonedNode node = nodeOf(calls, 1);

  private static Calls start(ZonedRegion region) {
    region.nodes().forEach(each -> each.guards().runAt("node-" + each.number(), "original"));
    Calls calls = new Calls(region);
    calls.startRegion();
    calls.create("things");
    calls.ok("PutItem", "{'TableName':'things','Item':{'p':{'S':'a'}}}");
    calls.sleep(2 * Calls.SECOND);
    return calls;
  }

  private static ZonedNode nodeOf(Calls calls, int number) {
    return List.copyOf(calls.region.nodes()).get(number - 1);
  }

  @Test
  void aMovedDirectoryStarts() {
    for (int operation = 0; operation < OPERATIONS; operation++) {
      node.stop();
      node.guards().runAt("host-" + operation, "original");
      startWithPowerLoss(operation);
      awaitServing();
    }
  }

  @Test
  void aCloneIsRefusedWithoutAWrite() throws IOException {
    node.stop();
    node.guards().runAt("elsewhere", "other");
    assertRefusedWithoutAWrite("it would join the original cluster");

    node.guards().unblock();
    node.resume(false);
    awaitServing();
  }

  @Test
  void theDirectoryOfAnotherNodeIsRefusedWithoutAWrite() {
    ZonedNode other = nodeOf(calls, 2);
    List.of(node, other).forEach(ZonedNode::stop);
    node.putBack(other.copyDirectory());
    assertRefusedWithoutAWrite("belongs to node 2");
  }

  @Test
  void anOldCopyNeverServes() {
    node.stop();
    RegionCopy.Directory old = node.copyDirectory();
    node.resume(false);
    awaitServing();
    assertAlwaysRefused(old, "old copy");
    assertRefusedWithoutAWrite("old copy");
  }

  @Test
  @Tag("slow")
  @Tag("long")
  void aForeignDirectoryStillWorksAtHome() {
    Calls foreign = start(ZonedRegion.growing(new Simulator(2), 3, ZonedRegion.LOG));
    ZonedNode owner = nodeOf(foreign, 1);
    owner.stop();
    node.guards().runAt("node-1", "other");
    assertAlwaysRefused(owner.copyDirectory(), "belongs to cluster");

    owner.putBack(node.copyDirectory());
    owner.guards().runAt("moved", "original");
    owner.resume(false);
    foreign.await("the owner serves", owner::serves);
  }

  @Test
  void aFormerMemberNeverServes() {
    calls.region.nodes().forEach(ZonedNode::stop);
    SimulatedRecovery recovery = new SimulatedRecovery(calls, List.of(nodeOf(calls, 2)));
    recovery.confirm(null);
    recovery.startSurvivors();
    assertAlwaysRefused(node.copyDirectory(), "may hold NEWER DATA");
    assertRefusedWithoutAWrite("may hold NEWER DATA");
  }

  private void assertAlwaysRefused(RegionCopy.Directory directory, String reason) {
    for (int operation = 0; operation < OPERATIONS; operation++) {
      node.stop();
      node.putBack(directory);
      startWithPowerLoss(operation);
      calls.await("the node stops", () -> node.isStopped() || node.serves());
      assertThat(node.guards().stopReason())
          .as("after a power loss at operation %d", operation)
          .contains(reason);
    }
    node.machine().disk().faults().heal();
    assertThat(calls.scan("things")).containsExactly("a");
  }

  private void assertRefusedWithoutAWrite(String reason) {
    List<String> before = node.machine().disk().files();
    List<String> written = new ArrayList<>();
    node.machine().disk().whenWritten((name, _) -> written.add(name));
    node.resume(false);
    calls.await("the node stops", node::isStopped);
    assertThat(node.guards().stopReason()).contains(reason);
    assertThat(written).isEmpty();
    assertThat(node.machine().disk().files()).isEqualTo(before);
  }

  private void startWithPowerLoss(int operation) {
    node.machine().disk().faults().powerLossAtOperation(operation + 1);
    node.resume(false);
  }

  private void awaitServing() {
    calls.await("the node serves", node::serves);
    assertThat(calls.scan("things")).containsExactly("a");
  }
}
