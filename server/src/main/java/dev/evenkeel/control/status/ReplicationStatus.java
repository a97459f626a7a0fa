package dev.evenkeel.control.status;

import dev.evenkeel.cluster.message.HealthVerdict.Problem;
import dev.evenkeel.data.admin.GlobalTableReport;
import dev.evenkeel.data.model.GlobalDefinition;
import dev.evenkeel.data.monitoring.Symptom;
import dev.evenkeel.frontend.api.replica.HealthJson;
import dev.evenkeel.platform.telemetry.Metric;
import dev.evenkeel.service.globaltable.GlobalTables;
import dev.evenkeel.service.globaltable.ReplicaHealth;
import dev.evenkeel.service.globaltable.ReplicaStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Reports the cached state of global tables in the status, the alarms and the metrics. Does not
/// block.
public record ReplicationStatus(GlobalTables tables) {
  /// Bounds the number of alarms when many tables have problems at once.
  private static final int SYMPTOMS_MAX = 20;

  private Stream<ReplicaHealth> all() {
    return tables.tables().stream()
        .map(table -> ReplicaHealth.of(table, tables.statuses().cached(table)));
  }

  private long nowMillis() {
    return tables.region().time().wallMillis();
  }

  /// Returns one symptom for each alarm.
  public List<Symptom> symptoms() {
    Map<String, Symptom> byAlarm = new TreeMap<>();
    all()
        .flatMap(health -> health.symptoms(nowMillis()).stream())
        .forEach(symptom -> byAlarm.putIfAbsent(symptom.id(), symptom));
    return byAlarm.values().stream().limit(SYMPTOMS_MAX).toList();
  }

  List<Problem> problems() {
    return symptoms().stream()
        .map(each ->
            new Problem(
                each.id(),
                each.name(),
                each.summary() + ": " + each.cause(),
                each.name() + " no longer applies to " + each.subject()))
        .toList();
  }

  /// Writes one element for each table into the current array.
  List<GlobalTableReport> describe() {
    return all().limit(RegionStatus.LISTED_MAX).map(HealthJson::describe).toList();
  }

  /// Returns the worst value of any table for each peer, so that the number of series stays small.
  public List<Metric> metrics() {
    Map<String, Double> lag = new TreeMap<>();
    Map<String, Double> contact = new TreeMap<>();
    Map<String, Double> verified = new TreeMap<>();
    Map<String, Double> floor = new TreeMap<>();
    Map<String, Double> damaged = new TreeMap<>();
    all()
        .filter(health -> health.global().isMember())
        .forEach(health -> {
          for (GlobalDefinition.Replica peer : health.global().peers()) {
            ReplicaStatus.Contact state = health.status().contact(peer.number());
            Optional.ofNullable(health.lag(peer))
                .ifPresent(known -> lag.merge(peer.region(), known.toMillis() / 1e3, Math::max));
            contact.merge(peer.region(), age(state.contactMillis(), health), Math::max);
            verified.merge(peer.region(), age(state.verifiedMillis(), health), Math::max);
            floor.merge(
                peer.region(),
                age(TimeUnit.MICROSECONDS.toMillis(health.status().report().lowestFloor()), health),
                Math::max);
            damaged.merge(
                peer.region(),
                (double)
                    health.findings().stream()
                        .filter(each ->
                            each.region().equals(peer.region())
                                || each.finder().equals(peer.region()))
                        .count(),
                Double::sum);
          }
        });
    return List.of(
        gauge(
            "global_lag_seconds",
            "Time that the slowest recent write took, or has taken so far, to reach the peer.",
            lag),
        gauge(
            "global_contact_age_seconds",
            "Time since the peer last responded for every table.",
            contact),
        gauge(
            "global_verification_age_seconds",
            "Age of the oldest complete comparison of any table with the peer.",
            verified),
        gauge(
            "global_floor_age_seconds",
            "Age of the oldest floor of any table that the peer has; TTL is late by this time.",
            floor),
        gauge(
            "global_damaged_items",
            "Findings of items that differ between the peer and another region.",
            damaged));
  }

  /// An event that has never occurred is as old as the start of the table's current passes.
  private double age(long millis, ReplicaHealth health) {
    long since = millis > 0 ? millis : health.status().startedMillis();
    return since == 0 ? 0 : Math.max(0, nowMillis() - since) / 1e3;
  }

  private static Metric gauge(String name, String help, Map<String, Double> byPeer) {
    Metric metric = new Metric("evenkeel_" + name, help, Metric.Type.GAUGE);
    byPeer.forEach((peer, value) -> metric.add(value, "peer", peer));
    return metric;
  }
}
