package dev.evenkeel.service.archive;

import dev.evenkeel.data.model.RecoveryWindow;
import dev.evenkeel.platform.environment.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Detects steps of the region clock. Times are in µs since the epoch. Thread-safe.
///
/// Commit times never decrease. After the clock has been set back, they therefore do not show when
/// a write happened, until the clock has caught up. Those times become a [Gap].
final class ClockSteps {
  /// How long retention periods ignore a step forward, which may yet be corrected.
  private static final Duration DISTRUST = Duration.ofDays(1);

  private final Clock clock;

  /// Guards the fields below.
  private final ReentrantLock lock = new ReentrantLock();

  private @Nullable Reading last;

  /// The reading before the clock left its course, or null if it has not done so recently.
  private @Nullable Reading beforeStep;

  /// The last archived time before this run, as of the run's start.
  private @Nullable Reading downtime;

  private final List<Gap> known = new ArrayList<>();
  private final List<Gap> unrecorded = new ArrayList<>();

  /// @param nanos on the monotonic clock
  private record Reading(long micros, long nanos) {
    /// Returns what the clock would show at a later reading without any step.
    long at(Reading later) {
      return micros + TimeUnit.NANOSECONDS.toMicros(later.nanos - nanos);
    }
  }

  ClockSteps(Clock clock) {
    this.clock = clock;
  }

  private Reading read() {
    return new Reading(clock.wallMicros(), clock.monotonicNanos());
  }

  /// Continues from what earlier runs have archived. Downtime looks like a step forward.
  ///
  /// @param archived when this node last wrote to the archive, or 0
  void resume(Coverage coverage, long archived) {
    lock.lock();
    try {
      known.clear();
      known.addAll(coverage.gaps(Gap.CLOCK));
      known.addAll(unrecorded);
      Reading now = read();

      if (archived > 0 && now.micros - archived > RecoveryWindow.CLOCK_STEP_MAX) {
        downtime = new Reading(archived, now.nanos);
      }
    } finally {
      lock.unlock();
    }
  }

  /// Reads the clock. Call this regularly while the process leads a group.
  ///
  /// @param usedMicros the highest time in a commit or a watermark
  void observe(long usedMicros) {
    lock.lock();
    try {
      Reading now = read();
      Reading previous = last == null ? now : last;
      last = now;
      long step = now.micros - previous.at(now);
      // The step may have happened directly after the previous reading.
      long from = Math.min(now.micros, previous.micros + step);
      long to = Math.max(usedMicros, previous.at(now));
      Reading origin = beforeStep;
      boolean isStep = Math.abs(step) > RecoveryWindow.CLOCK_STEP_MAX;
      if (isStep
          && origin != null
          && isRecent(origin, now)
          && Math.abs(now.micros - origin.at(now)) < Math.abs(step) / 2) {
        // The step corrects an earlier one, so the clock was wrong in between.
        add(Math.min(from, origin.micros), Math.max(to, now.micros));
        beforeStep = null;
        return;
      }
      if (isStep && !isRecent(origin, now)) {
        beforeStep = previous;
      }
      if (to - now.micros > RecoveryWindow.CLOCK_STEP_MAX) {
        add(from, to);
      }
    } finally {
      lock.unlock();
    }
  }

  /// Notes that the process leads no group. Its clock may then differ from the region's.
  void onIdle() {
    lock.lock();
    try {
      last = null;
    } finally {
      lock.unlock();
    }
  }

  private void add(long from, long to) {
    if (known.stream().noneMatch(gap -> gap.contains(from) && gap.contains(to))) {
      Gap gap =
          new Gap(
              Gap.CLOCK,
              0,
              Math.max(0, from - Coverage.LEDGER_LOOKAHEAD),
              to + Coverage.LEDGER_LOOKAHEAD);
      known.add(gap);
      unrecorded.add(gap);
    }
  }

  /// Returns the oldest gap that is not in the archive yet, or null.
  @Nullable Gap unrecorded() {
    lock.lock();
    try {
      return unrecorded.isEmpty() ? null : unrecorded.getFirst();
    } finally {
      lock.unlock();
    }
  }

  void onRecorded(Gap gap) {
    lock.lock();
    try {
      unrecorded.remove(gap);
    } finally {
      lock.unlock();
    }
  }

  /// Returns the current time without recent steps forward, for decisions that delete history.
  long trustedMicros() {
    lock.lock();
    try {
      Reading now = read();
      long micros = now.micros;
      for (Reading earlier : Arrays.asList(last, beforeStep, downtime)) {
        micros =
            earlier != null && isRecent(earlier, now) ? Math.min(micros, earlier.at(now)) : micros;
      }
      return micros;
    } finally {
      lock.unlock();
    }
  }

  private static boolean isRecent(@Nullable Reading reading, Reading now) {
    return reading != null && now.nanos - reading.nanos < DISTRUST.toNanos();
  }
}
