package dev.evenkeel.platform.task;

import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.telemetry.ExpectedException;
import dev.evenkeel.platform.telemetry.Repeats;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Logs the failures of one task as a series: its start, summaries while it lasts, and its end.
/// Thread-safe.
///
/// A run may succeed only because it had nothing to do. One success therefore does not end the
/// series, and the last line claims no more than the absence of failures.
public final class FailureLog {
  private static final System.Logger LOGGER = System.getLogger(TaskRunner.class.getName());

  /// The limit on distinct failures between two summaries. One cause may affect every table.
  private static final int LINES_MAX = 5;

  private static final int KINDS_MAX = 100;

  /// A word with a digit, such as an object's name, which may differ with each attempt.
  private static final Pattern VARIABLE = Pattern.compile("(?<!\\S)[^\\s\\d]*+\\d\\S*");

  private final String task;
  private final Tasks tasks;
  private final Clock clock;
  private final ReentrantLock lock = new ReentrantLock();
  private final Set<String> loggedKinds = new HashSet<>();

  /// The failed runs; null between two series.
  private @Nullable Repeats runs;

  /// Ends the series; null unless the latest run succeeded.
  private Tasks.@Nullable Timer ending;

  private int linesLeft;

  FailureLog(String task, Tasks tasks, Clock clock) {
    this.task = task;
    this.tasks = tasks;
    this.clock = clock;
  }

  /// Records a failed run.
  ///
  /// @param isLasting whether to warn about [ExpectedException]s too
  void failed(List<BackgroundTask.Failure> failures, boolean isLasting) {
    Predicate<BackgroundTask.Failure> isNotable =
        each -> isLasting || !(each.cause() instanceof ExpectedException);
    locked(() -> {
      cancelEnding();
      long now = clock.monotonicMillis();
      if (runs == null) {
        runs = failures.stream().anyMatch(isNotable) ? new Repeats(now) : null;
        linesLeft = LINES_MAX;
      } else if (runs.add(now)) {
        String others = failures.size() == 1 ? "" : " (and " + (failures.size() - 1) + " more)";
        LOGGER.log(
            Level.WARNING,
            "task "
                + task
                + " has failed "
                + runs.text()
                + "; latest: "
                + failures.getFirst().message()
                + others);
        linesLeft = LINES_MAX;
      }
      for (BackgroundTask.Failure failure : failures) {
        LOGGER.log(
            isNotable.test(failure) && admit(failure) ? Level.WARNING : Level.DEBUG,
            failure::message);
      }
    });
  }

  private boolean admit(BackgroundTask.Failure failure) {
    boolean isAdmitted =
        linesLeft > 0
            && loggedKinds.size() < KINDS_MAX
            && loggedKinds.add(failure.what() + kind(failure.message()));
    linesLeft -= isAdmitted ? 1 : 0;
    return isAdmitted;
  }

  /// Records a run without failures.
  void succeeded() {
    locked(() -> {
      if (runs != null && ending == null) {
        Duration delay = runs.untilEnd(clock.monotonicMillis()).plusSeconds(1);
        ending = tasks.after(delay, () -> locked(this::endIfQuiet));
      }
    });
  }

  private void endIfQuiet() {
    ending = null;
    if (runs != null && runs.hasEnded(clock.monotonicMillis())) {
      end("has not failed for a minute");
    }
  }

  /// Records that the task has been stopped, or belongs to another process.
  void stopped() {
    locked(() -> end("no longer runs in this process"));
  }

  private void end(String outcome) {
    if (runs != null) {
      LOGGER.log(Level.INFO, "task " + task + " " + outcome + ", after failing " + runs.text());
      runs = null;
      loggedKinds.clear();
      cancelEnding();
    }
  }

  private void cancelEnding() {
    if (ending != null) {
      ending.cancel();
      ending = null;
    }
  }

  private void locked(Runnable action) {
    lock.lock();
    try {
      action.run();
    } finally {
      lock.unlock();
    }
  }

  /// Returns a message without the parts that differ between attempts, such as object names.
  public static String kind(String message) {
    return VARIABLE.matcher(message).replaceAll("");
  }
}
