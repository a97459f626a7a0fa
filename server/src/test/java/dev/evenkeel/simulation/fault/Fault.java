package dev.evenkeel.simulation.fault;

import dev.evenkeel.simulation.Site;

/// A fault that can be injected into a region of any size.
public interface Fault {
  /// Starts injecting the fault, until the region heals.
  ///
  /// @param meanNanos the mean interval between injections
  void begin(Site site, long meanNanos);
}
