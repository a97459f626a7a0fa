package dev.evenkeel.control.autoadmin.scaling;

import dev.evenkeel.cluster.catalogue.CapacityUpdater.Step;
import dev.evenkeel.data.model.ProvisionedUnits;
import dev.evenkeel.data.model.ScalableTarget;
import dev.evenkeel.data.model.ScalableTarget.TargetTracking;
import dev.evenkeel.data.model.Scaling;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Computes the capacity to provision from recent consumption (target tracking).
///
/// ```
/// consumed ÷ provisioned   above the target for 2 minutes        ─▶ scale out
///                          well below the target for 15 minutes  ─▶ scale in
/// ```
///
/// Both cases choose the capacity that puts the busiest of those minutes at the target. Nothing
/// changes between the two thresholds, so small fluctuations in load leave the capacity stable.
final class TargetTracker {
  private static final int SCALE_OUT_MINUTES = 2;
  private static final int SCALE_IN_MINUTES = 15;

  /// Scale in only when utilization is below this fraction of the target.
  private static final double SCALE_IN_THRESHOLD = 0.9;

  private static final double PERCENT = 100;

  private final ProvisionedUnits units;
  private final Scaling scaling;
  private final ScalableTarget target;
  private final TargetTracking policy;
  private final UsageHistory history;
  private final long nowMillis;

  /// `target` must be the target of `scaling` and must have a policy.
  private TargetTracker(
      ProvisionedUnits units,
      Scaling scaling,
      ScalableTarget target,
      UsageHistory history,
      long nowMillis) {
    this.units = units;
    this.scaling = scaling;
    this.target = target;
    this.policy = Objects.requireNonNull(target.policy());
    this.history = history;
    this.nowMillis = nowMillis;
  }

  /// Returns the next capacity change, or null if none is needed or allowed now.
  ///
  /// @param history the usage history of these capacity units
  static @Nullable Step next(
      ProvisionedUnits units, Scaling scaling, UsageHistory history, long nowMillis) {
    @Nullable ScalableTarget target = scaling.target();
    if (target == null || !units.areChangeable()) {
      return null;
    }
    @Nullable Step tracked =
        target.policy() == null
            ? null
            : new TargetTracker(units, scaling, target, history, nowMillis).tracked();
    return tracked == null && !scaling.areBoundsApplied() ? Step.within(units, target) : tracked;
  }

  private @Nullable Step tracked() {
    double targetUsage = units.units() * policy.percent() / PERCENT;
    if (history.isAbove(targetUsage, SCALE_OUT_MINUTES)) {
      long to = desiredUnits(SCALE_OUT_MINUTES);
      return to > units.units() && mayIncrease() ? step(to, "above", SCALE_OUT_MINUTES) : null;
    }
    if (history.isBelow(targetUsage * SCALE_IN_THRESHOLD, SCALE_IN_MINUTES)) {
      long to = desiredUnits(SCALE_IN_MINUTES);
      return to < units.units() && mayDecrease() ? step(to, "below", SCALE_IN_MINUTES) : null;
    }
    return null;
  }

  private boolean mayIncrease() {
    return !target.suspended().out()
        && hasCooledDown(policy.outCooldownSeconds(), scaling.lastMillis(true));
  }

  private boolean mayDecrease() {
    return !target.suspended().in()
        && !policy.onlyOut()
        && hasCooledDown(policy.inCooldownSeconds(), scaling.lastMillis(false))
        && units.mayDecrease(nowMillis);
  }

  /// Returns the capacity that would have put the busiest of the last `minutes` minutes at the
  /// target.
  private long desiredUnits(int minutes) {
    return target.within((long) Math.ceil(history.peak(minutes) * PERCENT / policy.percent()));
  }

  /// Whether a cooldown has elapsed. Times are wall-clock milliseconds since the epoch. If the
  /// clock was set back, the cooldown counts as elapsed.
  private boolean hasCooledDown(@Nullable Long cooldownSeconds, long lastMillis) {
    return cooldownSeconds == null
        || nowMillis < lastMillis
        || nowMillis - lastMillis >= TimeUnit.SECONDS.toMillis(cooldownSeconds);
  }

  private Step step(long to, String direction, int minutes) {
    String cause =
        (units.writes() ? "write" : "read")
            + " capacity utilization "
            + direction
            + " "
            + policy.percent()
            + "% for "
            + minutes
            + " minutes triggered policy "
            + policy.name();
    return new Step(units, to, cause);
  }
}
