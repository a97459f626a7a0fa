package dev.evenkeel.control.status;

import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.engine.storage.StoreGauges;
import dev.evenkeel.platform.telemetry.Metric;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.LocalNodes;
import dev.evenkeel.replication.storagenode.StorageNode;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Exports the state of the ordered stores and disks of this process's storage nodes.
///
/// @param stores the current state of each node's store, by node number
record StoreMetrics(SortedMap<Integer, StoreGauges> stores) {
  static List<Metric> collect(LocalNodes nodes, Zones zones) {
    SortedMap<Integer, StoreGauges> stores = new TreeMap<>();
    Metric free = new Metric("evenkeel_disk_free_bytes", "Free disk space.", Metric.Type.GAUGE);
    Metric catalogue =
        new Metric("evenkeel_catalogue_bytes", "Size of the catalogue.", Metric.Type.GAUGE);
    Metric copied =
        new Metric(
            "evenkeel_replica_copied_bytes",
            "Bytes fetched from other nodes to rebuild or move replicas.",
            Metric.Type.COUNTER);
    for (StorageNode node : nodes) {
      // A router has no zone of replicas, and stores nothing.
      if (!zones.of(node.self()).isEmpty()) {
        int number = NodeIdentity.node(node.self());
        stores.put(number, node.store().gauges());
        copied.add((double) node.jobs().copiedBytes(), "node", Integer.toString(number));
        long bytes = node.log().freeDiskBytes();
        // The maximum means that the space has not been measured yet.
        free.add(
            bytes == Long.MAX_VALUE ? Double.NaN : (double) bytes,
            "node",
            Integer.toString(number));
        @Nullable StorageReplica system = node.replica(SystemPartition.ID);
        if (system != null) {
          catalogue.add((double) system.state().items().bytes(), "node", Integer.toString(number));
        }
      }
    }
    return Stream.concat(Stream.of(free, catalogue, copied), new StoreMetrics(stores).all())
        .toList();
  }

  private Stream<Metric> all() {
    return Stream.of(
        metric(
            "file_bytes",
            "Size of the store's data files.",
            Metric.Type.GAUGE,
            StoreGauges::fileBytes),
        metric(
            "compaction_debt_bytes",
            "Estimated bytes that compactions must rewrite to catch up.",
            Metric.Type.GAUGE,
            StoreGauges::pendingCompactionBytes),
        metric(
            "stalled",
            "1 while the store delays or stops writes, otherwise 0.",
            Metric.Type.GAUGE,
            store -> store.stalledWrites() ? 1 : 0),
        metric(
            "write_stalls",
            "Attempts to write that a stalled store has postponed.",
            Metric.Type.COUNTER,
            StoreGauges::writeStalls),
        metric(
            "cache_hits",
            "Item and page reads that were served from the block cache or a memtable.",
            Metric.Type.COUNTER,
            StoreGauges::cacheHits),
        metric(
            "cache_misses",
            "Item and page reads that needed a block outside the block cache.",
            Metric.Type.COUNTER,
            StoreGauges::cacheMisses));
  }

  private Metric metric(
      String name, String help, Metric.Type type, ToLongFunction<StoreGauges> value) {
    Metric metric = new Metric("evenkeel_store_" + name, help, type);
    stores.forEach(
        (node, store) -> metric.add((double) value.applyAsLong(store), "node", node.toString()));
    return metric;
  }
}
