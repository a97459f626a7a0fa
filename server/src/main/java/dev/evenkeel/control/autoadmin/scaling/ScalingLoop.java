package dev.evenkeel.control.autoadmin.scaling;

import dev.evenkeel.cluster.admission.HashRing;
import dev.evenkeel.cluster.catalogue.ScalingStore;
import dev.evenkeel.cluster.catalogue.Tombstones;
import dev.evenkeel.control.membership.RegionView;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.replication.storagenode.StorageNode;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/// Reports consumed capacity to [AutoScaling] every minute. It covers the tables and indexes for
/// which a local node is the global admission control server. Each has exactly one such server,
/// which receives usage reports from all routers.
public final class ScalingLoop {
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final double NANOS = 1e9;

  private final RegionView region;
  private final AutoScaling scaling;
  private final Clock clock;
  private final BackgroundTask task;

  /// When the previous interval ended. Accessed only by the background task.
  private long since;

  public ScalingLoop(
      Clock clock, RegionView region, ScalingStore scalingStore, Tombstones tombstones) {
    this.region = region;
    this.clock = clock;
    this.since = clock.monotonicNanos();
    this.scaling = new AutoScaling(region.catalogue(), scalingStore, tombstones, clock);
    this.task = BackgroundTask.every("auto-scaling", MINUTE, this::runOnce);
  }

  public BackgroundTask task() {
    return task;
  }

  private void runOnce() {
    long now = clock.monotonicNanos();
    double seconds = (now - since) / NANOS;
    since = now;
    Map<Long, Long> consumed = new HashMap<>();
    for (StorageNode node : region.localNodes()) {
      node.admission()
          .consumed()
          .forEach((meter, halves) -> consumed.merge(meter, halves, Long::sum));
    }
    HashRing ring = new HashRing(region.peers().admissionServers());
    scaling.onMinute(consumed, seconds, meter -> isServedLocally(ring, meter));
  }

  private boolean isServedLocally(HashRing ring, long meter) {
    Long server = ring.server(meter);
    return region.localNodes().stream().anyMatch(node -> Long.valueOf(node.self()).equals(server));
  }
}
