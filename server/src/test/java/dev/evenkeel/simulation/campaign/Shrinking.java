package dev.evenkeel.simulation.campaign;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/// Minimizes a failing run, first by removing kinds of faults and then by ending fault injection
/// earlier. Runs are deterministic, so each attempt is conclusive. Any failure counts, even if it
/// differs from the original.
public final class Shrinking {
  /// The maximum number of reruns.
  static final int REPEATS_MAX = 40;

  /// The value of `FAULTS` that selects no faults.
  public static final String NONE = "none";

  private final Predicate<FaultSchedule> fails;
  private int repeats;

  /// The faults injected in a run.
  ///
  /// @param faults the names of the fault classes
  /// @param untilMillis the virtual time from which no more faults are injected
  public record FaultSchedule(Set<String> faults, long untilMillis) {
    public FaultSchedule {
      faults = Set.copyOf(faults);
    }

    /// Returns the fault names, sorted and comma-separated.
    public String names() {
      return faults.isEmpty() ? NONE : String.join(",", new TreeSet<>(faults));
    }

    /// Returns the schedule as arguments for `make simulate`.
    public String arguments() {
      return "FAULTS=" + names() + " UNTIL=" + untilMillis;
    }
  }

  private Shrinking(Predicate<FaultSchedule> fails) {
    this.fails = fails;
  }

  /// Returns the smallest schedule found that still fails.
  ///
  /// @param failing a schedule that is known to fail
  /// @param fails reruns with a schedule and returns whether the run failed
  public static FaultSchedule minimize(FaultSchedule failing, Predicate<FaultSchedule> fails) {
    Shrinking shrinking = new Shrinking(fails);
    return shrinking.shorter(shrinking.fewer(failing));
  }

  private boolean fails(FaultSchedule schedule) {
    return repeats++ < REPEATS_MAX && fails.test(schedule);
  }

  /// Tries to remove each kind of fault in turn.
  private FaultSchedule fewer(FaultSchedule failing) {
    FaultSchedule minimal = failing;
    for (String name : List.copyOf(new TreeSet<>(failing.faults))) {
      Set<String> others = new TreeSet<>(minimal.faults);
      others.remove(name);
      FaultSchedule fewer = new FaultSchedule(others, minimal.untilMillis);
      minimal = fails(fewer) ? fewer : minimal;
    }
    return minimal;
  }

  /// Binary-searches for the earliest cutoff time that still fails.
  private FaultSchedule shorter(FaultSchedule failing) {
    FaultSchedule minimal = failing;
    long tooShort = 0;
    while (minimal.untilMillis - tooShort > 1 && repeats < REPEATS_MAX) {
      long half = tooShort + (minimal.untilMillis - tooShort) / 2;
      FaultSchedule shorter = new FaultSchedule(minimal.faults, half);
      if (fails(shorter)) {
        minimal = shorter;
      } else {
        tooShort = shorter.untilMillis;
      }
    }
    return minimal;
  }
}
