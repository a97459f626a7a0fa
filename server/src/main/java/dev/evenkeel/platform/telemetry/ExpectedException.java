package dev.evenkeel.platform.telemetry;

/// An unchecked exception that is a normal outcome rather than a bug, such as a rejected request.
/// It has no stack trace.
public abstract class ExpectedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  protected ExpectedException(String message) {
    super(message, null, false, false);
  }
}
