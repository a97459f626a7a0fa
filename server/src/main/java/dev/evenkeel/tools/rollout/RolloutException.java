package dev.evenkeel.tools.rollout;

/// A reason why a rollout cannot continue as it is.
public final class RolloutException extends Exception {
  private static final long serialVersionUID = 1L;

  private final boolean rollsBack;

  private RolloutException(String reason, boolean rollsBack) {
    super(reason, null, false, false);
    this.rollsBack = rollsBack;
  }

  /// The new version must be rolled back.
  public static RolloutException rollBack(String reason) {
    return new RolloutException(reason, true);
  }

  /// The rollout must wait for the operator.
  public static RolloutException pause(String reason) {
    return new RolloutException(reason, false);
  }

  boolean rollsBack() {
    return rollsBack;
  }

  public String reason() {
    return String.valueOf(getMessage());
  }
}
