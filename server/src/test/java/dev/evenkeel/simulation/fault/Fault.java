package dev.evenkeel.simulation.fault;

import dev.evenkeel.simulation.FaultTarget;

/// A fault that can be injected into a region of any size.
public interface Fault {
  /// Starts injecting the fault, until the region heals.
  ///
  /// @param meanNanos the mean interval between injections
  void begin(FaultTarget site, long meanNanos);
}
