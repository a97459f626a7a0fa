package dev.evenkeel.control.autoadmin.scaling;

import dev.evenkeel.cluster.catalogue.CapacityUpdater;
import dev.evenkeel.cluster.catalogue.CapacityUpdater.Step;
import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.ScalingStore;
import dev.evenkeel.cluster.catalogue.Tombstones;
import dev.evenkeel.cluster.message.Usage;
import dev.evenkeel.data.model.Capacity;
import dev.evenkeel.data.model.ProvisionedUnits;
import dev.evenkeel.data.model.ScalableTarget;
import dev.evenkeel.data.model.Scaling;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.environment.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// Applies the auto scaling policies of provisioned tables and indexes once per minute. Not
/// thread-safe.
///
/// Recent usage is kept only in memory, so a node that takes over a table observes it for 15
/// minutes before decreasing capacity.
final class AutoScaling {
  private final Catalogue catalogue;
  private final ScalingStore scalingStore;
  private final Tombstones tombstones;
  private final CapacityUpdater capacityUpdater;
  private final Clock clock;

  /// Usage history of the meters that this process is responsible for. See [Usage#meter].
  private final Map<Long, UsageHistory> history = new HashMap<>();

  AutoScaling(Catalogue catalogue, ScalingStore scalingStore, Tombstones tombstones, Clock clock) {
    this.catalogue = catalogue;
    this.scalingStore = scalingStore;
    this.tombstones = tombstones;
    this.capacityUpdater = new CapacityUpdater(catalogue, scalingStore, clock);
    this.clock = clock;
  }

  /// Records one minute of usage and scales tables if needed.
  ///
  /// @param consumed total half capacity units, by meter
  /// @param seconds the actual length of the interval
  /// @param isOwned whether this process receives all usage reports for a meter
  void onMinute(Map<Long, Long> consumed, double seconds, LongPredicate isOwned) {
    SortedMap<Long, Scaling> all = scalingStore.all();
    forgetDropped(all.keySet());
    all.replaceAll(
        (meter, scaling) -> isOwned.test(meter) ? applySchedule(meter, scaling) : scaling);
    history.keySet().removeIf(meter -> !all.containsKey(meter) || !isOwned.test(meter));
    for (long meter : all.keySet()) {
      if (isOwned.test(meter)) {
        history
            .computeIfAbsent(meter, _ -> new UsageHistory())
            .add(consumed.getOrDefault(meter, 0L) / seconds / Capacity.HALVES);
      }
    }
    catalogue
        .owners(history.keySet().stream().map(Usage::number))
        .forEach(table -> scale(table, all));
  }

  /// Removes the scaling settings of dropped tables and indexes. Absence from the catalogue is not
  /// enough, because the table may be new.
  private void forgetDropped(Set<Long> meters) {
    List<Long> unknown =
        meters.stream()
            .map(Usage::number)
            .filter(number -> catalogue.partitioning(number) == null)
            .distinct()
            .toList();
    if (!unknown.isEmpty()) {
      List<Long> gone = tombstones.among(unknown);
      meters.stream()
          .filter(meter -> gone.contains(Usage.number(meter)))
          .forEach(scalingStore::remove);
    }
  }

  /// Applies any scheduled actions that are due and returns the resulting settings.
  private Scaling applySchedule(long meter, Scaling scaling) {
    long now = clock.wallMillis();
    @Nullable ScalableTarget target = scaling.target();
    boolean isDue =
        target != null
            && !target.suspended().scheduled()
            && !target.afterActions(now).equals(target);
    return isDue ? scalingStore.change(meter, before -> applySchedule(before, now)) : scaling;
  }

  private static Scaling applySchedule(Scaling scaling, long nowMillis) {
    @Nullable ScalableTarget target = scaling.target();
    return target == null ? scaling : scaling.withNewBounds(target.afterActions(nowMillis));
  }

  private void scale(Table table, SortedMap<Long, Scaling> all) {
    List<Step> steps = new ArrayList<>();
    for (ProvisionedUnits units : ProvisionedUnits.of(table)) {
      long meter = Usage.meter(units.number(), units.writes());
      @Nullable UsageHistory minutes = history.get(meter);
      @Nullable Scaling scaling = all.get(meter);
      @Nullable Step step =
          minutes == null || scaling == null
              ? null
              : TargetTracker.next(units, scaling, minutes, clock.wallMillis());
      if (step != null) {
        steps.add(step);
      } else if (minutes != null
          && scaling != null
          && scaling.target() != null
          && !scaling.areBoundsApplied()
          && units.areChangeable()) {
        scalingStore.confirmBounds(units, units.units());
      }
    }
    if (!steps.isEmpty()) {
      capacityUpdater.apply(steps);
    }
  }
}
