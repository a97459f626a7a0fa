package dev.evenkeel.engine.storage;

import java.io.IOException;

/// Thrown when a write would have to wait for pending flushes or compactions. The same write may
/// succeed shortly afterwards.
public final class StalledStoreException extends IOException {
  private static final long serialVersionUID = 1;

  public StalledStoreException(String message) {
    super(message);
  }
}
