package dev.evenkeel.node;

import dev.evenkeel.http.HttpLimits;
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
final class OpenFiles {
  private static final System.Logger LOGGER = System.getLogger(OpenFiles.class.getName());
  private static final Path LIMITS = Path.of("/proc/self/limits");
  private static final String NAME = "Max open files";
  private static final int CONNECTIONS_SHARE = 2;

  private OpenFiles() {}

  /// Caps the connection limit to fit the available descriptors, and logs a warning if that lowers
  /// it.
  static HttpLimits fitting(HttpLimits limits) {
    return fitting(limits, limit());
  }

  static HttpLimits fitting(HttpLimits limits, long files) {
    int wanted = limits.connectionsMax();
    long fit = Math.max(1, files / CONNECTIONS_SHARE);
    if (fit >= wanted) {
      return limits;
    }
    LOGGER.log(
        System.Logger.Level.WARNING,
        "the open file limit is " + files + ": accepting " + fit + " connections instead of " + wanted + " to leave descriptors for the log and store; raise the hard limit to "
            + (long) wanted * CONNECTIONS_SHARE
            + " (ulimit -Hn, or LimitNOFILE in systemd)");
    return limits.withConnectionsMax((int) fit);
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
