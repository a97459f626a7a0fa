package dev.evenkeel.autoadmin;

import dev.evenkeel.catalogue.Catalogue;
import dev.evenkeel.catalogue.Rescaling;
import dev.evenkeel.catalogue.Rescaling.Step;
import dev.evenkeel.catalogue.Scalings;
import dev.evenkeel.environment.Clock;
import dev.evenkeel.message.Use;
import dev.evenkeel.model.Capacity;
import dev.evenkeel.model.ProvisionedUnits;
import dev.evenkeel.model.ScalableTarget;
import dev.evenkeel.model.Scaling;
import dev.evenkeel.model.Table;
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
  private final Scalings scalings;
  private final DroppedNumbers dropped;
  private final Rescaling rescaling;
  private final Clock clock;

  /// Usage history of the meters that this process is responsible for. See [Use#meter].
  private final Map<Long, MinutesOfUse> used = new HashMap<>();

  AutoScaling(Catalogue catalogue, Scalings scalings, DroppedNumbers dropped, Clock clock) {
    this.catalogue = catalogue;
    this.scalings = scalings;
    this.dropped = dropped;
    this.rescaling = new Rescaling(catalogue, scalings, clock);
    this.clock = clock;
  }

  /// Records one minute of usage and scales tables if needed.
  ///
  /// @param consumed total half capacity units, by meter
  /// @param seconds the actual length of the interval
  /// @param isOurs whether this process receives all usage reports for a meter
  void passed(Map<Long, Long> consumed, double seconds, LongPredicate isOurs) {
    SortedMap<Long, Scaling> all = scalings.all();
    forgetDropped(all.keySet());
    all.replaceAll((meter, scaling) -> isOurs.test(meter) ? scheduled(meter, scaling) : scaling);
    used.keySet().removeIf(meter -> !all.containsKey(meter) || !isOurs.test(meter));
    for (long meter : all.keySet()) {
      if (isOurs.test(meter)) {
        used.computeIfAbsent(meter, _ -> new MinutesOfUse())
            .add(consumed.getOrDefault(meter, 0L) / seconds / Capacity.HALVES);
      }
    }
    if (!used.isEmpty()) {
      catalogue.tables().forEach(table -> scale(table, all));
    }
  }

  /// Removes the scaling settings of dropped tables and indexes. Absence from the catalogue is not
  /// enough, because the table may be new.
  private void forgetDropped(Set<Long> meters) {
    List<Long> unknown =
        meters.stream()
            .map(Use::number)
            .filter(number -> catalogue.partitioning(number) == null)
            .distinct()
            .toList();
    if (!unknown.isEmpty()) {
      List<Long> gone = dropped.among(unknown);
      meters.stream().filter(meter -> gone.contains(Use.number(meter))).forEach(scalings::forget);
    }
  }

  /// Applies any scheduled actions that are due and returns the resulting settings.
  private Scaling scheduled(long meter, Scaling scaling) {
    long now = clock.wallMillis();
    @Nullable ScalableTarget target = scaling.target();
    boolean isDue =
        target != null
            && !target.suspended().scheduled()
            && !target.afterActions(now).equals(target);
    return isDue ? scalings.change(meter, before -> scheduled(before, now)) : scaling;
  }

  private static Scaling scheduled(Scaling scaling, long nowMillis) {
    @Nullable ScalableTarget target = scaling.target();
    return target == null ? scaling : scaling.withTarget(target.afterActions(nowMillis));
  }

  private void scale(Table table, SortedMap<Long, Scaling> all) {
    List<Step> steps = new ArrayList<>();
    for (ProvisionedUnits units : ProvisionedUnits.of(table)) {
      long meter = Use.meter(units.number(), units.writes());
      @Nullable MinutesOfUse minutes = used.get(meter);
      @Nullable Scaling scaling = all.get(meter);
      @Nullable Step step =
          minutes == null || scaling == null
              ? null
              : Tracking.next(units, scaling, minutes, clock.wallMillis());
      if (step != null) {
        steps.add(step);
      }
    }
    if (!steps.isEmpty()) {
      rescaling.take(steps);
    }
  }
}
