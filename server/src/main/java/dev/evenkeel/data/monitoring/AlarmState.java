package dev.evenkeel.data.monitoring;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/// All alarms and silences of a region. Two states [#merge] to the same result in any order, so the
/// monitors can share the state without a quorum.
///
/// @param alarms the latest occurrence of each alarm, by ID
/// @param silences by prefix
/// @param mitigatedMillis when the last mitigation began; 0 if there was none
public record AlarmState(
    SortedMap<String, Alarm> alarms, SortedMap<String, Silence> silences, long mitigatedMillis) {

  public static final int SILENCES_MAX = 50;

  /// An ended silence is kept, so that it wins a merge with its earlier state.
  private static final int ENDED_SILENCES_MAX = 25;

  /// Firing alarms are kept in preference to resolved ones, and pages to tickets.
  private static final int ALARMS_MAX = 200;

  private static final Comparator<Alarm> IMPORTANCE =
      Comparator.comparing(Alarm::isFiring)
          .thenComparingLong(Alarm::resolvedMillis)
          .thenComparing(each -> each.symptom().severity().equals("page"));

  public static final AlarmState EMPTY = new AlarmState(new TreeMap<>(), new TreeMap<>(), 0);

  /// Suppresses the delivery of the alarms whose ID is `prefix`, or begins with it and a slash.
  ///
  /// @param changedMillis when the operator set it; the latest change wins
  public record Silence(String prefix, long untilMillis, String reason, long changedMillis) {
    public boolean covers(String id, long nowMillis) {
      return nowMillis < untilMillis && (id + "/").startsWith(prefix + "/");
    }
  }

  public AlarmState {
    alarms = limited(alarms, ALARMS_MAX, IMPORTANCE);
    silences =
        limited(
            silences,
            SILENCES_MAX + ENDED_SILENCES_MAX,
            Comparator.comparingLong(Silence::untilMillis));
  }

  /// Returns the entries with the `max` greatest values.
  private static <V> SortedMap<String, V> limited(
      SortedMap<String, V> all, int max, Comparator<V> order) {
    SortedMap<String, V> kept = new TreeMap<>();
    all.entrySet().stream()
        .sorted(Map.Entry.comparingByValue(order.reversed()))
        .limit(max)
        .forEach(each -> kept.put(each.getKey(), each.getValue()));
    return Collections.unmodifiableSortedMap(kept);
  }

  /// Keeps this state's description of an alarm that is otherwise the same in both.
  public AlarmState merge(AlarmState other) {
    SortedMap<String, Alarm> all = new TreeMap<>(alarms);
    other.alarms.forEach(
        (id, alarm) -> all.merge(id, alarm, BinaryOperator.maxBy(Alarm.PRECEDENCE)));
    SortedMap<String, Silence> silenced = new TreeMap<>(silences);
    BinaryOperator<Silence> latest =
        BinaryOperator.maxBy(Comparator.comparingLong(Silence::changedMillis));
    other.silences.forEach((prefix, silence) -> silenced.merge(prefix, silence, latest));
    return new AlarmState(all, silenced, Math.max(mitigatedMillis, other.mitigatedMillis));
  }

  public AlarmState with(Alarm alarm) {
    SortedMap<String, Alarm> all = new TreeMap<>(alarms);
    all.put(alarm.id(), alarm);
    return new AlarmState(all, silences, mitigatedMillis);
  }

  public AlarmState with(Silence silence) {
    SortedMap<String, Silence> all = new TreeMap<>(silences);
    all.put(silence.prefix, silence);
    return new AlarmState(alarms, all, mitigatedMillis);
  }

  /// Returns this state with at most the given number of resolved alarms, which are the latest.
  public AlarmState withResolvedMax(int max) {
    return alarms.size() <= max
        ? this
        : new AlarmState(
            limited(alarms, firing().size() + max, IMPORTANCE), silences, mitigatedMillis);
  }

  public List<Alarm> firing() {
    return alarms.values().stream().filter(Alarm::isFiring).toList();
  }

  public boolean isSilenced(Alarm alarm, long nowMillis) {
    return silences.values().stream().anyMatch(each -> each.covers(alarm.id(), nowMillis));
  }
}
