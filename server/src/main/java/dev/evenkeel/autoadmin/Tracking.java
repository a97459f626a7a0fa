package dev.evenkeel.autoadmin;

import dev.evenkeel.catalogue.Rescaling.Step;
import dev.evenkeel.model.ProvisionedUnits;
import dev.evenkeel.model.ScalableTarget;
import dev.evenkeel.model.ScalableTarget.TargetTracking;
import dev.evenkeel.model.Scaling;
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
final class Tracking {
  private static final int OUT_MINUTES = 2;
  private static final int IN_MINUTES = 15;

  /// Scale in only when utilization is below this fraction of the target.
  private static final double NOTABLY = 0.9;

  private static final double PERCENT = 100;

  private final ProvisionedUnits units;
  private final Scaling scaling;
  private final ScalableTarget target;
  private final TargetTracking policy;
  private final MinutesOfUse used;
  private final long nowMillis;

  /// `target` must be the target of `scaling` and must have a policy.
  private Tracking(
      ProvisionedUnits units,
      Scaling scaling,
      ScalableTarget target,
      MinutesOfUse used,
      long nowMillis) {
    this.units = units;
    this.scaling = scaling;
    this.target = target;
    this.policy = Objects.requireNonNull(target.policy());
    this.used = used;
    this.nowMillis = nowMillis;
  }

  /// Returns the next capacity change, or null if none is needed or allowed now.
  ///
  /// @param used the usage history of these capacity units
  static @Nullable Step next(
      ProvisionedUnits units, Scaling scaling, MinutesOfUse used, long nowMillis) {
    @Nullable ScalableTarget target = scaling.target();
    if (target == null || !units.areChangeable()) {
      return null;
    }
    @Nullable Step followed =
        target.policy() == null
            ? null
            : new Tracking(units, scaling, target, used, nowMillis).followed();
    return followed == null ? Step.within(units, target) : followed;
  }

  private @Nullable Step followed() {
    double aim = units.units() * policy.percent() / PERCENT;
    if (used.isAbove(aim, OUT_MINUTES)) {
      long to = wanted(OUT_MINUTES);
      return to > units.units() && mayIncrease() ? step(to, "above", OUT_MINUTES) : null;
    }
    if (used.isBelow(aim * NOTABLY, IN_MINUTES)) {
      long to = wanted(IN_MINUTES);
      return to < units.units() && mayDecrease() ? step(to, "below", IN_MINUTES) : null;
    }
    return null;
  }

  private boolean mayIncrease() {
    return !target.suspended().out()
        && isOver(policy.outCooldownSeconds(), scaling.lastMillis(true));
  }

  private boolean mayDecrease() {
    return !target.suspended().in()
        && !policy.onlyOut()
        && isOver(policy.inCooldownSeconds(), scaling.lastMillis(false))
        && units.mayDecrease(nowMillis);
  }

  /// Returns the capacity that would have put the busiest of the last `minutes` minutes at the
  /// target.
  private long wanted(int minutes) {
    return target.within((long) Math.ceil(used.most(minutes) * PERCENT / policy.percent()));
  }

  /// Whether a cooldown has elapsed. Times are wall-clock milliseconds since the epoch. If the
  /// clock was set back, the cooldown counts as elapsed.
  private boolean isOver(@Nullable Long cooldownSeconds, long lastMillis) {
    return cooldownSeconds == null
        || nowMillis < lastMillis
        || nowMillis - lastMillis >= TimeUnit.SECONDS.toMillis(cooldownSeconds);
  }

  private Step step(long to, String where, int minutes) {
    String cause =
        (units.writes() ? "write" : "read")
            + " capacity utilization "
            + where
            + " "
            + policy.percent()
            + "% for "
            + minutes
            + " minutes triggered policy "
            + policy.name();
    return new Step(units, to, cause);
  }
}
