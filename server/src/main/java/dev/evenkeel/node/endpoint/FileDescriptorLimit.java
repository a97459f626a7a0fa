package dev.evenkeel.node.endpoint;

import dev.evenkeel.frontend.http.HttpLimits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Limits HTTP connections according to the process's file descriptor limit. By the time this runs,
/// the JVM has raised the soft limit to the hard limit.
///
/// Half of the descriptors are reserved for the log and the store, so that client connections
/// cannot make them fail.
final class FileDescriptorLimit {
  private static final System.Logger LOGGER = System.getLogger(FileDescriptorLimit.class.getName());
  private static final Path LIMITS = Path.of("/proc/self/limits");
  private static final String NAME = "Max open files";
  private static final int CONNECTIONS_DIVISOR = 2;

  private FileDescriptorLimit() {}

  /// Caps the connection limit to fit the available descriptors, and logs a warning if that lowers
  /// it.
  static HttpLimits fit(HttpLimits limits) {
    return fit(limits, limit());
  }

  static HttpLimits fit(HttpLimits limits, long files) {
    int configured = limits.connectionsMax();
    long available = Math.max(1, files / CONNECTIONS_DIVISOR);
    if (available >= configured) {
      return limits;
    }
    LOGGER.log(
        System.Logger.Level.WARNING,
        "the open file limit is "
            + files
            + ": accepting "
            + available
            + " connections instead of "
            + configured
            + " to leave descriptors for the log and store; raise the hard limit to "
            + (long) configured * CONNECTIONS_DIVISOR
            + " (ulimit -Hn, or LimitNOFILE in systemd)");
    return limits.withConnectionsMax((int) available);
  }

  /// Returns the file descriptor limit, or `Long.MAX_VALUE` if the system does not report one.
  private static long limit() {
    try {
      return Files.exists(LIMITS)
          ? limit(Files.readAllLines(LIMITS, StandardCharsets.US_ASCII))
          : Long.MAX_VALUE;
    } catch (IOException e) {
      LOGGER.log(System.Logger.Level.WARNING, "cannot read " + LIMITS + ": " + e.getMessage());
      return Long.MAX_VALUE;
    }
  }

  /// Parses the soft limit from lines with the columns name, soft limit, hard limit and unit.
  static long limit(List<String> lines) {
    return lines.stream()
        .filter(line -> line.startsWith(NAME))
        .map(line -> line.substring(NAME.length()).strip().split("\\s+", 2)[0])
        .filter(soft -> soft.matches("\\d+"))
        .mapToLong(Long::parseLong)
        .findFirst()
        .orElse(Long.MAX_VALUE);
  }
}
