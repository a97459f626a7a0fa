package dev.evenkeel.control.alarm;

import dev.evenkeel.data.monitoring.Alarm;
import dev.evenkeel.data.monitoring.AlarmKind;
import dev.evenkeel.data.monitoring.AlarmState;
import dev.evenkeel.data.monitoring.Symptom;
import dev.evenkeel.platform.environment.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Raises and resolves alarms as their symptoms come and go. Performs no I/O, and is not
/// thread-safe.
///
/// Every monitor observes the symptoms, so one that takes over need not wait for them again.
public final class AlarmTransitions {
  /// How long a symptom must be absent before its alarm is resolved.
  private static final long HOLD_MILLIS = Duration.ofSeconds(30).toMillis();

  private final Clock time;
  private SortedMap<String, Observed> present = new TreeMap<>();

  /// When the symptom of each firing alarm was last present or could not be checked, on the
  /// monotonic clock.
  private Map<String, Long> lastSeenMillis = new HashMap<>();

  /// @param sinceMillis on the monotonic clock
  private record Observed(Symptom symptom, long sinceMillis) {}

  /// @param time the region clock
  public AlarmTransitions(Clock time) {
    this.time = time;
  }

  /// Records the current symptoms.
  ///
  /// @param isComplete false if some symptoms cannot be checked now, so that no alarm may be
  ///   resolved
  public void observe(List<Symptom> symptoms, boolean isComplete, AlarmState alarms) {
    long nowMillis = time.monotonicMillis();
    SortedMap<String, Observed> next = new TreeMap<>();
    for (Symptom symptom : symptoms) {
      @Nullable Observed before = present.get(symptom.id());
      next.putIfAbsent(
          symptom.id(), new Observed(symptom, before == null ? nowMillis : before.sinceMillis));
    }
    present = next;
    Map<String, Long> seen = new HashMap<>();
    for (Alarm alarm : alarms.firing()) {
      boolean isGone = isComplete && !present.containsKey(alarm.id());
      seen.put(alarm.id(), isGone ? lastSeenMillis.getOrDefault(alarm.id(), nowMillis) : nowMillis);
    }
    lastSeenMillis = seen;
  }

  /// Returns the state that follows from the observed symptoms.
  public AlarmState apply(AlarmState before) {
    long nowMillis = time.monotonicMillis();
    long wallMillis = time.wallMillis();
    SortedMap<String, Alarm> alarms = new TreeMap<>(before.alarms());
    present.forEach((id, observed) -> {
      @Nullable Alarm last = alarms.get(id);
      @Nullable AlarmKind kind = AlarmKind.named(observed.symptom.name());
      if (last != null && last.isFiring()) {
        alarms.put(id, last.with(observed.symptom));
      } else if (kind == null
          || CanaryRules.isConclusive(observed.symptom)
          || nowMillis - observed.sinceMillis >= kind.pending().toMillis()) {
        // A new occurrence must begin after the previous one, so that it wins a merge.
        long since =
            Math.max(
                wallMillis - (nowMillis - observed.sinceMillis),
                last == null ? 0 : last.resolvedMillis() + 1);
        alarms.put(id, Alarm.raised(observed.symptom, since));
      }
    });
    Map<String, String> inhibited = Inhibition.of(before, wallMillis);
    for (Alarm alarm : before.firing()) {
      if (nowMillis - lastSeenMillis.getOrDefault(alarm.id(), nowMillis) >= HOLD_MILLIS) {
        Alarm resolved = alarm.resolved(Math.max(wallMillis, alarm.sinceMillis()));
        boolean wasWithheld =
            !alarm.isDelivered()
                && (before.isSilenced(alarm, wallMillis) || inhibited.containsKey(alarm.id()));
        alarms.put(alarm.id(), wasWithheld ? resolved.delivered() : resolved);
      }
    }
    return new AlarmState(alarms, before.silences(), before.mitigatedMillis());
  }
}
