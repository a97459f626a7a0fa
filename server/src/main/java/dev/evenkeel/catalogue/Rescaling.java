package dev.evenkeel.catalogue;

import dev.evenkeel.environment.Clock;
import dev.evenkeel.model.ProvisionedUnits;
import dev.evenkeel.model.ScalableTarget;
import dev.evenkeel.model.Scaling.Activity;
import dev.evenkeel.model.Table;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Changes the provisioned capacity of auto-scaled tables, as UpdateTable would, and records each
/// change and its cause as a scaling activity.
public final class Rescaling {
  private final Catalogue catalogue;
  private final Scalings scalings;
  private final Clock clock;

  public Rescaling(Catalogue catalogue, Scalings scalings, Clock clock) {
    this.catalogue = catalogue;
    this.scalings = scalings;
    this.clock = clock;
  }

  /// One capacity change.
  ///
  /// @param units the current capacity
  /// @param to the new capacity
  /// @param cause a human-readable explanation
  public record Step(ProvisionedUnits units, long to, String cause) {
    /// Returns the step that brings the capacity within the target's bounds, or null if it already
    /// is.
    public static @Nullable Step within(ProvisionedUnits units, ScalableTarget target) {
      long to = target.within(units.units());
      String bound = to == target.least() ? "minimum" : "maximum";
      return to == units.units() ? null : new Step(units, to, bound + " capacity was set to " + to);
    }
  }

  /// Applies several steps to one table as a single update. Blocks.
  ///
  /// @return false if the table changed since the steps were computed, in which case nothing is
  ///     applied
  public boolean take(List<Step> steps) {
    long start = clock.wallMillis();
    Table seen = steps.getFirst().units().table();
    Table next = seen;
    for (Step step : steps) {
      next = step.units().changed(next, step.to());
    }
    if (!catalogue.replace(seen, next)) {
      return false;
    }
    long end = clock.wallMillis();
    for (Step step : steps) {
      Activity activity = new Activity(step.units().units(), step.to(), step.cause(), start, end);
      scalings.change(step.units(), scaling -> scaling.plus(activity));
    }
    return true;
  }
}
