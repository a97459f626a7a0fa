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

  private final Predicate<Strikes> fails;
  private int repeats;

  /// The faults injected in a run.
  ///
  /// @param faults the names of the fault classes
  /// @param untilMillis the virtual time from which no more faults are injected
  public record Strikes(Set<String> faults, long untilMillis) {
    public Strikes {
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

  private Shrinking(Predicate<Strikes> fails) {
    this.fails = fails;
  }

  /// Returns the smallest schedule found that still fails.
  ///
  /// @param failing a schedule that is known to fail
  /// @param fails reruns with a schedule and returns whether the run failed
  public static Strikes least(Strikes failing, Predicate<Strikes> fails) {
    Shrinking shrinking = new Shrinking(fails);
    return shrinking.shorter(shrinking.fewer(failing));
  }

  private boolean fails(Strikes strikes) {
    return repeats++ < REPEATS_MAX && fails.test(strikes);
  }

  /// Tries to remove each kind of fault in turn.
  private Strikes fewer(Strikes failing) {
    Strikes least = failing;
    for (String name : List.copyOf(new TreeSet<>(failing.faults))) {
      Set<String> others = new TreeSet<>(least.faults);
      others.remove(name);
      Strikes fewer = new Strikes(others, least.untilMillis);
      least = fails(fewer) ? fewer : least;
    }
    return least;
  }

  /// Binary-searches for the earliest cutoff time that still fails.
  private Strikes shorter(Strikes failing) {
    Strikes least = failing;
    long tooShort = 0;
    while (least.untilMillis - tooShort > 1 && repeats < REPEATS_MAX) {
      long half = tooShort + (least.untilMillis - tooShort) / 2;
      Strikes shorter = new Strikes(least.faults, half);
      if (fails(shorter)) {
        least = shorter;
      } else {
        tooShort = shorter.untilMillis;
      }
    }
    return least;
  }
}
