package dev.evenkeel.platform.environment;

import java.io.IOException;

/// An [ObjectStore] has no space for an object.
public final class StoreFullException extends IOException {
  private static final long serialVersionUID = 1;

  public StoreFullException(String message) {
    super(message);
  }

  public StoreFullException(String message, Throwable cause) {
    super(message, cause);
  }
}
