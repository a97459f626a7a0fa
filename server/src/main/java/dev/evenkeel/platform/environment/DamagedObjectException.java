package dev.evenkeel.platform.environment;

import java.io.IOException;

/// An object is missing or corrupt. Unlike other failures of an [ObjectStore], a retry does not
/// help.
public final class DamagedObjectException extends IOException {
  private static final long serialVersionUID = 1;

  public DamagedObjectException(String message) {
    super(message);
  }

  public DamagedObjectException(String message, Throwable cause) {
    super(message, cause);
  }
}
