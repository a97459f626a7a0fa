package dev.evenkeel.simulation.campaign;

/// Thrown when a simulation run violates an invariant.
final class FailedRun extends AssertionError {
  private static final long serialVersionUID = 1;

  private final transient Shrinking.Strikes strikes;

  /// @param strikes the faults that were injected in the run
  FailedRun(String message, Shrinking.Strikes strikes, Throwable cause) {
    super(message, cause);
    this.strikes = strikes;
  }

  Shrinking.Strikes strikes() {
    return strikes;
  }
}
