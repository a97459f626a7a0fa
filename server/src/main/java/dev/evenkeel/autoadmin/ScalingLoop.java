package dev.evenkeel.autoadmin;

import dev.evenkeel.admission.HashRing;
import dev.evenkeel.catalogue.Scalings;
import dev.evenkeel.environment.Clock;
import dev.evenkeel.environment.Environment;
import dev.evenkeel.environment.Routine;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.storagenode.StorageNode;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/// Reports consumed capacity to [AutoScaling] every minute. It covers the tables and indexes for
/// which a local node is the global admission control server. Each has exactly one such server,
/// which receives usage reports from all routers.
final class ScalingLoop implements AutoCloseable {
  private static final System.Logger LOGGER = System.getLogger(ScalingLoop.class.getName());
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final double NANOS = 1e9;

  private final RegionView region;
  private final AutoScaling scaling;
  private final Clock clock;
  private final Routine routine;

  /// When the previous interval ended. Accessed only by the background task.
  private long since;

  ScalingLoop(
      Environment environment, RegionView region, Scalings scalings, DroppedNumbers dropped) {
    this.region = region;
    this.clock = environment.clock();
    this.scaling = new AutoScaling(region.catalogue(), scalings, dropped, clock);
    this.routine = new Routine(environment.tasks(), "auto-scaling", MINUTE, this::look);
  }

  void start() {
    since = clock.monotonicNanos();
    routine.start();
  }

  @Override
  public void close() {
    routine.close();
  }

  private void look() {
    long now = clock.monotonicNanos();
    double seconds = (now - since) / NANOS;
    since = now;
    Map<Long, Long> consumed = new HashMap<>();
    for (StorageNode node : region.here()) {
      node.consumed().forEach((meter, halves) -> consumed.merge(meter, halves, Long::sum));
    }
    HashRing ring = new HashRing(region.peers().admitting());
    try {
      scaling.passed(consumed, seconds, meter -> isFollowedHere(ring, meter));
    } catch (ApiException e) {
      LOGGER.log(System.Logger.Level.INFO, "auto scaling postponed by a minute: " + e.getMessage());
    }
  }

  private boolean isFollowedHere(HashRing ring, long meter) {
    Long server = ring.server(meter);
    return region.here().stream().anyMatch(node -> Long.valueOf(node.self()).equals(server));
  }
}
