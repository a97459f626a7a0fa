package dev.evenkeel.simulation.allfeatures;

import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.control.Calls;
import java.util.List;

/// Fills all disks up to their reserves, and follows `troubleshooting.md`: deletes an item and a
/// table, and then enlarges the disks.
final class FullDisks {
  private FullDisks() {}

  static void run(Cluster cluster) {
    Calls calls = cluster.calls;
    String table = cluster.deployment.unique("large");
    String put = "{'TableName':'%s','Item':{'p':{'S':'%s'}}}";
    calls.create(table);
    calls.ok("PutItem", put.formatted(table, "old"));

    long freeBytes = 7 * cluster.deployment.logOptions.reserveBytes() / 2;
    List<ZonedNode> nodes = cluster.storageNodes();
    calls.until(
        "PutItem",
        put.formatted(table, "new"),
        response -> {
          // Freed log segments would otherwise end the outage.
          nodes.forEach(node -> node.machine().disk().fillUpTo(freeBytes));
          return response.body().contains("are nearly full");
        });
    calls.ok("DeleteItem", "{'TableName':'%s','Key':{'p':{'S':'old'}}}".formatted(table));
    Guarantee.DURABLE.require(!calls.scan(table).contains("old"), "a delete was lost in", table);
    calls.delete(table);
    nodes.forEach(node -> node.machine().disk().faults().capacityBytes(Long.MAX_VALUE));
  }
}
