package dev.evenkeel.data.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A client's auto scaling configuration for one [ProvisionedUnits] value.
///
/// @param min the minimum capacity units
/// @param max the maximum capacity units
/// @param createdMillis the creation time in epoch milliseconds
/// @param role the role ARN given by the client, or null; stored but not used
/// @param suspended which scaling activities are suspended
/// @param tags the tags by key
/// @param policy the target tracking policy, or null
/// @param actions the scheduled actions that change the bounds, sorted by name
public record ScalableTarget(
    long min,
    long max,
    long createdMillis,
    @Nullable String role,
    Suspended suspended,
    SortedMap<String, String> tags,
    @Nullable TargetTracking policy,
    List<ScheduledAction> actions) {
  /// @param in whether scaling in is suspended
  /// @param out whether scaling out is suspended
  /// @param scheduled whether scheduled actions are suspended
  public record Suspended(boolean in, boolean out, boolean scheduled) {
    public static final Suspended NOTHING = new Suspended(false, false, false);
  }

  /// A policy that keeps consumed capacity at a target percentage of provisioned capacity.
  ///
  /// @param percent the target utilization
  /// @param outCooldownSeconds the minimum time between increases; null if not specified
  /// @param inCooldownSeconds the minimum time between decreases; null if not specified
  /// @param onlyOut whether scaling in is disabled
  public record TargetTracking(
      String name,
      long createdMillis,
      double percent,
      @Nullable Long outCooldownSeconds,
      @Nullable Long inCooldownSeconds,
      boolean onlyOut) {
    private static final double PERCENT_MIN = 10;
    private static final double PERCENT_MAX = 90;

    /// Whether DynamoDB accepts this target utilization.
    public static boolean isValid(double percent) {
      return percent >= PERCENT_MIN && percent <= PERCENT_MAX;
    }

    /// Returns a copy with the given creation time, for a policy that replaces an existing one.
    public TargetTracking createdAt(long millis) {
      return new TargetTracking(
          name, millis, percent, outCooldownSeconds, inCooldownSeconds, onlyOut);
    }
  }

  public ScalableTarget {
    tags = Collections.unmodifiableSortedMap(new TreeMap<>(tags));
    actions = actions.stream().sorted(Comparator.comparing(ScheduledAction::name)).toList();
  }

  /// Clamps `units` to the target's bounds.
  public long within(long units) {
    return Math.clamp(units, min, max);
  }

  public ScalableTarget withTags(SortedMap<String, String> next) {
    return new ScalableTarget(min, max, createdMillis, role, suspended, next, policy, actions);
  }

  public ScalableTarget withPolicy(@Nullable TargetTracking next) {
    return new ScalableTarget(min, max, createdMillis, role, suspended, tags, next, actions);
  }

  public @Nullable ScheduledAction action(String name) {
    return actions.stream().filter(each -> each.name().equals(name)).findFirst().orElse(null);
  }

  /// Returns a copy with the action added, replacing any action with the same name.
  public ScalableTarget with(ScheduledAction next) {
    List<ScheduledAction> all = new ArrayList<>(without(next.name()).actions);
    all.add(next);
    return withActions(all);
  }

  public ScalableTarget without(String action) {
    return withActions(actions.stream().filter(each -> !each.name().equals(action)).toList());
  }

  private ScalableTarget withActions(List<ScheduledAction> next) {
    return new ScalableTarget(min, max, createdMillis, role, suspended, tags, policy, next);
  }

  /// Applies each due scheduled action once, in time order. If an action moves one bound past the
  /// other, the other bound moves with it.
  public ScalableTarget afterActions(long nowMillis) {
    record Due(long millis, ScheduledAction action) {}
    List<Due> due =
        actions.stream()
            .map(each -> new Due(each.dueMillis(nowMillis), each))
            .filter(each -> each.millis() >= 0)
            .sorted(Comparator.comparingLong(Due::millis))
            .toList();
    ScalableTarget next = this;
    for (Due each : due) {
      next = next.with(each.action().done(each.millis())).bounded(each.action());
    }
    return next;
  }

  private ScalableTarget bounded(ScheduledAction action) {
    long low = action.min() == null ? min : action.min();
    long high = action.max() == null ? max : action.max();
    return new ScalableTarget(
        action.min() == null ? Math.min(low, high) : low,
        action.max() == null ? Math.max(low, high) : high,
        createdMillis,
        role,
        suspended,
        tags,
        policy,
        actions);
  }
}
