package dev.evenkeel.simulation.campaign;

import dev.evenkeel.data.model.Feature;
import dev.evenkeel.simulation.ZonedRegion;
import java.util.random.RandomGenerator;

/// Runs a region on the oldest cluster version, and possibly finalizes the upgrade amid the faults.
final class Finalization {
  private static final long FINALIZES_WITHIN_NANOS = 4_000_000_000L;
  private static final long RETRY_NANOS = 200_000_000;

  private final ZonedRegion region;
  private boolean isRequested;

  /// Must be called before the region starts.
  Finalization(ZonedRegion region) {
    this.region = region;
    region.nodes().forEach(node -> node.runVersion(Feature.OLDEST));
  }

  /// Restarts all nodes with the current release.
  void upgradeNodes() {
    region.nodes().forEach(node -> node.runVersion(Feature.NEWEST));
    region.nodes().forEach(node -> node.machine().kill());
  }

  /// Finalizes the upgrade at a random time in two of three runs.
  void schedule(RandomGenerator random) {
    if (random.nextInt(3) > 0) {
      region.simulator().after(random.nextLong(FINALIZES_WITHIN_NANOS), "finalize", this::request);
    }
  }

  /// Whether the region may have left the oldest cluster version.
  boolean isRequested() {
    return isRequested;
  }

  private void request() {
    isRequested = true;
    region.call(
        "FinalizeUpgrade",
        "{}",
        response -> {
          if (response.isOk()) {
            region.hit("simulation.finalized-with-indexes");
          } else {
            region.simulator().after(RETRY_NANOS, "finalize again", this::request);
          }
        });
  }
}
