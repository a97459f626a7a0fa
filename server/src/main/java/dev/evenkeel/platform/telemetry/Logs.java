package dev.evenkeel.platform.telemetry;

import java.util.logging.ConsoleHandler;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.Logger;

/// Configures process-wide logging through `java.util.logging`, which `System.Logger` and Netty
/// use.
public final class Logs {
  private static final String MANAGER = "java.util.logging.manager";

  private Logs() {}

  /// A log manager that keeps its handlers during JVM shutdown, so that a stopping node can still
  /// log.
  public static final class Steady extends LogManager {
    @Override
    public void reset() {}
  }

  /// Sends all log records at `level` or above to standard error through `formatter`, replacing the
  /// previous configuration. Call this before anything else logs; otherwise records are lost during
  /// JVM shutdown.
  public static void toStandardError(Formatter formatter, Level level) {
    if (System.getProperty(MANAGER) == null) {
      System.setProperty(MANAGER, Steady.class.getName());
    }
    Logger root = LogManager.getLogManager().getLogger("");
    for (Handler handler : root.getHandlers()) {
      root.removeHandler(handler);
    }
    Handler handler = new ConsoleHandler();
    handler.setFormatter(formatter);
    handler.setLevel(level);
    root.addHandler(handler);
    root.setLevel(level);
  }
}
