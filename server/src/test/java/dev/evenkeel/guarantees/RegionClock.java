package dev.evenkeel.guarantees;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;

/// What the clocks of a region have shown. The test knows this, because it sets them.
public final class RegionClock {

  /// The precision of a reported time.
  public static final long TOLERANCE = Period.SECOND;

  /// How early a wrong clock may delete data.
  private static final long EARLY_MAX = 300 * Period.SECOND;

  /// How far the clocks are ahead of the clients' clock, by the time from which that applies.
  private final NavigableMap<Long, Long> offsets = new TreeMap<>();

  /// The same for the right time.
  private final NavigableMap<Long, Long> rightOffsets = new TreeMap<>();

  /// When no process of the region was running.
  private final List<Period> downtimes = new ArrayList<>();

  public RegionClock(long offset) {
    offsets.put(0L, offset);
    rightOffsets.put(0L, offset);
  }

  /// Records that the right time has advanced for good.
  public void advance(long now, long offset) {
    set(now, offset);
    rightOffsets.put(now, offset);
  }

  /// Returns an upper bound of the time by which the region may have expired data.
  long highestTrusted(Period period) {
    long right = period.to() + rightOffsets.floorEntry(period.to()).getValue();
    return Math.min(highest(period), right + EARLY_MAX + TOLERANCE);
  }

  public void set(long now, long offset) {
    offsets.put(now, offset);
  }

  public void noteDowntime(Period period) {
    downtimes.add(period);
  }

  public long shownAt(long time) {
    return time + offsets.floorEntry(time).getValue();
  }

  /// Returns an upper bound of what any of the clocks showed.
  long highest(Period period) {
    return extremes(period).max().orElseThrow() + TOLERANCE;
  }

  long lowest(Period period) {
    return extremes(period).min().orElseThrow() - TOLERANCE;
  }

  /// Like [#lowest], for the time of a write. A node follows a step of its clock only once the
  /// other nodes have reported the same.
  long lowestUsed(Period period) {
    long lag = Math.min(period.from(), 5 * TOLERANCE);
    return Math.min(lowest(period), lowest(new Period(period.from() - lag, period.from())) + lag);
  }

  private LongStream extremes(Period period) {
    LongStream steps =
        offsets.subMap(period.from(), false, period.to(), true).keySet().stream()
            .flatMapToLong(step -> LongStream.of(step - 1, step));
    return LongStream.concat(LongStream.of(period.from(), period.to()), steps).map(this::shownAt);
  }

  /// Returns the period that a reported time stands for. It begins when the clocks first showed
  /// that time, and ends when they last showed an earlier one.
  ///
  /// A region cannot know what its clocks showed while it was down. If it has only seen them jump
  /// over that time, the time stands for the jump.
  public Period when(long reported, long now) {
    Period period =
        shown(reported, now)
            .orElseThrow(
                () -> Guarantee.EXACT.violation("no clock has shown the reported time", reported));
    return isUnseen(period)
        ? jumpOver(reported, step -> !isUnseen(new Period(step, untilNextStep(step, now))))
            .orElse(period)
        : period;
  }

  private boolean isUnseen(Period period) {
    return downtimes.stream()
        .anyMatch(down ->
            down.from() <= period.from() + TOLERANCE && period.to() - TOLERANCE <= down.to());
  }

  private long untilNextStep(long step, long now) {
    return Objects.requireNonNullElse(offsets.higherKey(step), now);
  }

  /// Like [#when], for a time that trails the clocks by up to `lag`. Just after a jump forward, no
  /// clock has shown that time, and it stands for the moment of the jump.
  public Period whenTrailing(long reported, long lag, long now) {
    return shown(reported, now).isEmpty()
        ? jumpOver(reported, step -> shownAt(step) - reported <= lag)
            .orElseGet(() -> when(reported, now))
        : when(reported, now);
  }

