package dev.evenkeel.data.monitoring;

import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/// One occurrence of an alarm. Times are in epoch milliseconds on the region clock.
///
/// @param symptom as last observed
/// @param sinceMillis when the symptom was first observed
/// @param resolvedMillis 0 while the alarm is firing
/// @param mitigation what the cluster did about it; empty if nothing
/// @param isDelivered whether the webhook has accepted the alarm in its current state
/// @param revision increases with each change
public record Alarm(
    Symptom symptom,
    long sinceMillis,
    long resolvedMillis,
    String mitigation,
    boolean isDelivered,
    long revision) {
  /// Of two states of the same alarm, the greater one wins a merge.
  static final Comparator<Alarm> PRECEDENCE =
      Comparator.comparingLong(Alarm::sinceMillis)
          .thenComparingLong(Alarm::resolvedMillis)
          .thenComparingLong(Alarm::revision)
          .thenComparing(Alarm::isDelivered);

  public static Alarm raised(Symptom symptom, long sinceMillis) {
    return new Alarm(symptom, sinceMillis, 0, "", false, 1);
  }

  public String id() {
    return symptom.id();
  }

  public boolean isFiring() {
    return resolvedMillis == 0;
  }

  /// Whether both are the same occurrence, and are both firing or both resolved.
  public boolean isSameState(Alarm other) {
    return id().equals(other.id())
        && sinceMillis == other.sinceMillis
        && isFiring() == other.isFiring();
  }

  /// Returns the alarm with a newer description. This is no reason to deliver it again.
  public Alarm with(Symptom latest) {
    return new Alarm(latest, sinceMillis, resolvedMillis, mitigation, isDelivered, revision);
  }

  public Alarm resolved(long millis) {
    return new Alarm(symptom, sinceMillis, millis, mitigation, false, revision + 1);
  }

  public Alarm mitigated(String action) {
    return new Alarm(symptom, sinceMillis, resolvedMillis, action, isDelivered, revision + 1);
  }

  public Alarm delivered() {
    return new Alarm(symptom, sinceMillis, resolvedMillis, mitigation, true, revision + 1);
  }

  /// Returns the members of the alarm's JSON form. `resolved` is empty while it is firing.
  public SequencedMap<String, String> fields() {
    SequencedMap<String, String> fields = new LinkedHashMap<>();
    fields.put("id", id());
    fields.put("name", symptom.name());
    fields.put("subject", symptom.subject());
    fields.put("severity", symptom.severity());
    fields.put("state", isFiring() ? "firing" : "resolved");
    fields.put("since", time(sinceMillis));
    fields.put("resolved", isFiring() ? "" : time(resolvedMillis));
    fields.put("summary", symptom.summary());
    fields.put("cause", symptom.cause());
    fields.put("mitigation", mitigation);
    fields.put("runbook", symptom.runbook());
    return fields;
  }

  /// Describes the alarm in one line.
  public String text() {
    return "alarm "
        + id()
        + (isFiring()
            ? " ("
                + symptom.severity()
                + ") since "
                + time(sinceMillis)
                + ": "
                + symptom.summary()
                + "; likely cause: "
                + symptom.cause()
                + (mitigation.isEmpty() ? "" : "; " + mitigation)
                + "; see "
                + symptom.runbook()
            : " is resolved; it began at " + time(sinceMillis));
  }

  /// Formats a time to the second.
  public static String time(long millis) {
    return Instant.ofEpochSecond(Math.floorDiv(millis, 1_000)).toString();
  }
}
