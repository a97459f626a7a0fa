package dev.evenkeel.platform.deletion;

import dev.evenkeel.platform.environment.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Marks the data that a deleter names, and deletes it once the wait has ended. Not thread-safe,
/// but several processes may share the store. Methods block.
public final class DeferredDeletion {
  /// The usual wait, in running time.
  public static final Duration WAIT = Duration.ofDays(1);

  /// Data that expires gradually is deleted in about this many portions per wait.
  private static final int STEPS_PER_WAIT = 8;

  private final MarkStore store;
  private final Clock clock;
  private final long waitMillis;
  private final long countedMillisMax;

  /// The running time that this process last read or wrote, or −1.
  private long seenMillis = -1;

  /// When it did so, on the monotonic clock.
  private long seenAt;

  /// @param interval the usual time between two sweeps
  public DeferredDeletion(MarkStore store, Clock clock, Duration wait, Duration interval) {
    this.store = store;
    this.clock = clock;
    this.waitMillis = wait.toMillis();
    this.countedMillisMax = 2 * interval.toMillis();
  }

  /// Counts running time from now on. Call it when this process becomes the one that sweeps, or to
  /// skip the time since the last sweep.
  public void begin() {
    see(store.runningMillis());
  }

  private long see(long runningMillis) {
    seenMillis = runningMillis;
    seenAt = clock.monotonicMillis();
    return runningMillis;
  }

  /// Adds the time since this process last saw the counter, and returns the result.
  ///
  /// Two processes can sweep at once, and both would add the same period. So every sweep changes
  /// the counter, and a process that finds it changed adds nothing. The monotonic clock also
  /// includes the time during which a machine was suspended, so one sweep can add only a little.
  private long advance() {
    long elapsed = Math.clamp(clock.monotonicMillis() - seenAt, 1, countedMillisMax);
    return see(store.changeRunningMillis(stored -> stored + (stored == seenMillis ? elapsed : 1)));
  }

  /// Marks new candidates, drops the marks of data that is no longer a candidate, and deletes the
  /// candidates whose wait has ended.
  ///
  /// @param scope selects the IDs for which `candidates` is complete
  /// @param candidates determined just now
  /// @param exists whether the data with an ID still exists, so that a kept mark must stay
  /// @throws IOException the first failure of a deletion, after all others were tried
  public void sweep(Predicate<String> scope, List<Candidate> candidates, Predicate<String> exists)
      throws IOException {
    List<Mark> all = store.all();
    SortedMap<String, Mark> marks = new TreeMap<>();
    all.stream().filter(mark -> scope.test(mark.id())).forEach(mark -> marks.put(mark.id(), mark));
    Set<String> named = candidates.stream().map(Candidate::id).collect(Collectors.toSet());
    for (Mark mark : marks.values()) {
      if (!named.contains(mark.id()) && !(mark.isKept() && exists.test(mark.id()))) {
        var _ = store.replace(mark.id(), mark, null);
      }
    }
    List<Candidate> unkept =
        candidates.stream()
            .filter(each -> !marks.containsKey(each.id()) || !marks.get(each.id()).isKept())
            .toList();
    // An idle cluster should write nothing, and time matters only while something waits.
    if (unkept.isEmpty() && all.stream().allMatch(Mark::isKept)) {
      return;
    }
    long running = advance();
    @Nullable IOException failure = null;
    for (Candidate candidate : unkept) {
      try {
        handle(candidate, marks.get(candidate.id()), running);
      } catch (IOException e) {
        failure = failure == null ? e : failure;
      }
    }
    if (failure != null) {
      throw failure;
    }
  }

  private void handle(Candidate candidate, @Nullable Mark seen, long running) throws IOException {
    long due = running + waitMillis;
    Mark mark =
        seen == null
            ? Mark.of(candidate, due)
            : seen.renewed(candidate, due, waitMillis / STEPS_PER_WAIT);
    if (mark.dueMillis() > running) {
      var _ = mark.equals(seen) || store.replace(mark.id(), seen, mark);
      return;
    }
    // An operator may be keeping the data at this moment. Only one of the two writes succeeds.
    Mark claimed = mark.with(Mark.State.DELETING);
    if (store.replace(mark.id(), seen, claimed)) {
      @Nullable Mark rest = mark;
      try {
        long boundary = mark.dueBoundary(running);
        candidate.action().deleteBelow(boundary);
        rest = mark.above(boundary);
      } finally {
        var _ = store.replace(mark.id(), claimed, rest);
      }
    }
  }

  /// Exempts marked data from deletion until it is released.
  ///
  /// @return false if the mark has changed, or its deletion has begun
  public static boolean keep(MarkStore store, Mark seen) {
    return seen.state() != Mark.State.DELETING
        && store.replace(seen.id(), seen, seen.with(Mark.State.KEPT));
  }

  /// Ends the wait of the data that an operator has seen. A mark that has changed since is left
  /// alone.
  public static void hasten(MarkStore store, List<Mark> seen) {
    for (Mark mark : seen) {
      var _ = mark.state() == Mark.State.WAITING && store.replace(mark.id(), mark, mark.hastened());
    }
  }
}
