package dev.evenkeel.cli;

import dev.evenkeel.transfer.Tally;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// Shows on one line of a terminal how far a copy is.
final class ProgressLine implements AutoCloseable {
  private static final long EVERY_MILLIS = 250;
  private static final int BAR_CHARS = 24;
  static final String CLEAR = "\r\u001B[K";

  private final Surroundings surroundings;
  private final Tally tally;
  private final long begin = System.nanoTime();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

  /// @param surroundings where nobody watches, nothing is shown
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

  /// `[██████ ] 25 % 12,345 items 4.5 MB/s`.
  private String text() {
    long bytes = tally.bytes().get();
    long all = tally.bytesAll().get();
    String share = all > 0 ? 100 * Math.min(bytes, all) / all + " %  " : "";
    return bar(bytes, all) + share + summary();
  }

  /// `[██████ ] `; empty where nobody knows how much there is.
  static String bar(long done, long all) {
    if (all <= 0) {
      return "";
    }
    int filled = (int) (Math.min(done, all) * BAR_CHARS / all);
    return "[" + "█".repeat(filled) + " ".repeat(BAR_CHARS - filled) + "] ";
  }

  /// `12,345 items, 4.5 MB/s`; without a rate where it took no time.
  String summary() {
    long count = tally.items().get();
    String items = String.format(Locale.ROOT, count == 1 ? "%,d item" : "%,d items", count);
    long millis = Duration.ofNanos(System.nanoTime() - begin).toMillis();
    return millis < 1_000
        ? items
        : items + ", " + TablesCommand.size(tally.bytes().get() * 1_000 / millis) + "/s";
  }

  /// Prints a line above.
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
