package dev.evenkeel.data.model;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The auto scaling state of one [ProvisionedUnits] value.
///
/// @param target the scalable target, or null if none is registered
/// @param activities past scaling activities, newest first
/// @param areBoundsApplied whether the capacity has been within the target's bounds since they were
///   set. From then on, only a policy enforces them.
public record Scaling(
    @Nullable ScalableTarget target, List<Activity> activities, boolean areBoundsApplied) {
  /// Auto scaling has never been configured.
  public static final Scaling NONE = new Scaling(null, List.of(), false);

  /// Enough for more than a day of decreases, and for as many increases as anyone would read.
  private static final int ACTIVITIES_MAX = 100;

  /// A change in provisioned capacity. Times are in epoch milliseconds.
  ///
  /// @param cause a human-readable explanation
  public record Activity(long from, long to, String cause, long startMillis, long endMillis) {
    public boolean isIncrease() {
      return to > from;
    }
  }

  public Scaling {
    activities = List.copyOf(activities);
  }

  /// Removes the target, or changes anything but its bounds.
  public Scaling withTarget(@Nullable ScalableTarget next) {
    return new Scaling(next, activities, areBoundsApplied && next != null);
  }

  /// Replaces the target with one whose bounds have yet to be applied.
  public Scaling withNewBounds(@Nullable ScalableTarget next) {
    return new Scaling(next, activities, false);
  }

  /// Marks the bounds as applied if this capacity is within them.
  public Scaling atCapacity(long units) {
    return target != null && target.within(units) == units
        ? new Scaling(target, activities, true)
        : this;
  }

  /// Returns a copy with the activity added, dropping the oldest one if the history is full.
  public Scaling plus(Activity newest) {
    List<Activity> next = new ArrayList<>();
    next.add(newest);
    next.addAll(activities.subList(0, Math.min(activities.size(), ACTIVITIES_MAX - 1)));
    return new Scaling(target, next, areBoundsApplied);
  }

  /// Returns the time of the last increase or decrease, or 0 if there was none.
  public long lastMillis(boolean isIncrease) {
    return activities.stream()
        .filter(each -> each.isIncrease() == isIncrease)
        .mapToLong(Activity::endMillis)
        .findFirst()
        .orElse(0);
  }
}
