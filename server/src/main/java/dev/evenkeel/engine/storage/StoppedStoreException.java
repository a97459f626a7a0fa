package dev.evenkeel.engine.storage;

import java.io.IOException;
import java.util.List;

/// Thrown when the store failed to write data to disk and rejects all writes until it is reopened.
/// Reads continue to work.
public final class StoppedStoreException extends IOException {
  private static final long serialVersionUID = 1;

  /// Operating system messages that indicate an exhausted process or user limit. Messages in other
  /// languages are treated as disk failures.
  private static final List<String> RESOURCE_LIMIT_MESSAGES =
      List.of(
          "Too many open files",
          "Too many open files in system",
          "quota exceeded",
          "File too large");

  public StoppedStoreException(String message) {
    super(message);
  }

  /// Whether the cause was a lack of file descriptors or quota, so that all acknowledged data is
  /// intact. Otherwise the disk failed and its contents are unknown.
  public boolean mayReopen() {
    return isResourceLimit(this);
  }

  /// Whether an I/O error was caused by a resource limit, judging by the operating system message
  /// at the end of its text.
  public static boolean isResourceLimit(IOException failure) {
    String message = String.valueOf(failure.getMessage());
    return RESOURCE_LIMIT_MESSAGES.stream().anyMatch(message::endsWith);
  }
}
