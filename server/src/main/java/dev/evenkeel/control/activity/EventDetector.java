package dev.evenkeel.control.activity;

import dev.evenkeel.cluster.catalogue.ClusterVersion;
import dev.evenkeel.control.membership.RegionView;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.replication.storagenode.LocalNodes;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Records in the [Timeline] how this process's view of the cluster changes. Not thread-safe.
public final class EventDetector {
  private static final long PAUSE_MILLIS = 10_000;

  private final RegionView region;
  private final ClusterVersion version;
  private final Timeline timeline;
  private final AtomicBoolean hasCatalogueChanged = new AtomicBoolean(true);

  /// Whether each storage node is reachable, from the first time that it was.
  private final Map<Integer, Boolean> reachable = new TreeMap<>();

  /// The number of partitions of each table and index, by ID.
  private Map<Long, Integer> partitions = new HashMap<>();

  private int clusterVersion;
  private long polledMillis;

  public EventDetector(RegionView region, ClusterVersion version, Timeline timeline) {
    this.region = region;
    this.version = version;
    this.timeline = timeline;
    this.clusterVersion = version.current();
    this.polledMillis = region.peers().time().monotonicMillis();
    region.catalogue().onChange(() -> hasCatalogueChanged.set(true));
  }

  public void poll() {
    timeline.onWatching();
    long previous = polledMillis;
    polledMillis = region.peers().time().monotonicMillis();
    // Just after a pause of this process, all others seem unreachable.
    if (polledMillis - previous < PAUSE_MILLIS) {
      pollNodes();
    }
    if (hasCatalogueChanged.getAndSet(false)) {
      pollPartitions();
    }
    if (clusterVersion != version.current()) {
      clusterVersion = version.current();
      timeline.record("rollout", 0, "the cluster version is now " + clusterVersion);
    }
  }

  private void pollNodes() {
    LocalNodes local = region.localNodes();
    Set<Integer> connected =
        region.connected().stream()
            .filter(node ->
                local.stream().anyMatch(each -> each.self() == node)
                    || local.first().isReachable(node))
            .map(NodeIdentity::node)
            .collect(Collectors.toSet());
    region
        .zones()
        .zones()
        .forEach((node, zone) -> {
          boolean isUp = connected.contains(node);
          @Nullable Boolean wasUp = reachable.get(node);
          if (wasUp != null && wasUp != isUp) {
            timeline.record(
                isUp ? "back" : "lost",
                0,
                "node " + node + " in zone " + zone + (isUp ? " is back" : " is unreachable"));
          }
          if (wasUp != null || isUp) {
            reachable.put(node, isUp);
          }
        });
  }

  private void pollPartitions() {
    Map<Long, Integer> before = partitions;
    partitions = new HashMap<>();
    for (Table table : region.catalogue().tables()) {
      for (Partitioning each : table.partitionings()) {
        partitions.put(each.table(), each.count());
        if (each.count() > before.getOrDefault(each.table(), each.count())) {
          String subject =
              (each.table() == table.id() ? "table " : "an index of table ") + table.name();
          timeline.record(
              "split", table.id(), subject + " was split into " + each.count() + " partitions");
        }
      }
    }
  }
}
