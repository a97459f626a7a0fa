package dev.evenkeel.simulation.fault;

import dev.evenkeel.simulation.ZonedRegion;

/// A fault that applies only to a multi-node cluster.
public interface RegionFault {
  /// Starts injecting the fault, until the region heals.
  ///
  /// @param meanNanos the mean interval between injections
  void begin(ZonedRegion region, long meanNanos);
}
