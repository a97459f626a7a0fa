package dev.evenkeel.service.globaltable;

import dev.evenkeel.cluster.message.Damage;
import dev.evenkeel.data.model.GlobalDefinition;
import dev.evenkeel.data.model.GlobalTable;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.monitoring.AlarmKind;
import dev.evenkeel.data.monitoring.Symptom;
import dev.evenkeel.service.globaltable.peer.RegionReport;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Interprets the status of a global table for operators. Performs no I/O.
public record ReplicaHealth(Table table, GlobalTable global, ReplicaStatus status) {
  /// The lag above which a problem is reported.
  private static final Duration LAG_MAX = Duration.ofMinutes(1);

  private static final Duration CLOCK_OFFSET_MAX = Duration.ofSeconds(1);
  private static final Duration UNVERIFIED_MAX = Duration.ofDays(7);

  /// A damaged item.
  ///
  /// @param finder the region whose pass has found it
  /// @param region the region in which the item differs from the finder's copy
  public record Finding(String finder, String region, Damage damage) {}

  public static ReplicaHealth of(Table table, ReplicaStatus status) {
    return new ReplicaHealth(table, Objects.requireNonNull(table.derivedState().global()), status);
  }

  /// Returns the damaged items that the reports of all regions name.
  public List<Finding> findings() {
    List<Finding> findings = new ArrayList<>();
    for (GlobalDefinition.Replica finder : global.definition().replicas()) {
      for (RegionReport.Link link : report(finder).links()) {
        GlobalDefinition.@Nullable Replica other = global.definition().find(link.peer());
        if (other != null) {
          link.damage()
              .forEach(
                  damage -> findings.add(new Finding(finder.region(), other.region(), damage)));
        }
      }
    }
    return findings;
  }

  public RegionReport report(GlobalDefinition.Replica replica) {
    return replica.number() == global.self().number()
        ? status.report()
        : status.contact(replica.number()).report();
  }

  /// Returns the lag of this region's writes to a peer, or null if it has not been measured.
  public @Nullable Duration lag(GlobalDefinition.Replica peer) {
    RegionReport.@Nullable Link link = status.report().link(peer.number());
    if (link == null
        || !global.isMember()
        || !status.problem().isEmpty()
        || report(peer).isOutdated()) {
      return null;
    }
    // A link notices an outage only after two rounds.
    ReplicaStatus.Contact contact = status.contact(peer.number());
    long silentMillis =
        contact.problem().isEmpty() || contact.contactMillis() == 0
            ? 0
            : status.updatedMillis() - contact.contactMillis();
    return Duration.of(
        Math.max(link.lagMicros(), TimeUnit.MILLISECONDS.toMicros(silentMillis)),
        ChronoUnit.MICROS);
  }

  /// Returns the current problems. They name no keys, because those are user data.
  public List<Symptom> symptoms(long nowMillis) {
    String subject = "table " + table.name();
    if (global.isOutdated()) {
      return List.of(
          new Symptom(
              AlarmKind.REPLICATION_STALLED,
              subject,
              subject + " is outdated, and rejects writes",
              "this region was recovered or put back; run 'evenkeel replicas rejoin'"));
    }
    if (!global.isMember()) {
      return global.phase() == GlobalTable.Phase.DRAINED
          ? List.of()
          : List.of(
              new Symptom(
                  AlarmKind.REPLICATION_STALLED,
                  subject,
                  subject + " has been removed from its global table, and rejects writes",
                  "the region was declared lost, or lost its sources while the replica was being filled;"
                      + " salvage its data, and delete the table"));
    }
    List<Symptom> symptoms = new ArrayList<>();
    long damaged = findings().stream().map(each -> each.damage.key()).distinct().count();
    if (damaged > 0) {
      symptoms.add(
          new Symptom(
              AlarmKind.REPLICA_DAMAGE,
              subject,
              damaged
                  + (damaged == 1 ? " item of " : " items of ")
                  + subject
                  + (damaged == 1 ? " differs" : " differ")
                  + " between regions",
              "a faulty disk or a bug; check 'evenkeel replicas " + table.name() + "'"));
    }
    if (status.updatedMillis() != 0
        && (nowMillis - status.updatedMillis() > LAG_MAX.toMillis()
            || (global.isSettled() && !status.problem().isEmpty()))) {
      symptoms.add(
          new Symptom(
              AlarmKind.REPLICATION_STALLED,
              subject,
              "the replication of " + subject + " cannot be checked",
              status.problem().isEmpty()
                  ? "its status is out of date; check 'evenkeel status'"
                  : status.problem()));
    }
    global.peers().forEach(peer -> addSymptoms(peer, nowMillis, symptoms));
    return symptoms;
  }

  private void addSymptoms(GlobalDefinition.Replica peer, long nowMillis, List<Symptom> symptoms) {
    ReplicaStatus.Contact contact = status.contact(peer.number());
    String subject = "peer " + peer.region();
    @Nullable Duration lag = lag(peer);
    if (!contact.problem().isEmpty()) {
      symptoms.add(
          new Symptom(
              AlarmKind.REPLICATION_STALLED,
              subject,
              "the replica of table "
                  + table.name()
                  + " in "
                  + peer.region()
                  + (contact.report().isOutdated() ? " is outdated" : " is unreachable"),
              contact.problem()));
    } else if (lag != null && lag.compareTo(LAG_MAX) > 0) {
      symptoms.add(
          new Symptom(
              AlarmKind.REPLICATION_STALLED,
              subject,
              "the replica of table "
                  + table.name()
                  + " in "
                  + peer.region()
                  + " lags by "
                  + lag.toSeconds()
                  + " s",
              "the region or the network is slow; check 'evenkeel status' there"));
    }
    if (Math.abs(contact.clockAheadMillis()) > CLOCK_OFFSET_MAX.toMillis()) {
      symptoms.add(
          new Symptom(
              AlarmKind.CLOCK_SKEW,
              subject,
              "the clock of "
                  + peer.region()
                  + " differs from this region by "
                  + Math.abs(contact.clockAheadMillis())
                  + " ms",
              "time synchronization is not running; the faster clock wins concurrent writes"));
    }
    if (contact.verifiedMillis() != 0
        && nowMillis - contact.verifiedMillis() > UNVERIFIED_MAX.toMillis()) {
      symptoms.add(
          new Symptom(
              AlarmKind.REPLICA_UNVERIFIED,
              subject,
              "table "
                  + table.name()
                  + " has not been compared with "
                  + peer.region()
                  + " for "
                  + UNVERIFIED_MAX.toDays()
                  + " days",
              "verification is too slow for the size of the table; raise --scrub-max"));
    }
  }
}
