package dev.evenkeel.control.alarm;

import dev.evenkeel.data.monitoring.Alarm;
import dev.evenkeel.data.monitoring.AlarmKind;
import dev.evenkeel.data.monitoring.AlarmState;
import dev.evenkeel.data.monitoring.Symptom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Selects one page for each cause. An inhibited alarm fires and is listed, but is not delivered
/// while another page explains it. Performs no I/O.
public final class Inhibition {
  /// The cause of a budget alarm that fires only because its periods include an earlier incident.
  private static final String AFTERMATH =
      "requests failed during an alarm that is now resolved; see 'evenkeel alarms --all'";

  /// Alarms that begin further apart have different causes, unless one is an outage.
  private static final long TOGETHER_MILLIS = Duration.ofMinutes(5).toMillis();

  /// How long an effect may be raised before its cause, or be resolved after it.
  private static final long LAG_MILLIS = Duration.ofSeconds(90).toMillis();

  /// Each of these explains the ones after it.
  private static final List<String> CHAIN =
      Stream.of(
              AlarmKind.REGION_UNAVAILABLE,
              AlarmKind.DISK_FULL,
              AlarmKind.CANARY_FAILING,
              AlarmKind.ERROR_BUDGET_BURN)
          .map(AlarmKind::label)
          .toList();

  private Inhibition() {}

  /// Maps the ID of each inhibited alarm to the ID of the page that explains it.
  public static SortedMap<String, String> of(AlarmState state, long nowMillis) {
    List<Alarm> causesFirst =
        state.alarms().values().stream()
            .filter(each ->
                each.symptom().severity().equals("page") && !state.isSilenced(each, nowMillis))
            .sorted(
                Comparator.comparingInt((Alarm each) -> rank(each.symptom()))
                    .thenComparingLong(Alarm::sinceMillis))
            .toList();
    SortedMap<String, String> inhibited = new TreeMap<>();
    List<Alarm> pages = new ArrayList<>();
    for (Alarm alarm : causesFirst) {
      pages.stream()
          .filter(page -> inhibits(page, alarm, nowMillis))
          .findFirst()
          .ifPresentOrElse(page -> inhibited.put(alarm.id(), page.id()), () -> pages.add(alarm));
    }
    return inhibited;
  }

  /// Whether a new alarm should wait, because its cause is about to be raised.
  static boolean awaitsCause(Alarm alarm, List<Symptom> pending, long nowMillis) {
    return Math.abs(nowMillis - alarm.sinceMillis()) < LAG_MILLIS
        && pending.stream().anyMatch(each -> explains(each, alarm.symptom()));
  }

  /// Marks a budget symptom whose cause has been resolved, unless requests have failed since. Such
  /// a symptom lasts for half an hour, and stays inhibited.
  ///
  /// @param burnsAfter whether the failures after a time would page by themselves
  public static Symptom markAftermath(Symptom burn, AlarmState state, LongPredicate burnsAfter) {
    @Nullable Alarm alarm = state.alarms().get(burn.id());
    if (alarm == null || !alarm.isFiring()) {
      return burn;
    }
    List<Alarm> causes =
        state.alarms().values().stream()
            .filter(each -> explains(each.symptom(), burn) && coincide(each, alarm))
            .toList();
    boolean isAftermath =
        causes.stream().noneMatch(Alarm::isFiring)
            && causes.stream().anyMatch(each -> !burnsAfter.test(each.resolvedMillis()));
    return isAftermath ? new Symptom(burn.name(), burn.subject(), burn.summary(), AFTERMATH) : burn;
  }

  private static boolean inhibits(Alarm page, Alarm alarm, long nowMillis) {
    if (!alarm.isFiring() || alarm.isDelivered() || !coincide(page, alarm)) {
      return false;
    }
    boolean isCurrent = page.isFiring() || Math.abs(nowMillis - page.resolvedMillis()) < LAG_MILLIS;
    return explains(page.symptom(), alarm.symptom())
        ? isCurrent || alarm.symptom().cause().equals(AFTERMATH)
        : isCurrent && areAlike(page.symptom(), alarm.symptom());
  }

  private static boolean coincide(Alarm page, Alarm alarm) {
    return (page.isFiring() || alarm.sinceMillis() <= page.resolvedMillis())
        && (Math.abs(alarm.sinceMillis() - page.sinceMillis()) <= TOGETHER_MILLIS
            || (page.symptom().is(AlarmKind.REGION_UNAVAILABLE)
                && !alarm.symptom().is(AlarmKind.DISK_FULL)));
  }

  private static boolean explains(Symptom cause, Symptom effect) {
    return CHAIN.contains(effect.name())
        ? rank(cause) < rank(effect) && !CanaryRules.isConclusive(effect)
        : cause.is(AlarmKind.REGION_UNAVAILABLE)
            && (effect.is(AlarmKind.HIGH_LATENCY) || effect.is(AlarmKind.REPLICATION_STALLED));
  }

  private static boolean areAlike(Symptom one, Symptom other) {
    return one.name().equals(other.name())
        && (one.is(AlarmKind.DISK_FULL) || one.cause().equals(other.cause()));
  }

  private static int rank(Symptom symptom) {
    int index = CHAIN.indexOf(symptom.name());
    return index < 0 ? CHAIN.size() : index;
  }
}
