package dev.evenkeel.service.archive;

import dev.evenkeel.data.model.RecoveryWindow;
import dev.evenkeel.platform.environment.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Detects steps of the region clock. Times are in µs since the epoch. Thread-safe.
///
/// Commit times never decrease. After the clock has been set back, they therefore do not show when
/// a write happened, until the clock has caught up. Those times become a [Gap];
/// `docs/internals/archive-time.md` has an example.
///
/// | State | Fields | Event | Next state |
/// |---|---|---|---|
/// | Idle | no `last` | The process leads a group | Steady |
/// | Steady | `last` | A reading deviates | Suspect |
/// | Suspect | `suspect` | The deviation ends within two seconds | The previous state |
/// | Suspect | `suspect` | It lasts; the step becomes a skipped period or a gap | Stepped |
/// | Stepped | `beforeSteps` | A step corrects one; the times since become a gap | As before it |
/// | Stepped | `beforeSteps` | A day passes after the last step | Steady |
/// | Any | | The process leads no group; it remembers a step | Idle |
///
/// No watermark advances while a deviation is suspect or a gap is unrecorded.
final class ClockSteps {
  /// For this long after a step, an opposite step counts as its correction.
  private static final Duration CORRECTION_WINDOW = Duration.ofDays(1);

  /// A shorter deviation is ignored. A node that has just started may briefly follow a peer's wrong
  /// clock, until more peers have reported.
  private static final Duration CONFIRMATION = Duration.ofSeconds(2);

  /// A process that did not see a step cannot tell its size, because the clock has caught up since.
  /// For that process, any commit that is further ahead than clock skew explains shows an error.
  static final long UNSEEN_LEAD_MAX = 2_000_000;

  private final Clock clock;

  /// Guards the fields below.
  private final ReentrantLock lock = new ReentrantLock();

  private @Nullable Reading last;

  /// The first reading since the process was idle. It knows nothing of earlier steps.
  private long watchedSince;

  /// The start of a deviation that is not confirmed yet, or null.
  private volatile @Nullable Observation suspect;

  /// The reading before each recent step that has not been corrected, oldest first.
  private final List<Reading> beforeSteps = new ArrayList<>();

  private final List<Gap> known = new ArrayList<>();
  private final Set<Gap> skipped = new HashSet<>();
  private final List<Unrecorded> unrecorded = new ArrayList<>();

  /// A gap that is not in the archive yet.
  ///
  /// @param isStartKnown false if only commit times show the step
  record Unrecorded(Gap gap, boolean isStartKnown) {}

  /// @param usedMicros the highest time that had been used at the reading
  private record Observation(Reading reading, long usedMicros) {}

  /// @param nanos on the monotonic clock
  private record Reading(long micros, long nanos) {
    /// Returns what the clock would show at another reading without any step.
    long at(Reading other) {
      return micros + TimeUnit.NANOSECONDS.toMicros(other.nanos - nanos);
    }
  }

  ClockSteps(Clock clock) {
    this.clock = clock;
  }

  private Reading read() {
    return new Reading(clock.wallMicros(), clock.monotonicNanos());
  }

  /// Continues from what earlier runs have archived.
  void resume(Coverage coverage) {
    lock.lock();
    try {
      skipped.addAll(coverage.gaps(Gap.SKIPPED));
      known.clear();
      known.addAll(coverage.gaps(Gap.CLOCK));
      unrecorded.stream()
          .map(Unrecorded::gap)
          .filter(gap -> gap.group() == Gap.CLOCK)
          .forEach(known::add);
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
      Observation start = Objects.requireNonNullElse(suspect, new Observation(now, usedMicros));
      Reading first = start.reading;
      Reading previous = last != null ? last : new Reading(now.at(first), first.nanos);
      if (last == null) {
        watchedSince = previous.micros;
      }

      // The clock catches up while a deviation is being confirmed.
      long lead = Math.max(usedMicros - now.micros, start.usedMicros - now.at(first));
      boolean isBehind =
          lead > (last == null ? UNSEEN_LEAD_MAX : RecoveryWindow.CLOCK_STEP_MAX)
              && !isKnown(now.micros, usedMicros);
      boolean deviates = isStep(previous, now) || isBehind;
      if (deviates && now.nanos - first.nanos < CONFIRMATION.toNanos()) {
        suspect = start;
        return;
      }
      if (deviates) {
        onDeviation(previous, now, usedMicros, isBehind);
      }
      last = now;
      suspect = null;
    } finally {
      lock.unlock();
    }
  }

