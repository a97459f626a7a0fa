package dev.evenkeel.platform.telemetry;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/// Captures the warnings logged by one package's classes until it is closed.
public final class CapturedWarnings extends Handler implements AutoCloseable {
  private final Logger logger;
  private final List<String> messages = new CopyOnWriteArrayList<>();

  private CapturedWarnings(Logger logger) {
    this.logger = logger;
  }

  public static CapturedWarnings ofPackage(Class<?> member) {
    CapturedWarnings captured = new CapturedWarnings(Logger.getLogger(member.getPackageName()));
    captured.logger.setLevel(Level.INFO);
    captured.logger.addHandler(captured);
    return captured;
  }

  public List<String> messages() {
    return List.copyOf(messages);
  }

  @Override
  public void publish(LogRecord record) {
    if (record.getLevel().equals(Level.WARNING)) {
      messages.add(record.getMessage());
    }
  }

  @Override
  public void flush() {}

  @Override
  public void close() {
    logger.removeHandler(this);
    logger.setLevel(null);
  }
}
