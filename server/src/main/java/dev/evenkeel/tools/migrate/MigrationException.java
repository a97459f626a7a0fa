package dev.evenkeel.tools.migrate;

import dev.evenkeel.tools.client.ClientException;
import java.io.IOException;

/// A failure that stops a migration. The message is for the user.
public final class MigrationException extends IOException {
  private static final long serialVersionUID = 1L;

  MigrationException(String message) {
    super(message);
  }

  MigrationException(String context, ClientException cause) {
    super(context + ": " + cause.reason(), cause);
  }

  /// Whether a request failed with this error code; see [ClientException#code].
  public boolean hasCode(String code) {
    return getCause() instanceof ClientException failure && failure.code().equals(code);
  }

  public boolean isNotFound() {
    return getCause() instanceof ClientException failure && failure.isNotFound();
  }
}
