package dev.evenkeel.platform.deletion;

import dev.evenkeel.platform.environment.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The clock of every decision that deletes data. Times are in µs since the epoch. Thread-safe, and
/// no method blocks.
///
/// A wall clock can jump ahead on all nodes at once, and a deletion cannot be undone. So a node
/// keeps a time of its own, which advances with the monotonic clock. As a [Clock], this class
/// returns the wall clock only while that is at most [#TOLERANCE] ahead of the node's own time, and
/// otherwise that time. The node's own time changes in four more ways:
///
/// - It goes back with the wall clock.
/// - It catches up with a wall clock that has stayed ahead for [#PROBATION] of running time.
/// - It catches up with a peer's, so that a node's downtime delays nothing.
/// - It catches up when an operator [accepts][#accept] the wall clock.
///
/// After all nodes were down, the downtime looks like a jump, and deletions are late by as much.
public final class TrustedTime implements Clock {
  /// How early data can be deleted under a wrong clock.
  public static final Duration TOLERANCE = Duration.ofMinutes(5);

  /// How long a wall clock must stay ahead before it is trusted.
  public static final Duration PROBATION = Duration.ofDays(1);

  private static final long TOLERANCE_MICROS = TimeUnit.MICROSECONDS.convert(TOLERANCE);
  private static final long PROBATION_MICROS = TimeUnit.MICROSECONDS.convert(PROBATION);

  /// A larger difference between the two clocks' progress since the last reading is a step.
  private static final long STEP_MICROS = TimeUnit.SECONDS.toMicros(5);

  private final Clock wall;
  private final ReentrantLock lock = new ReentrantLock();

  /// Null while the node has no time of its own. It then trusts the wall clock.
  private @Nullable State state;

  /// Whether the state is only a guess; see [#presume].
  private boolean isPresumed;

  private long readAtMicros;
  private long wallMicros;

  /// The wall clock's time at the start or just after its latest step, and the monotonic clock's.
  private long steadySinceMicros;

  private long steadyAtMicros;

  private boolean hasJumped;
  private volatile boolean isDisabled;
  private volatile boolean isLagging;
  private volatile boolean isDisputed;

  /// What a node stores across restarts.
  ///
  /// @param ownMicros the node's own time
  /// @param candidateMicros the time that is on probation. It is a clock of its own, so that a
  ///   second jump cannot profit from the wait of the first.
  /// @param waitedMicros for how long it has been
  public record State(long ownMicros, long candidateMicros, long waitedMicros) {
    public static State at(long micros) {
      return new State(micros, micros, 0);
    }

    private State advanced(long elapsed, long wall) {
      long own = Math.min(ownMicros + elapsed, wall);
      long candidate = Math.min(candidateMicros + elapsed, wall);
      if (waitedMicros + elapsed >= PROBATION_MICROS) {
        return new State(Math.max(own, candidate), wall, 0);
      }
      return isFarAhead(wall, own) && !isFarAhead(candidate, own)
          ? new State(own, wall, 0)
          : new State(own, candidate, waitedMicros + elapsed);
    }
  }

  /// The clocks at one moment.
  ///
  /// @param micros the time by which data expires
  /// @param steadySinceMicros the wall clock's time at the node's start, or after its latest step
  /// @param lagLeft the running time after which `micros` will be the wall clock's time again
  /// @param hasJumped whether the lag began with a step while the node was running
  public record Reading(
      long micros, long wallMicros, long steadySinceMicros, Duration lagLeft, boolean hasJumped) {
    /// Returns by how much deletions are late.
    public Duration lag() {
      return Duration.ofMillis(TimeUnit.MICROSECONDS.toMillis(wallMicros - micros));
    }
  }

  /// @param wall the cluster's clock
  public TrustedTime(Clock wall) {
    this.wall = wall;
    this.readAtMicros = monotonicMicros();
    this.wallMicros = wall.wallMicros();
    this.steadySinceMicros = wallMicros;
    this.steadyAtMicros = readAtMicros;
  }

  /// Trusts the wall clock from now on, whatever it shows. For data that ends with the process.
  public void disable() {
    isDisabled = true;
  }

  public boolean isDisabled() {
    return isDisabled;
  }

  /// Continues from what an earlier run has stored.
  public void resume(State stored) {
    var _ = change(_ -> stored.advanced(0, wallMicros));
  }

  /// Starts from a time that a wrong clock may have shown. Peers would adopt that error, so the
  /// node reports nothing until [#state] is called, and the first report of a peer replaces the
  /// time.
  public void presume(long micros) {
    var _ =
        change(_ -> {
          isPresumed = true;
          return State.at(micros).advanced(0, wallMicros);
        });
  }