  /// Returns the moment of the first selected jump that has skipped a time.
  private Optional<Period> jumpOver(long shown, LongPredicate isSelected) {
    return steps()
        .filter(step -> isSelected.test(step) && hasSkipped(shown, new Period(step, step)))
        .mapToObj(step -> new Period(step - TOLERANCE, step + TOLERANCE))
        .findFirst();
  }

  private Optional<Period> shown(long reported, long now) {
    long from = Period.NEVER;
    long to = 0;
    for (Map.Entry<Long, Long> step : offsets.entrySet()) {
      long end = untilNextStep(step.getKey(), now);
      long time = reported - step.getValue();
      if (time + TOLERANCE >= step.getKey()) {
        to = Math.min(time, end) + TOLERANCE;
        if (time - TOLERANCE <= end) {
          from = Math.min(from, Math.min(time - TOLERANCE, end));
        }
      }
    }
    return from == Period.NEVER ? Optional.empty() : Optional.of(new Period(from, to));
  }

  /// Whether the clocks have jumped forward over a time during a period.
  public boolean hasSkipped(long shown, Period period) {
    return steps()
        .anyMatch(step ->
            period.from() <= step
                && step <= period.to()
                && shownAt(step - 1) < shown
                && shown < shownAt(step));
  }

  /// A condition on a time of the clients, and the time by which data may then have expired.
  public interface Condition {
    boolean holds(long time, long shown);
  }

  /// Returns an upper bound of the time between the first and the last moment until now at which a
  /// condition held, or 0 if it never did.
  public long spanOf(Condition condition, long now) {
    LongSummaryStatistics times =
        LongStream.iterate(now, time -> time >= 0, time -> time - TOLERANCE)
            .filter(time ->
                condition.holds(
                    time, highestTrusted(new Period(Math.max(0, time - TOLERANCE), time))))
            .summaryStatistics();
    return times.getCount() == 0 ? 0 : times.getMax() - times.getMin() + 2 * TOLERANCE;
  }

  /// Converts a time that a response gives in ISO 8601.
  public static long micros(String time) {
    return Instant.parse(time).toEpochMilli() * 1_000;
  }

  /// Whether the clocks have ever been set back over a time.
  public boolean isAmbiguous(long shown) {
    return !stepsBackOver(shown, shown).isEmpty();
  }

  /// Returns the moments at which the clocks were set back over any time in a range.
  public List<Period> stepsBackOver(long fromShown, long toShown) {
    return steps()
        .filter(step ->
            shownAt(step) < shownAt(step - 1)
                && shownAt(step) - TOLERANCE <= toShown
                && fromShown <= shownAt(step - 1) + TOLERANCE)
        .mapToObj(step -> new Period(step, step))
        .toList();
  }

  /// Whether the clocks jumped ahead within five seconds after a time, and were set back later. A
  /// restore needs the transactions of the next seconds, whose times are then unreliable.
  public boolean isJustBeforeError(long shown) {
    return steps()
        .anyMatch(step ->
            shown <= shownAt(step - 1)
                && shownAt(step - 1) - shown <= 5 * TOLERANCE
                && steps().anyMatch(back -> back >= step && shownAt(back) < shownAt(back - 1)));
  }

  /// Whether a step came so soon after a time that the region cannot tell which was first.
  public boolean isNearStep(long shown) {
    return steps().anyMatch(step -> Math.abs(shownAt(step - 1) - shown) <= 10 * TOLERANCE);
  }

  /// Whether the clocks were never set back, and all nodes had followed every step by that time.
  public boolean isAfterOnlyForwardSteps(long shown) {
    return steps()
        .allMatch(
            step -> shownAt(step - 1) <= shownAt(step) && shownAt(step) + 5 * TOLERANCE < shown);
  }

  public boolean hasStepIn(Period period) {
    return steps().anyMatch(step -> period.from() <= step && step <= period.to());
  }

  private LongStream steps() {
    return offsets.tailMap(0L, false).keySet().stream().mapToLong(Long::longValue);
  }
}
