package dev.evenkeel.simulation.allfeatures;

import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.control.Calls;
import java.util.stream.IntStream;

/// Restarts a node with less memory, and asks it for a table whose replicas would not fit.
final class OversizedTable {
  private static final String NAME = "oversized";
  private static final long SMALL_HEAP = 12 << 20;
  private static final String UNITS = "'WarmThroughput':{'WriteUnitsPerSecond':1000000}";

  private OversizedTable() {}

  static void run(Cluster cluster) {
    String request =
        Calls.creation(
            NAME,
            ",%s,'GlobalSecondaryIndexes':%s"
                .formatted(UNITS, IntStream.range(0, 20).mapToObj(OversizedTable::index).toList()));
    ZonedNode node = cluster.deployment.any(cluster.storageNodes());
    restart(cluster, node, SMALL_HEAP);
    ClientResponse response =
        cluster.calls.until(
            () -> node,
            "CreateTable",
            request,
            each -> each.isOk() || (!each.error().isEmpty() && !each.isServerError()));
    Guarantee.HONEST.require(
        response.body().contains("Not enough memory"), "node", node.number(), response);
    restart(cluster, node, cluster.deployment.simulator.heapBytes());
    String tables = cluster.calls.ok("ListTables", "{}").body();
    Guarantee.HONEST.require(!tables.contains(NAME), "a rejected table exists:", tables);
  }

  private static void restart(Cluster cluster, ZonedNode node, long heapBytes) {
    node.stopGracefully();
    cluster.calls.await("the process exits", () -> !node.machine().isUp());
    node.machine().heapBytes(heapBytes);
    node.resume(false);
  }

  private static String index(int number) {
    return "{'IndexName':'index%d','KeySchema':[{'AttributeName':'p','KeyType':'HASH'}],'Projection':{'ProjectionType':'ALL'},%s}"
        .formatted(number, UNITS);
  }
}
