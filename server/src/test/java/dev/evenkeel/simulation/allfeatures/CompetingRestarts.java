package dev.evenkeel.simulation.allfeatures;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.control.Calls;
import java.util.ArrayList;
import java.util.List;

/// Restarts all storage nodes as Kubernetes may: all request permission to stop at the same time.
/// Afterwards, the operator tests the delivery of alarms.
record CompetingRestarts(Cluster cluster) {
  void run() {
    Calls calls = cluster.calls;
    List<ZonedNode> waiting = new ArrayList<>(cluster.storageNodes());
    boolean isRedundant = waiting.stream().map(ZonedNode::zone).distinct().count() == 3;
    long deadline = calls.simulator.nowNanos() + waiting.size() * 2L * Calls.TIMEOUT;
    while (isRedundant && !waiting.isEmpty()) {
      assertThat(calls.simulator.nowNanos())
          .as("every node gets permission to stop")
          .isLessThan(deadline);
      for (ZonedNode node : cluster.admin.competeToStop(waiting)) {
        node.stopGracefully();
        calls.await("the process exits", () -> !node.machine().isUp());
        node.resume(false);
        waiting.remove(node);
      }
      calls.sleep(Calls.SECOND / 2);
    }
    calls.await("all processes serve", cluster.region::serves);
    calls.ok("TestAlarms", "{}");
    calls.ok("SetLogLevel", "{'Level':'warn'}");
    calls.ok("ListLogLevels", "{}");
  }
}
