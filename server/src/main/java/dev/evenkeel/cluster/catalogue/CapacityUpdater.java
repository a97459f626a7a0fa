package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.data.model.ProvisionedUnits;
import dev.evenkeel.data.model.ScalableTarget;
import dev.evenkeel.data.model.Scaling.Activity;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.environment.Clock;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Changes the provisioned capacity of auto-scaled tables, as UpdateTable would, and records each
/// change and its cause as a scaling activity.
public final class CapacityUpdater {
  private final Catalogue catalogue;
  private final ScalingStore scalingStore;
  private final Clock clock;

  public CapacityUpdater(Catalogue catalogue, ScalingStore scalingStore, Clock clock) {
    this.catalogue = catalogue;
    this.scalingStore = scalingStore;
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
      String bound = to == target.min() ? "minimum" : "maximum";
      return to == units.units() ? null : new Step(units, to, bound + " capacity was set to " + to);
    }
  }

  /// Applies several steps to one table as a single update. Blocks.
  ///
  /// @return false if the table changed since the steps were computed, in which case nothing is
  ///   applied
  public boolean apply(List<Step> steps) {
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
      scalingStore.change(step.units(), scaling -> scaling.plus(activity));
      scalingStore.confirmBounds(step.units(), step.to());
    }
    return true;
  }
}
