package dev.evenkeel.cli;

import dev.evenkeel.transfer.Tally;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// Shows the progress of an import or export on a single terminal line.
final class ProgressLine implements AutoCloseable {
  private static final long EVERY_MILLIS = 250;
  private static final int BAR_CHARS = 24;
  static final String CLEAR = "\r\u001B[K";

  private final Surroundings surroundings;
  private final Tally tally;
  private final long begin = System.nanoTime();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

  /// @param surroundings progress is shown only if standard error is a terminal
  ProgressLine(Surroundings surroundings, Tally tally) {
    this.surroundings = surroundings;
    this.tally = tally;
    if (surroundings.isWatched()) {
      var _ =
          timer.scheduleAtFixedRate(
              () -> surroundings.err().print(CLEAR + text()),
              EVERY_MILLIS,
              EVERY_MILLIS,
              TimeUnit.MILLISECONDS);
    }
  }

  /// Formats the line, for example `[██████ ] 25 % 12,345 items 4.5 MB/s`.
  private String text() {
    long bytes = tally.bytes().get();
    long all = tally.bytesAll().get();
    String share = all > 0 ? 100 * Math.min(bytes, all) / all + " %  " : "";
    return bar(bytes, all) + share + summary();
  }

  /// Formats a bar such as `[██████ ] `, or returns an empty string if the total is unknown.
  static String bar(long done, long all) {
    if (all <= 0) {
      return "";
    }
    int filled = (int) (Math.min(done, all) * BAR_CHARS / all);
    return "[" + "█".repeat(filled) + " ".repeat(BAR_CHARS - filled) + "] ";
  }

  /// Formats a summary such as `12,345 items, 4.5 MB/s`. The rate is omitted for the first second.
  String summary() {
    long count = tally.items().get();
    String items = String.format(Locale.ROOT, count == 1 ? "%,d item" : "%,d items", count);
    long millis = Duration.ofNanos(System.nanoTime() - begin).toMillis();
    return millis < 1_000
        ? items
        : items + ", " + ByteSizes.format(tally.bytes().get() * 1_000 / millis) + "/s";
  }

  /// Prints a line above the progress line.
  void print(String line) {
    surroundings.err().println((surroundings.isWatched() ? CLEAR : "") + line);
  }

  @Override
  public void close() {
    timer.shutdownNow();
    if (surroundings.isWatched()) {
      surroundings.err().print(CLEAR);
    }
  }
}
