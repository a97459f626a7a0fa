package dev.evenkeel.platform.telemetry;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Passes on the first occurrence of a warning or error, and replaces its [Repeats] with summaries.
/// Thread-safe.
///
/// A line below the warning level may report a recovery, so it ends all series of its logger. A
/// problem that returns is therefore logged again at once.
final class SummarizingHandler extends Handler {
  private static final int SERIES_MAX = 200;

  /// The numbered last part of an absolute path. Each retry may fail on a new file.
  private static final Pattern FILE_NAME =
      Pattern.compile("(?<= )(/\\S*/)[^\\s/\\d]*+\\d[^\\s/]*+");

  private final Handler target;
  private final BooleanSupplier isEnabled;
  private final ReentrantLock lock = new ReentrantLock();
  private final Map<String, Series> series = new LinkedHashMap<>();

  private static final class Series {
    final Repeats repeats;
    LogRecord latest;
    boolean isReported = true;

    Series(LogRecord first) {
      repeats = new Repeats(first.getMillis());
      latest = first;
    }
  }

  SummarizingHandler(Handler target, BooleanSupplier isEnabled) {
    this.target = target;
    this.isEnabled = isEnabled;
  }

  @Override
  public void publish(LogRecord record) {
    boolean isProblem = record.getLevel().intValue() >= Level.WARNING.intValue();
    lock.lock();
    try {
      end(each ->
          each.repeats.hasEnded(record.getMillis())
              || (!isProblem
                  && Objects.equals(each.latest.getLoggerName(), record.getLoggerName())));
      if (!isProblem || !isEnabled.getAsBoolean() || !countIfRepeat(record)) {
        target.publish(record);
      }
    } finally {
      lock.unlock();
    }
  }

  private boolean countIfRepeat(LogRecord record) {
    String key = key(record);
    @Nullable Series known = series.get(key);
    if (known == null) {
      if (series.size() < SERIES_MAX) {
        series.put(key, new Series(record));
      }
      return false;
    }
    known.latest = record;
    known.isReported = false;
    if (known.repeats.add(record.getMillis())) {
      summarize(known);
    }
    return true;
  }

  private static String key(LogRecord record) {
    @Nullable Throwable thrown = record.getThrown();
    return record.getLoggerName()
        + FILE_NAME.matcher(" " + record.getMessage()).replaceAll("$1")
        + Arrays.toString(record.getParameters())
        + (thrown == null ? "" : thrown.getClass() + Arrays.toString(thrown.getStackTrace()));
  }

  /// Logs the final count of each series that has ended.
  void poll(long wallMillis) {
    end(each -> each.repeats.hasEnded(wallMillis));
  }

  private void end(Predicate<Series> hasEnded) {
    lock.lock();
    try {
      series.values().stream()
          .filter(hasEnded)
          .filter(each -> !each.isReported)
          .forEach(this::summarize);
      series.values().removeIf(hasEnded);
    } finally {
      lock.unlock();
    }
  }

  /// A summary has the time of the latest occurrence, and no stack trace.
  private void summarize(Series repeated) {
    LogRecord latest = repeated.latest;
    LogRecord summary =
        new LogRecord(
            latest.getLevel(), latest.getMessage() + " (" + repeated.repeats.text() + ")");
    summary.setLoggerName(latest.getLoggerName());
    summary.setParameters(latest.getParameters());
    summary.setInstant(latest.getInstant());
    target.publish(summary);
    repeated.isReported = true;
  }

  @Override
  public void flush() {
    end(_ -> true);
    target.flush();
  }

  @Override
  public void close() {
    flush();
    target.close();
  }
}
