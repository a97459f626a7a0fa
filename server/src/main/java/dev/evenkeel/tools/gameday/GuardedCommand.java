package dev.evenkeel.tools.gameday;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Runs a shell command to start a fault, and again to undo it.
///
/// Both runs are children of a small shell, which waits in between until its standard input is
/// closed. The operating system closes it when this process ends, so the fault is undone even after
/// `kill -9`.
final class GuardedCommand implements Site.Undo {
  /// The signals are caught instead of ignored, so that the command does not inherit that. The
  /// command's output goes to standard error, because standard output carries the first status.
  private static final String GUARD =
      """
      trap : HUP INT TERM PIPE
      EVENKEEL_FAULT_ACTION=start sh -c "$1" </dev/null >&2
      status=$?
      echo $status
      [ $status != 0 ] || read -r line
      for attempt in 1 2 3; do
        EVENKEEL_FAULT_ACTION=undo sh -c "$1" </dev/null >&2 && exit 0
        sleep 1
      done
      exit 1
      """;

  private final Process guard;
  private final Duration timeout;

  private GuardedCommand(Process guard, Duration timeout) {
    this.guard = guard;
    this.timeout = timeout;
  }

  /// Starts the fault. If that fails or times out, undoes it and throws.
  static GuardedCommand start(String command, Map<String, String> variables, Duration timeout)
      throws IOException, InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder("sh", "-c", GUARD, "evenkeel-gameday", command)
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.environment().putAll(variables);
    GuardedCommand started = new GuardedCommand(builder.start(), timeout);
    String status = started.awaitStatus();
    if (!status.equals("0")) {
      started.undo();
      throw new IOException(
          "the fault command "
              + (status.isEmpty() ? "timed out" : "exited with status " + status)
              + ", and was run again to undo the fault");
    }
    return started;
  }

  /// Returns an empty string after a timeout.
  private String awaitStatus() throws IOException, InterruptedException {
    FutureTask<String> status =
        new FutureTask<>(
            () -> Objects.requireNonNullElse(guard.inputReader().readLine(), "unknown"));
    Thread.ofVirtual().start(status);
    try {
      return status.get(timeout.toSeconds(), TimeUnit.SECONDS);
    } catch (TimeoutException _) {
      guard.descendants().toList().forEach(ProcessHandle::destroyForcibly);
      return "";
    } catch (ExecutionException e) {
      throw new IOException(e);
    }
  }

  @Override
  public String undo() throws IOException, InterruptedException {
    guard.getOutputStream().close();
    if (!guard.waitFor(timeout) || guard.exitValue() != 0) {
      throw new IOException(
          "the fault may still be in place, because the command to undo it "
              + (guard.isAlive() ? "has not ended" : "failed three times"));
    }
    return "";
  }
}
