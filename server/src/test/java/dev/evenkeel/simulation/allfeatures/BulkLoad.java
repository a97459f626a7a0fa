package dev.evenkeel.simulation.allfeatures;

import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.platform.runtime.MemoryBucket;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.control.BulkPuts;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.control.ExportedTables;
import java.util.List;
import java.util.Map;

/// Loads a table with a bulk put, while a client overwrites the items that have just arrived.
final class BulkLoad {
  private static final int ITEMS = 3_000;

  /// The client overwrites every item with a multiple of this number.
  private static final int STRIDE = 50;

  private final Cluster cluster;
  private final Deployment all;
  private final BulkPuts puts;
  private final String table;

  /// The items that the client has overwritten are those below this number.
  private int overwritten;

  BulkLoad(Cluster cluster) {
    this.cluster = cluster;
    this.all = cluster.deployment;
    this.puts =
        new BulkPuts(
            cluster.calls, MemoryBucket.in(cluster.bucket.store().objects, ExportedTables.BUCKET));
    this.table = all.unique("loaded");
  }

  void run() {
    cluster.calls.create(table);
    puts.uploadItems(table, ITEMS);
    String job = puts.start(BulkPuts.request(table, table, BulkPuts.SLOW));
    follow(job, all.random.nextInt(STRIDE, ITEMS / 2));
    if (all.random.nextBoolean()) {
      cluster.split(table);
      follow(job, overwritten + 2 * STRIDE);
    }
    all.noteArchiveDelay(cluster);
    all.any(List.of(Trouble.POWER_FAILURE, Trouble.NODE_CRASH, Trouble.PAUSED_MAJORITY))
        .begin(cluster)
        .run();
    boolean cancels = all.random.nextInt(4) == 0;
    follow(job, cancels ? overwritten + STRIDE : ITEMS);
    if (cancels) {
      cluster.definite("CancelBulkOperation", job);
    }
    cluster.awaitJob("DescribeBulkOperation", job, "IN_PROGRESS");
    check(cluster.awaitJob("DescribeBulkOperation", job, "CANCELLING"), cancels);
    cluster.calls.delete(table);
  }

  /// Overwrites the items below a number, unless the bulk put ends without them.
  private void follow(String job, int upTo) {
    long deadline = all.simulator.nowNanos() + 2 * Calls.TIMEOUT;
    while (overwritten < upTo) {
      if (puts.overwrite(table, overwritten)) {
        overwritten += STRIDE;
      } else if (cluster.calls.once("DescribeBulkOperation", job).body().contains("EndTime")) {
        return;
      } else {
        Guarantee.JOBS_END.require(all.simulator.nowNanos() < deadline, job, "has stalled");
        all.sleep(20 * Calls.MILLI);
      }
    }
  }

  private void check(ClientResponse end, boolean wasCancelled) {
    Map<String, String> items = puts.items(table);
    String status = BulkPuts.status(end);
    boolean isComplete = status.equals("COMPLETED");
    Guarantee.BULK.require(isComplete || (status.equals("CANCELLED") && wasCancelled), end);
    for (int i = 0; i < ITEMS; i++) {
      String value = items.getOrDefault(BulkPuts.key(i), "nothing");
      if (i % STRIDE == 0 && i < overwritten) {
        Guarantee.BULK.require(
            "client".equals(value), BulkPuts.key(i), "was overwritten with", value);
      } else if (i != overwritten) {
        Guarantee.BULK.require(
            value.equals("nothing") ? !isComplete : value.equals("bulk"),
            BulkPuts.key(i),
            "has",
            value,
            end);
      }
    }
    Guarantee.BULK.require(
        !isComplete
            || (items.size() == ITEMS
                && end.body().contains("\"ProcessedItemCount\":" + ITEMS + ",")),
        items.size(),
        "items after",
        end);
    all.sleep(2 * Calls.SECOND);
    Map<String, String> later = puts.items(table);
    Guarantee.BULK.require(later.keySet().equals(items.keySet()), "items arrived after", end);
  }
}