  /// Returns the state to store. A node without a time of its own takes the wall clock's, so call
  /// this only once the peers have had the chance to report theirs.
  public State state() {
    return change(known -> {
      isPresumed = false;
      return known == null ? State.at(wallMicros) : known;
    });
  }

  /// Returns the time to report to peers, or 0 if the node has none.
  public long reportedMicros() {
    return now(() -> state == null || isPresumed ? 0 : state.ownMicros);
  }

  /// @param micros a peer's [#reportedMicros]
  public void onPeerReport(long micros) {
    if (micros != 0) {
      accept(micros);
    }
  }

  /// Trusts the wall clock, but no time after the given one.
  public void accept(long micros) {
    var _ =
        change(known -> {
          long own = Math.min(micros, wallMicros);
          boolean isGuess = isPresumed;
          isPresumed = false;
          return known == null || isGuess
              ? State.at(own)
              : new State(
                  Math.max(known.ownMicros, own), known.candidateMicros, known.waitedMicros);
        });
  }

  private State change(Function<@Nullable State, State> change) {
    return now(() -> {
      State next = change.apply(state);
      state = next;
      return next;
    });
  }

  /// Compares the wall clock with a client's while this time lags, and otherwise costs nothing.
  ///
  /// @param sent supplies the time of a request, or null if it has none
  public void onRequest(Supplier<@Nullable Instant> sent) {
    @Nullable Instant time = isLagging && !isDisputed ? sent.get() : null;
    if (time != null && time.plus(TOLERANCE).toEpochMilli() < wall.wallMillis()) {
      isDisputed = true;
    }
  }

  /// Whether a client's clock has been far behind the wall clock since its latest step.
  public boolean isDisputed() {
    return isDisputed;
  }

  public Reading read() {
    return now(() -> {
      if (state == null || isDisabled || !isFarAhead(wallMicros, state.ownMicros)) {
        return new Reading(wallMicros, wallMicros, steadySinceMicros, Duration.ZERO, false);
      }
      Duration left =
          PROBATION
              .multipliedBy(isFarAhead(wallMicros, state.candidateMicros) ? 2 : 1)
              .minusMillis(TimeUnit.MICROSECONDS.toMillis(state.waitedMicros));
      return new Reading(state.ownMicros, wallMicros, steadySinceMicros, left, hasJumped);
    });
  }

  @Override
  public long wallMicros() {
    return read().micros;
  }

  @Override
  public long monotonicNanos() {
    return wall.monotonicNanos();
  }

  /// Returns the wall clock, for the times that [#hasLasted] will judge.
  public Clock wall() {
    return wall;
  }

  /// Returns the wall clock's time before which an event is certainly older than `age`, in ms, or 0
  /// if that is unknown.
  ///
  /// For a lifetime of minutes, [#TOLERANCE] is too much, and so is a lag of a day. But whatever
  /// happened before the last step is old enough once the clock has been steady for that lifetime.
  public long cutoffMillis(Duration age) {
    long ageMicros = TimeUnit.MICROSECONDS.convert(age);
    return now(() ->
        readAtMicros - steadyAtMicros < ageMicros
            ? 0
            : TimeUnit.MICROSECONDS.toMillis(wallMicros - ageMicros));
  }

  /// Whether a short period has certainly passed since the wall clock showed a time. A time that is
  /// as far in the future is from before the clock was set back, and so has waited too.
  public boolean hasLasted(long sinceMillis, Duration period) {
    long cutoff = cutoffMillis(period);
    return cutoff != 0 && (sinceMillis <= cutoff || sinceMillis >= cutoff + 2 * period.toMillis());
  }

  /// Brings the fields up to date, and then runs an action under the lock.
  private <T> T now(Supplier<T> action) {
    lock.lock();
    try {
      long at = monotonicMicros();
      long shown = wall.wallMicros();
      // A negative wait could not be read from the file again, and the trusted time would be lost.
      long elapsed = Math.max(0, at - readAtMicros);
      long step = shown - wallMicros - elapsed;
      readAtMicros = at;
      wallMicros = shown;
      if (Math.abs(step) > STEP_MICROS) {
        steadySinceMicros = shown;
        steadyAtMicros = at;
        isDisputed = false;
      }
      if (state != null) {
        state = state.advanced(elapsed, shown);
        isLagging = isFarAhead(shown, state.ownMicros);
        hasJumped = isLagging && (hasJumped || step > TOLERANCE_MICROS);
      }
      return action.get();
    } finally {
      lock.unlock();
    }
  }

  private long monotonicMicros() {
    return Math.floorDiv(wall.monotonicNanos(), 1_000L);
  }

  private static boolean isFarAhead(long micros, long of) {
    return micros - of > TOLERANCE_MICROS;
  }
}
