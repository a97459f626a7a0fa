package dev.evenkeel.simulation.fault;

import dev.evenkeel.node.wiring.Database;
import dev.evenkeel.simulation.FaultTarget;
import dev.evenkeel.simulation.SimulatedNode;
import java.util.List;
import java.util.random.RandomGenerator;

/// Fills the disk of the log, the store or both, and frees it after a while. Sometimes all nodes
/// are affected, as if they shared the disk.
public final class FullDisk implements Fault {
  private static final long FULL_NANOS_MAX = 5_000_000_000L;
  private static final int FREE_BYTES_MAX = 1 << 20;

  /// The possible fractions of store writes that fail. On a nearly full disk some writes still
  /// succeed, which interrupts multi-step operations midway.
  private static final double[] FAILURE_RATES = {0, 0.5, 1};

  /// One in this many injections affects all nodes.
  private static final int SHARED_ONE_IN = 4;

  @Override
  public void begin(FaultTarget site, long meanNanos) {
    RandomGenerator random = site.simulator().stream("full disk");
    site.injectRepeatedly(
        "disk full",
        4 * meanNanos,
        () -> {
          boolean isShared = random.nextInt(SHARED_ONE_IN) == 0;
          List<SimulatedNode<Database>> victims =
              isShared ? site.machines() : List.of(site.victim(random));
          site.hit(isShared ? "simulation.shared-disk-full" : "simulation.disk-full");
          victims.forEach(node -> fill(node, random));
          site.simulator()
              .after(
                  random.nextLong(FULL_NANOS_MAX),
                  "room again",
                  () -> victims.forEach(FullDisk::empty));
        });
  }

  private static void fill(SimulatedNode<Database> node, RandomGenerator random) {
    if (random.nextBoolean()) {
      node.disk().fillUpTo(random.nextInt(FREE_BYTES_MAX));
    }
    node.store().writeFailures(FAILURE_RATES[random.nextInt(FAILURE_RATES.length)]);
  }

  private static void empty(SimulatedNode<Database> node) {
    node.disk().faults().capacityBytes(Long.MAX_VALUE);
    node.store().writeFailures(0);
  }
}
