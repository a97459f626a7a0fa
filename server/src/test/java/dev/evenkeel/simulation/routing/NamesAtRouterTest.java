package dev.evenkeel.simulation.routing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.cluster.message.MultiReadOutcome;
import dev.evenkeel.cluster.message.RoutingMessage;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.simulation.OneGroup;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.workload.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests that a router immediately sees a table created through another node, whether or not MemDS
/// can serve the change.
@ExtendWith(Silence.class)
@Tag("extended")
class NamesAtRouterTest {
  private static final String ORDERS = "{\"TableName\":\"orders\"}";

  private final Calls calls = Calls.start(1, 3, 1, ZonedRegion::addRouter);
  private final List<ZonedNode> nodes = List.copyOf(calls.region.nodes());

  private void assertFoundAtOnce() {
    calls.sleep(3 * Calls.SECOND);
    assertThat(calls.once(nodes.getLast(), "DescribeTable", ORDERS).error())
        .isEqualTo("ResourceNotFoundException");
    OneGroup.assertOk(calls.once(nodes.getFirst(), "CreateTable", Session.creation("orders")));
    OneGroup.assertOk(calls.once(nodes.getLast(), "DescribeTable", ORDERS));
  }

  @Test
  void memDsServesChangesInsteadOfTheSystemPartition() {
    long[] since = new long[1];
    calls.region.whenReceived(message -> {
      if (message instanceof RoutingMessage.CatalogueAt(long position) && since[0] == 0) {
        since[0] = position;
      }
      return message;
    });
    assertFoundAtOnce();
    StorageNode router = Objects.requireNonNull(nodes.getLast().storage());
    List<MultiReadOutcome.Updates> received = new ArrayList<>();

    nodes
        .getLast()
        .machine()
        .fork(
            "names",
            () ->
                received.add(
                    router
                        .routeService()
                        .catalogueUpdates(
                            since[0],
                            _ -> {
                              throw new AssertionError("the system partition is asked");
                            })));
    calls.await(() -> !received.isEmpty());

    assertThat(received.getFirst().keys())
        .contains(
            new Bytes(
                StoredKeys.item(SystemPartition.ID, new AttributeValue.S("table/orders"), null)));
  }

  @Test
  void systemPartitionServesChangesWhenMemDsCannot() {
    calls.region.whenReceived(message ->
        message instanceof RoutingMessage.CatalogueAt
            ? new RoutingMessage.CatalogueAt(0)
            : message);

    assertFoundAtOnce();
  }
}
