package dev.evenkeel.simulation.allfeatures;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static java.util.Objects.requireNonNull;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.guarantees.KeptBackups;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.control.ExpiredData;
import dev.evenkeel.tools.client.Responses;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What a cluster deletes automatically, and what its operator does about that. Checks guarantee 12
/// for backups and for the history of tables.
final class Housekeeping {
  private static final long WAIT_NANOS = Cluster.DELETION_WAIT.toNanos();
  private static final Duration MONTH = Duration.ofDays(30);
  private static final long WINDOW_MICROS = Duration.ofDays(35).toNanos() / 1_000;

  private final Cluster cluster;
  private final Deployment all;
  private final Calls calls;
  private final ExpiredData expired;
  private final KeptBackups backups;

  /// A time to which the cluster has offered to restore a table.
  private @Nullable Offer offer;

  private record Offer(CheckedTable table, long seconds, String timeline) {}

  Housekeeping(Cluster cluster) {
    this.cluster = cluster;
    this.all = cluster.deployment;
    this.calls = cluster.calls;
    this.expired = new ExpiredData(calls);
    this.backups = new KeptBackups(cluster.clock, WAIT_NANOS / 1_000);
  }

  /// Creates or changes a schedule for the tables with a prefix.
  void putSchedule(String name, String prefix, String cron, Duration retention) {
    long sent = all.now();
    calls.ok(
        "PutBackupSchedule",
        "{'Name':'%s','Prefix':'%s','Cron':'%s','KeepSeconds':%d,'Confirmed':true}"
            .formatted(name, prefix, cron, retention.toSeconds()));
    backups.retain(name, retention.toNanos() / 1_000, all.since(sent));
  }

  /// Starts nightly backups that are kept for a month. A later snapshot makes the history before it
  /// deletable for a cluster that is wrong about the time.
  void protect() {
    putSchedule("nightly", Cluster.ORDERS, "0 3 * * ? *", MONTH);
    awaitNightly(1);
    CheckedTable table = cluster.table(Cluster.ORDERS);
    @Nullable Long seconds = new Copies(cluster).pastTime(table);
    if (seconds != null) {
      offer = new Offer(table, seconds, timeline());
    }
    cluster.site.once("SnapshotArchive", "{}");
  }

  /// Sets a retention of a minute in place of a month, and reacts to the list of expired backups.
  void mistypeRetention() {
    protect();
    putSchedule("nightly", Cluster.ORDERS, "rate(1 minute)", MONTH);
    awaitNightly(2);
    putSchedule("nightly", Cluster.ORDERS, "0 3 * * ? *", Duration.ofSeconds(59));
    all.sleepUpTo(WAIT_NANOS);
    ClientResponse list = expired.list();
    List<String> ids = ExpiredData.ids(list, "backup nightly");
    switch (ids.isEmpty() ? 0 : all.random.nextInt(3)) {
      case 0 -> {}
      case 1 -> prune(list);
      default -> keepForAWhile(all.any(ids));
    }
    putSchedule("nightly", Cluster.ORDERS, "0 3 * * ? *", MONTH);
    check();
  }

  private void keepForAWhile(String id) {
    String request = "{'Id':'%s'}".formatted(id);
    if (calls.okOr("ValidationException", "KeepExpiredData", request).isOk()) {
      backups.keep(backupId(id), true);
      prune(expired.list());
      all.sleep(WAIT_NANOS + 20 * SECOND);
      check();
      backups.keep(backupId(id), false);
    }
    calls.okOr("ValidationException", "ReleaseExpiredData", request);
  }

  private void awaitNightly(int count) {
    all.eventually(() -> {
      // A new timeline pauses the schedule.
      calls.ok("PauseBackupSchedule", "{'Name':'nightly','Paused':false}");
      Guarantee.JOBS_END.require(
          check().stream().filter(each -> each.name().startsWith("nightly")).count() >= count,
          "no nightly backup:",
          calls.ok("DescribeBackupSchedules", "{}"));
    });
  }

  /// Deletes all expired data now, and returns what remains.
  ClientResponse prune() {
    return prune(expired.list());
  }

  private ClientResponse prune(ClientResponse list) {
    for (Map<String, AttributeValue> each : Responses.objects(list.json().get("expired"))) {
      String id = Responses.text(each.get("id"));
      if (Responses.text(each.get("state")).equals("kept")) {
        continue;
      }
      if (id.startsWith("backup-")) {
        backups.checkExpired(backupId(id), all.now());
        backups.surrender(backupId(id));
      } else if (all.advancedMicros() > 0) {
        offer = null;
      }
    }
    return expired.prune(list);
  }

  /// Returns the ID in a backup's ARN, or in its entry in the list of expired data.
  private static String backupId(String text) {
    return text.replaceFirst("^backup-|^.*/", "");
  }

  void noteDeletion(String backupArn) {
    backups.surrender(backupId(backupArn));
  }

  /// Notes that the operator has accepted the loss of recent changes.
  void forget() {
    backups.forget();
    offer = null;
  }

  /// Checks the list of backups, and returns it.
  List<KeptBackups.Listed> check() {
    List<KeptBackups.Listed> listed = new ArrayList<>();
    String next = "";
    do {
      Map<String, AttributeValue> page =
          calls.ok("ListBackups", "{'BackupType':'ALL'" + next + "}").json();
      Responses.objects(page.get("BackupSummaries")).stream()
          .filter(each -> !Responses.text(each.get("BackupStatus")).equals("CREATING"))
          .forEach(each -> listed.add(listed(each)));
      String last = Responses.text(page.get("LastEvaluatedBackupArn"));
      next = last.isEmpty() ? "" : ",'ExclusiveStartBackupArn':'" + last + "'";
    } while (!next.isEmpty());
    backups.check(listed, all.now());
    return listed;
  }

  private static KeptBackups.Listed listed(Map<String, AttributeValue> summary) {
    return new KeptBackups.Listed(
        backupId(Responses.text(summary.get("BackupArn"))),
        Responses.text(summary.get("BackupName")),
        Responses.text(summary.get("TableId")),
        ((AttributeValue.N) requireNonNull(summary.get("BackupCreationDateTime")))
            .value()
            .movePointRight(6)
            .longValue(),
        Responses.text(summary.get("BackupType")).equals("SYSTEM"));
  }

  private String timeline() {
    return Calls.member(calls.ok("DescribeArchive", "{}"), "timeline");
  }

  /// Restores the time that was once offered, unless it has left the recovery window for long
  /// enough, or is no longer part of the table's history.
  void checkHistory() {
    if (offer == null
        || offer.table.until != Long.MAX_VALUE
        || !offer.timeline.equals(timeline())) {
      return;
    }
    long micros = offer.seconds * 1_000_000;
    long expiredFor =
        cluster.clock.spanOf((_, shown) -> shown - micros >= WINDOW_MICROS, all.now());
    if (expiredFor < WAIT_NANOS / 1_000
        && cluster.clock.shownAt(all.now()) - micros < WINDOW_MICROS) {
      new Copies(cluster).restoreKept(offer.table, offer.seconds);
    }
  }
}
