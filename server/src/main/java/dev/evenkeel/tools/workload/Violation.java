package dev.evenkeel.tools.workload;

/// The cluster has lost data, returned a wrong result, or rejected a valid request.
public final class Violation extends RuntimeException {
  private static final long serialVersionUID = 1L;

  Violation(String message) {
    super(message);
  }
}
