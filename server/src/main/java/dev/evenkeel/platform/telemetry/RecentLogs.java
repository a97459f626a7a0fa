package dev.evenkeel.platform.telemetry;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/// Keeps the latest log lines in bounded memory, for support bundles. Thread-safe.
///
/// It omits the text that Evenkeel does not control, which may quote a request: the messages of
/// attached exceptions, the messages of libraries, and [Confidential] values.
public final class RecentLogs extends Handler {
  /// The lines of this process, once [#install] has been called.
  public static final RecentLogs PROCESS = new RecentLogs();

  /// Repeats would displace the start of an incident.
  private static final Handler SUMMARIZED = new SummarizingHandler(PROCESS, () -> true);

  /// Replaces omitted text.
  public static final String REDACTED = "[redacted]";

  static final int CHARS_MAX = 1 << 20;
  private static final int LINE_CHARS_MAX = 32 << 10;
  private static final int CAUSES_MAX = 5;
  private static final int FRAMES_MAX = 40;

  private final JsonLines format = new JsonLines();

  /// Guards the fields below.
  private final ReentrantLock lock = new ReentrantLock();

  private final ArrayDeque<String> lines = new ArrayDeque<>();
  private int chars;

  /// The value of a [Field] that is logged, but not kept for support bundles.
  public record Confidential(String text) {
    @Override
    public String toString() {
      return text;
    }
  }

  RecentLogs() {}

  /// Starts keeping this process's lines. Call it after [Logs] has replaced the handlers.
  public static void install() {
    Logger root = Logger.getLogger("");
    root.removeHandler(SUMMARIZED);
    root.addHandler(SUMMARIZED);
  }

  @Override
  public void publish(LogRecord record) {
    String line = line(record, String.valueOf(record.getLoggerName()).startsWith("dev.evenkeel."));
    if (line.length() > LINE_CHARS_MAX) {
      line = line(record, false);
    }
    lock.lock();
    try {
      lines.addLast(line);
      chars += line.length();
      while (chars > CHARS_MAX) {
        chars -= lines.removeFirst().length();
      }
    } finally {
      lock.unlock();
    }
  }

  private String line(LogRecord record, boolean hasText) {
    List<Object> parameters = new ArrayList<>();
    if (hasText && record.getParameters() != null) {
      for (Object each : record.getParameters()) {
        parameters.add(
            each instanceof Field(var name, Confidential _) ? Field.of(name, REDACTED) : each);
      }
    }
    if (record.getThrown() != null) {
      parameters.add(Field.of("error", stackTrace(record.getThrown())));
    }
    LogRecord kept = new LogRecord(record.getLevel(), hasText ? record.getMessage() : REDACTED);
    kept.setInstant(record.getInstant());
    kept.setLoggerName(record.getLoggerName());
    kept.setParameters(parameters.toArray());
    return format.format(kept);
  }

  private static String stackTrace(Throwable error) {
    StringBuilder text = new StringBuilder();
    @Nullable Throwable cause = error;
    for (int depth = 0; cause != null && depth < CAUSES_MAX; depth++) {
      text.append(depth == 0 ? "" : "\nCaused by: ").append(cause.getClass().getName());
      Arrays.stream(cause.getStackTrace())
          .limit(FRAMES_MAX)
          .forEach(frame -> text.append("\n\tat ").append(frame));
      cause = cause.getCause();
    }
    return text.toString();
  }

  /// Returns the lines in the format of [JsonLines], oldest first.
  public List<String> lines() {
    lock.lock();
    try {
      return List.copyOf(lines);
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void flush() {}

  @Override
  public void close() {}
}
