package dev.evenkeel.simulation.replication;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.LivenessMessage;
import dev.evenkeel.cluster.message.ReplicaMessage;
import dev.evenkeel.cluster.routing.RouteMap;
import dev.evenkeel.engine.paxos.Message;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.StorageOptions;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.global.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A node announces its shutdown only after its handovers have arrived, although they use another
/// lane.
@ExtendWith(Silence.class)
class HandoverOrderTest {
  private final List<String> received = new ArrayList<>();
  private final Calls calls =
      new Calls(
          Calls.start(
                  new ZonedRegion(new Simulator(1), 3, World.LOG, new Telemetry()),
                  1,
                  region -> region.storage(new StorageOptions(Duration.ofMinutes(1), 100)))
              .region);

  @Test
  void aHandoverBehindALargeResponseIsNotOvertaken() {
    calls.create("tab");
    calls.ok(
        "PutItem",
        "{'TableName':'tab','Item':{'p':{'S':'k'},'text':{'S':'%s'}}}"
            .formatted("x".repeat(300_000)));
    calls.sleep(2 * Calls.SECOND);
    long group =
        Long.parseLong(Calls.member(calls.ok("ListPartitions", Calls.named("tab")), "partition"));
    ZonedNode leader =
        calls.region.nodes().stream()
            .filter(node -> requireNonNull(requireNonNull(node.storage()).replica(group)).serves())
            .findFirst()
            .orElseThrow();
    calls.region.whenReceived(message -> {
      if (message instanceof LivenessMessage.ShuttingDown) {
        received.add("shutdown");
      } else if (message instanceof ReplicaMessage.Protocol(long of, Message.Resign _)
          && of == group) {
        received.add("handover");
      }
      return message;
    });
    calls.region.network().everyWire(wire -> wire.fairBandwidth(500_000));
    String get = "{'TableName':'tab','Key':{'p':{'S':'k'}},'ConsistentRead':true}";
    calls.region.nodes().forEach(node -> calls.send(node, "GetItem", get, _ -> {}));
    calls.sleep(10 * Calls.MILLI);

    RouteMap routes = requireNonNull(leader.storage()).routes();
    long identity = requireNonNull(leader.storage()).self();
    List<Long> groups =
        requireNonNull(leader.storage()).replicas().stream().map(StorageReplica::group).toList();
    leader.stopGracefully();
    calls.sleep(50 * Calls.MILLI);
    // A node without MemDS loses its routes like this, through requests that it can no longer
    // serve.
    groups.forEach(requireNonNull(routes.directory())::forget);
    groups.forEach(each -> routes.invalidate(each, identity));
    calls.await("the node exits", () -> !leader.machine().isUp());

    assertThat(received).startsWith("handover").contains("shutdown");
  }
}