  private static boolean isStep(Reading previous, Reading now) {
    return distance(previous, now) > RecoveryWindow.CLOCK_STEP_MAX;
  }

  private static long distance(Reading earlier, Reading now) {
    return Math.abs(now.micros - earlier.at(now));
  }

  /// @param isBehind whether times have been used that the clock has not reached
  private void onDeviation(Reading previous, Reading now, long usedMicros, boolean isBehind) {
    // The step may have happened directly after the previous reading.
    long from = now.at(previous);
    long to = Math.max(usedMicros, previous.at(now));
    beforeSteps.removeIf(each -> now.nanos - each.nanos >= CORRECTION_WINDOW.toNanos());
    // An earlier step may have been right, so only the one whose course is nearest is corrected.
    Reading origin =
        beforeSteps.stream()
            .min(Comparator.comparingLong(each -> distance(each, now)))
            .orElse(null);
    if (origin != null && distance(origin, now) < distance(previous, now) / 2) {
      // The step corrects an earlier one, so the clock was wrong in between.
      add(
          Math.min(from, origin.micros),
          Math.max(to, Objects.requireNonNull(suspect).reading.micros),
          true);
      beforeSteps.subList(beforeSteps.indexOf(origin), beforeSteps.size()).clear();
      return;
    }
    if (isStep(previous, now)) {
      beforeSteps.add(previous);
    }
    if (isBehind || to - now.micros > RecoveryWindow.CLOCK_STEP_MAX) {
      // If the clock has returned to a time that it had skipped, it has been wrong since that step.
      long start = startOfSkip(now.micros, from);
      // If it has returned to a time before the first reading, only the logs can show such a step.
      add(start, to, start < from || (isStep(previous, now) && watchedSince <= from));
    } else if (isStep(previous, now)) {
      onSkipped(previous.micros, now.micros);
    }
  }

  /// Returns the start of the earliest skipped period that contains a time, but at most `latest`.
  private long startOfSkip(long micros, long latest) {
    return skipped.stream()
        .filter(gap -> gap.contains(micros))
        .mapToLong(Gap::from)
        .reduce(latest, Math::min);
  }

  /// Notes a period that the clock has not shown; see [Gap#SKIPPED].
  void onSkipped(long from, long to) {
    lock.lock();
    try {
      Gap gap = new Gap(Gap.SKIPPED, 0, from, to);
      skipped.add(gap);
      unrecorded.add(new Unrecorded(gap, true));
    } finally {
      lock.unlock();
    }
  }

  /// Returns the gap that the clock is in now, or null.
  @Nullable Gap current() {
    lock.lock();
    try {
      long now = clock.wallMicros();
      return Gap.merged(known).stream().filter(gap -> gap.contains(now)).findFirst().orElse(null);
    } finally {
      lock.unlock();
    }
  }

  /// Whether a watermark may rely on the clock, because every step is recorded in the archive.
  boolean isSettled() {
    return suspect == null && unrecorded() == null;
  }

  /// Notes that the process leads no group. Its clock may then differ from the region's.
  void onIdle() {
    lock.lock();
    try {
      last = null;
      suspect = null;
    } finally {
      lock.unlock();
    }
  }

  private boolean isKnown(long from, long to) {
    return known.stream().anyMatch(gap -> gap.contains(from) && gap.contains(to));
  }

  private void add(long from, long to, boolean isStartKnown) {
    if (!isKnown(from, to)) {
      Gap gap =
          new Gap(
              Gap.CLOCK,
              0,
              Math.max(0, from - Coverage.LEDGER_LOOKAHEAD),
              to + Coverage.LEDGER_LOOKAHEAD);
      known.add(gap);
      unrecorded.add(new Unrecorded(gap, isStartKnown));
    }
  }

  /// Returns the oldest gap that is not in the archive yet, or null.
  @Nullable Unrecorded unrecorded() {
    lock.lock();
    try {
      return unrecorded.isEmpty() ? null : unrecorded.getFirst();
    } finally {
      lock.unlock();
    }
  }

  void onRecorded(Unrecorded gap) {
    lock.lock();
    try {
      unrecorded.remove(gap);
    } finally {
      lock.unlock();
    }
  }
}
