package dev.evenkeel.platform.telemetry;

import org.jspecify.annotations.Nullable;

/// An unchecked exception that is a normal outcome rather than a bug, such as a rejected request.
/// It has no stack trace.
public abstract class ExpectedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  protected ExpectedException(@Nullable String message) {
    super(message, null, false, false);
  }
}
