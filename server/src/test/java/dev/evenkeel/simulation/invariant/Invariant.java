package dev.evenkeel.simulation.invariant;

/// A condition that must hold after every simulation step.
public interface Invariant {
  /// @throws AssertionError if the invariant is violated
  void check();
}
