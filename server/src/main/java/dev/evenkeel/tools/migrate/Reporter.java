package dev.evenkeel.tools.migrate;

import java.io.IOException;

/// Connects a migration to its user. Methods may be called from any thread.
public interface Reporter {
  /// Reports an event or a warning.
  void print(String line);

  /// Reports the current progress, which replaces the previous one.
  void progress(String line);

  /// Reports a key whose items differ.
  void difference(String line);

  /// Returns whether the user allows a change to the source.
  boolean confirm(String change) throws IOException;
}
