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

  /// The level of this process.
  public static final LogThreshold THRESHOLD = new LogThreshold(Logs::apply);

  private Logs() {}

  /// Holds the loggers that have their own level, because the log manager refers to them only
  /// weakly. Loaded after the manager has been chosen.
  private static final class Own {
    static final Logger ALL = Logger.getLogger("dev.evenkeel");
    static final Logger CHANGES = Logger.getLogger(Logs.class.getName());

    private Own() {}
  }

  /// A log manager that keeps its handlers during JVM shutdown, so that a stopping node can still
  /// log.
  public static final class Steady extends LogManager {
    @Override
    public void reset() {}
  }

  /// Sends all log records at `level` or above to standard error through `formatter`, replacing the
  /// previous configuration. Call this before anything else logs; otherwise records are lost during
  /// JVM shutdown.
  public static void toStandardError(Formatter formatter, LogLevel level) {
    if (System.getProperty(MANAGER) == null) {
      System.setProperty(MANAGER, Steady.class.getName());
    }
    Logger root = LogManager.getLogManager().getLogger("");
    for (Handler handler : root.getHandlers()) {
      root.removeHandler(handler);
    }
    Handler handler = new ConsoleHandler();
    handler.setFormatter(formatter);
    handler.setLevel(Level.ALL);
    root.addHandler(new SummarizingHandler(handler, () -> THRESHOLD.get() != LogLevel.DEBUG));
    THRESHOLD.set(level);
  }

  /// Libraries never log below `info`, because their debug output may contain secrets and items.
  private static void apply(LogLevel level) {
    Logger.getLogger("")
        .setLevel(
            switch (level) {
              case ERROR -> Level.SEVERE;
              case WARN -> Level.WARNING;
              case INFO, DEBUG -> Level.INFO;
            });
    Own.ALL.setLevel(level == LogLevel.DEBUG ? Level.FINE : null);
    Own.CHANGES.setLevel(Level.INFO);
    Own.CHANGES.info("the log level is now " + level.label());
  }

  /// Logs the final count of each warning that has stopped repeating.
  public static void summarize(long wallMillis) {
    for (Handler handler : Logger.getLogger("").getHandlers()) {
      if (handler instanceof SummarizingHandler summarizing) {
        summarizing.poll(wallMillis);
      }
    }
  }

  /// Logs all counts that are still pending.
  public static void flush() {
    for (Handler handler : Logger.getLogger("").getHandlers()) {
      handler.flush();
    }
  }
}
