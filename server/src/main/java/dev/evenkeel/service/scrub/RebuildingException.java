package dev.evenkeel.service.scrub;

import java.io.IOException;

/// Thrown when a replica cannot take part in a check because it is being rebuilt.
final class RebuildingException extends IOException {
  private static final long serialVersionUID = 1;

  RebuildingException(String message) {
    super(message);
  }
}
