package dev.evenkeel.control.autoadmin.scaling;

import dev.evenkeel.cluster.admission.HashRing;
import dev.evenkeel.cluster.catalogue.ScalingStore;
import dev.evenkeel.cluster.catalogue.Tombstones;
import dev.evenkeel.control.membership.RegionView;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.task.Routine;
import dev.evenkeel.replication.storagenode.StorageNode;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/// Reports consumed capacity to [AutoScaling] every minute. It covers the tables and indexes for
/// which a local node is the global admission control server. Each has exactly one such server,
/// which receives usage reports from all routers.
public final class ScalingLoop implements AutoCloseable {
  private static final System.Logger LOGGER = System.getLogger(ScalingLoop.class.getName());
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final double NANOS = 1e9;

  private final RegionView region;
  private final AutoScaling scaling;
  private final Clock clock;
  private final Routine routine;

  /// When the previous interval ended. Accessed only by the background task.
  private long since;

  public ScalingLoop(
      Environment environment,
      RegionView region,
      ScalingStore scalingStore,
      Tombstones tombstones) {
    this.region = region;
    this.clock = environment.clock();
    this.scaling = new AutoScaling(region.catalogue(), scalingStore, tombstones, clock);
    this.routine = new Routine(environment.tasks(), "auto-scaling", MINUTE, this::runOnce);
  }

  public void start() {
    since = clock.monotonicNanos();
    routine.start();
  }

  @Override
  public void close() {
    routine.close();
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
    try {
      scaling.onMinute(consumed, seconds, meter -> isServedLocally(ring, meter));
    } catch (ApiException e) {
      LOGGER.log(System.Logger.Level.INFO, "auto scaling postponed by a minute: " + e.getMessage());
    }
  }

  private boolean isServedLocally(HashRing ring, long meter) {
    Long server = ring.server(meter);
    return region.localNodes().stream().anyMatch(node -> Long.valueOf(node.self()).equals(server));
  }
}
