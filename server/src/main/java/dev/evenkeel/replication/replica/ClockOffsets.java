package dev.evenkeel.replication.replica;

import dev.evenkeel.platform.environment.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Tracks the offsets between this node's wall clock and its peers' clocks, as reported in
/// heartbeats. Thread-safe.
///
/// As a [Clock], it returns region time: the local time, clamped to within [#OFFSET_MAX] of the
/// median clock. Commit times never decrease, so without clamping one write under a clock that
/// jumped ahead would push all later writes of its partition into the future, where point-in-time
/// recovery would miss them.
public final class ClockOffsets implements Clock {
  /// The maximum difference between a node's region time and the median clock.
  public static final Duration OFFSET_MAX = Duration.ofMillis(500);

  private static final long OFFSET_MICROS_MAX = TimeUnit.MICROSECONDS.convert(OFFSET_MAX);

  /// The minimum interval between recomputing the median, because there may be many peers.
  private static final Duration REFRESH_INTERVAL = Duration.ofMillis(100);

  /// Peers that have not reported for this long are ignored.
  private static final Duration READING_AGE_MAX = Duration.ofMinutes(1);

  /// The last readings of stopped nodes could outvote a correction of all running clocks. Peers
  /// that have been silent for this long therefore count only if the others cannot decide.
  private static final Duration SILENCE_MAX = Duration.ofSeconds(2);

  private final Clock clock;
  private final Map<Long, Reading> others = new ConcurrentHashMap<>();

  /// The median clock; null until a peer has reported.
  private volatile @Nullable Reading median;

  /// Like `median`, but the later of the middle two clocks if their number is even.
  private volatile @Nullable Reading laterMedian;

  private final Clock agreed =
      new Clock() {
        @Override
        public long monotonicNanos() {
          return clock.monotonicNanos();
        }

        @Override
        public long wallMicros() {
          return clamped(median, laterMedian);
        }
      };

  /// A wall clock reading.
  ///
  /// @param atNanos when it was recorded, on this node's monotonic clock
  private record Reading(long wallMicros, long atNanos) {
    long at(long now) {
      return wallMicros + TimeUnit.NANOSECONDS.toMicros(now - atNanos);
    }
  }

  public ClockOffsets(Clock clock) {
    this.clock = clock;
  }

  /// Records a peer's clock reading.
  ///
  /// @param wallMicros the peer's wall clock time, or 0 if it reported none
  public void record(long node, long wallMicros) {
    if (wallMicros == 0) {
      return;
    }
    long now = clock.monotonicNanos();
    others.put(node, new Reading(wallMicros, now));
    @Nullable Reading known = median;
    if (known == null || now - known.atNanos >= REFRESH_INTERVAL.toNanos()) {
      List<Long> ahead = aheadOfAll();
      laterMedian = new Reading(clock.wallMicros() - ahead.get((ahead.size() - 1) / 2), now);
      median = new Reading(clock.wallMicros() - ahead.get(ahead.size() / 2), now);
    }
  }

  @Override
  public long monotonicNanos() {
    return clock.monotonicNanos();
  }

  @Override
  public long wallMicros() {
    @Nullable Reading known = median;
    return clamped(known, known);
  }

  /// Returns a clock that corrects the local time only if most clocks differ from it. Unlike region
  /// time, it does not follow the earlier clock in a tie, which may be the wrong one.
  public Clock agreed() {
    return agreed;
  }

  private long clamped(@Nullable Reading earliest, @Nullable Reading latest) {
    long now = clock.monotonicNanos();
    if (earliest == null || latest == null || now - earliest.atNanos > READING_AGE_MAX.toNanos()) {
      return clock.wallMicros();
    }
    long from = earliest.at(now);
    return Math.clamp(
        clock.wallMicros(),
        from - OFFSET_MICROS_MAX,
        Math.max(from, latest.at(now)) + OFFSET_MICROS_MAX);
  }

  /// Returns how far the local wall clock is ahead of the median of all clocks, including its own;
  /// negative if it is behind. With an even number of clocks, the earlier of the middle two is
  /// used, which errs on the side of keeping data.
  public Duration ahead() {
    List<Long> ahead = aheadOfAll();
    return Duration.of(ahead.get(ahead.size() / 2), ChronoUnit.MICROS);
  }

  /// Returns how many microseconds the local clock is ahead of each clock, in ascending order.
  private List<Long> aheadOfAll() {
    List<Long> running = aheadOfAll(SILENCE_MAX);
    boolean isDecisive =
        running.size() > 2
            || (running.size() == 2 && running.getLast() - running.getFirst() <= OFFSET_MICROS_MAX);
    return isDecisive ? running : aheadOfAll(READING_AGE_MAX);
  }

  private List<Long> aheadOfAll(Duration ageMax) {
    long now = clock.monotonicNanos();
    List<Long> ahead = new ArrayList<>(List.of(0L));
    for (Reading other : others.values()) {
      if (now - other.atNanos <= ageMax.toNanos()) {
        ahead.add(aheadOf(other, now));
      }
    }
    ahead.sort(null);
    return ahead;
  }

  /// Returns how far a peer's clock is ahead of the median, or zero if the peer has not reported
  /// recently.
  public Duration ahead(long node) {
    long now = clock.monotonicNanos();
    @Nullable Reading other = others.get(node);
    return other == null || now - other.atNanos > READING_AGE_MAX.toNanos()
        ? Duration.ZERO
        : ahead().minus(aheadOf(other, now), ChronoUnit.MICROS);
  }

  /// Returns how many microseconds the local clock is ahead of a peer's.
  private long aheadOf(Reading other, long now) {
    return clock.wallMicros() - other.at(now);
  }
}
