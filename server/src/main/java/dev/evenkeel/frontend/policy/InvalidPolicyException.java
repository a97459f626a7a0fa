package dev.evenkeel.frontend.policy;

/// A policy document that is malformed or cannot be enforced. The message names the element.
public final class InvalidPolicyException extends Exception {
  private static final long serialVersionUID = 1L;

  InvalidPolicyException(String message) {
    super(message, null, false, false);
  }

  public String reason() {
    return String.valueOf(getMessage());
  }
}
