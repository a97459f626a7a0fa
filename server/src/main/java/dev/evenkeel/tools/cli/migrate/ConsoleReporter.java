package dev.evenkeel.tools.cli.migrate;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.ProgressLine;
import dev.evenkeel.tools.migrate.Reporter;
import java.io.IOException;
import java.time.Duration;

/// Prints differing keys to standard output, and everything else to standard error. Progress
/// replaces one line on a terminal, and is otherwise printed at intervals.
final class ConsoleReporter implements Reporter, AutoCloseable {
  private static final Duration TERMINAL_INTERVAL = Duration.ofMillis(250);
  private static final Duration LOG_INTERVAL = Duration.ofSeconds(5);

  private final CommandContext context;
  private final boolean isConfirmed;
  private volatile long shownNanos = System.nanoTime();

  ConsoleReporter(CommandContext context, boolean isConfirmed) {
    this.context = context;
    this.isConfirmed = isConfirmed;
  }

  @Override
  public void print(String line) {
    context.err().println((context.isErrTerminal() ? ProgressLine.CLEAR : "") + line);
  }

  @Override
  public void progress(String line) {
    Duration interval = context.isErrTerminal() ? TERMINAL_INTERVAL : LOG_INTERVAL;
    if (System.nanoTime() - shownNanos >= interval.toNanos()) {
      shownNanos = System.nanoTime();
      if (context.isErrTerminal()) {
        ProgressLine.show(context, line);
      } else {
        print(line);
      }
    }
  }

  @Override
  public void difference(String line) {
    ProgressLine.show(context, "");
    context.out().writeBytes((line + "\n").getBytes(UTF_8));
  }

  @Override
  public boolean confirm(String change) throws IOException {
    ProgressLine.show(context, "");
    return isConfirmed || context.confirm("The migration must " + change + ". Continue?");
  }

  @Override
  public void close() {
    ProgressLine.show(context, "");
    context.out().flush();
  }
}
