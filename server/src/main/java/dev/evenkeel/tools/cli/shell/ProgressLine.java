package dev.evenkeel.tools.cli.shell;

import dev.evenkeel.tools.transfer.TransferProgress;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// Shows the progress of an import, export or truncation on a single terminal line.
public final class ProgressLine implements AutoCloseable {
  private static final long REFRESH_MILLIS = 250;
  private static final int BAR_CHARS = 24;
  public static final String CLEAR = "\r\u001B[K";

  private final CommandContext context;
  private final TransferProgress transferProgress;
  private final long begin = System.nanoTime();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

  /// @param context progress is shown only if standard error is a terminal
  public ProgressLine(CommandContext context, TransferProgress transferProgress) {
    this.context = context;
    this.transferProgress = transferProgress;
    if (context.isErrTerminal()) {
      var _ =
          timer.scheduleAtFixedRate(
              () -> context.err().print(CLEAR + text()),
              REFRESH_MILLIS,
              REFRESH_MILLIS,
              TimeUnit.MILLISECONDS);
    }
  }

  /// Formats the line, for example `[██████ ] 25 % 12,345 items 4.5 MB/s`.
  private String text() {
    long bytes = transferProgress.bytes().get();
    long total = transferProgress.totalBytes().get();
    String share = total > 0 ? 100 * Math.min(bytes, total) / total + " %  " : "";
    return bar(bytes, total) + share + summary();
  }

  /// Formats a bar such as `[██████ ] `, or returns an empty string if the total is unknown.
  public static String bar(long done, long total) {
    if (total <= 0) {
      return "";
    }
    int filled = (int) (Math.min(done, total) * BAR_CHARS / total);
    return "[" + "█".repeat(filled) + " ".repeat(BAR_CHARS - filled) + "] ";
  }

  /// Formats a summary such as `12,345 items, 4.5 MB/s`. The rate is omitted for the first second,
  /// and if no bytes are counted.
  public String summary() {
    long count = transferProgress.items().get();
    String items = String.format(Locale.ROOT, count == 1 ? "%,d item" : "%,d items", count);
    long millis = Duration.ofNanos(System.nanoTime() - begin).toMillis();
    return millis < 1_000 || transferProgress.bytes().get() == 0
        ? items
        : items + ", " + ByteSizes.format(transferProgress.bytes().get() * 1_000 / millis) + "/s";
  }

  /// Prints a line above the progress line.
  public void print(String line) {
    context.err().println((context.isErrTerminal() ? CLEAR : "") + line);
  }

  @Override
  public void close() {
    timer.shutdownNow();
    if (context.isErrTerminal()) {
      context.err().print(CLEAR);
    }
  }

  /// Replaces the progress line, if standard error is a terminal.
  public static void show(CommandContext context, String text) {
    if (context.isErrTerminal()) {
      context.err().print(CLEAR + text);
      context.err().flush();
    }
  }
}
