package dev.evenkeel.simulation.campaign;

/// Thrown when a simulation run violates an invariant.
final class FailedRun extends AssertionError {
  private static final long serialVersionUID = 1;

  private final transient Shrinking.FaultSchedule faults;

  /// @param faults the faults that were injected in the run
  FailedRun(String message, Shrinking.FaultSchedule faults, Throwable cause) {
    super(message, cause);
    this.faults = faults;
  }

  Shrinking.FaultSchedule faults() {
    return faults;
  }
}
