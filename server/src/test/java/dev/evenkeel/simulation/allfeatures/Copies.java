package dev.evenkeel.simulation.allfeatures;

import static dev.evenkeel.simulation.control.Calls.time;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Feature;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.guarantees.Period;
import dev.evenkeel.guarantees.RegionClock;
import dev.evenkeel.platform.runtime.MemoryBucket;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.control.ExportedTables;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Backups, point-in-time restores, exports and imports. Each procedure only starts its jobs, so
/// that they meet whatever happens next. A [CopyJob] may fail amid trouble, but its result must be
/// right.
final class Copies {
  /// How far a restore from another archive stays behind the end of its ledger, with rounding.
  static final long SOURCE_LAG = 5 * RegionClock.TOLERANCE;

  private final Cluster cluster;
  private final Deployment all;
  private final Calls calls;

  /// Whether the cluster has just reported that it is healthy.
  private boolean isHealthy;

  Copies(Cluster cluster) {
    this.cluster = cluster;
    this.all = cluster.deployment;
    this.calls = cluster.calls;
  }

  /// Backs up all tables at once, so that some backups wait for others.
  void backUp() {
    cluster.tables.values().forEach(this::backUp);
    cluster.site.once("SnapshotArchive", "{}");
  }

  private CopyJob job(Exemption kind, Object table, @Nullable Long seconds) {
    return new CopyJob(cluster, kind, table, isHealthy, seconds);
  }

  private static void checkBackup(
      CheckedTable table, Map<String, String> items, Period period, boolean isWhole) {
    table.view.checkCopy(items, period);
    if (isWhole) {
      table.view.checkTransactions(items, period);
    }
  }

  private boolean takesWholeBackups() {
    return calls.ok("DescribeUpgrade", "{}").integer("clusterVersion") == Feature.NEWEST;
  }

  private void backUp(CheckedTable table) {
    boolean isWhole = takesWholeBackups();
    CopyJob job = job(Exemption.FAILED_BACKUP, table.view, null);
    long sent = all.now();
    ClientResponse created =
        cluster.site.once(
            "CreateBackup", "{'TableName':'%s','BackupName':'reused'}".formatted(table.name));
    Period request = all.since(sent);
    if (!job.hasSucceeded(created.isOk(), created)) {
      return;
    }
    String arn = "'BackupArn':'%s'".formatted(Calls.member(created, "BackupArn"));
    cluster.pending.add(() -> {
      ClientResponse backup = cluster.awaitJob("DescribeBackup", "{" + arn + "}", "\"CREATING\"");
      if (job.hasSucceeded(backup.body().contains("\"AVAILABLE\""), backup)) {
        // The request waits for the time that it has chosen, which the clocks may then skip.
        long reported = time(backup, "BackupCreationDateTime");
        if (!cluster.clock.hasSkipped(reported, request)) {
          requireOverlap(cluster.clock.when(reported, all.now()), request);
        }
        String copy = all.unique("restored");
        calls.okOr(
            "TableAlreadyExistsException",
            "RestoreTableFromBackup",
            "{%s,'TargetTableName':'%s'}".formatted(arn, copy));
        cluster.housekeeping.noteDeletion(Calls.member(created, "BackupArn"));
        cluster.site.once("DeleteBackup", "{" + arn + "}");
        Guarantee.HONEST.require(cluster.awaitCreated(copy), "cannot restore", arn);
        checkBackup(table, take(copy), request, isWhole);
      }
    });
  }

  /// Starts jobs around a change of their pace, which ends automatically.
  void atAnotherPace() {
    cluster.region.machines().forEach(machine -> machine.idleCpuShare(all.random.nextDouble()));
    restore();
    calls.ok(
        "SetJobPace",
        "{'Pace':'%s','Seconds':%d}"
            .formatted(all.any(List.of("paused", "paused", "full")), 1 + all.random.nextInt(15)));
    backUp();
    export();
  }

  /// Replaces the schedule with one of the same name. Its newest backup of a table must restore.
  void schedule() {
    calls.okOr("ValidationException", "DeleteBackupSchedule", "{'Name':'often'}");
    all.sleep(Calls.SECOND);
    CheckedTable table = all.any(cluster.tables.values());
    boolean isWhole = takesWholeBackups();
    List<String> earlier = Calls.members(calls.ok("ListBackups", "{}"), "BackupArn");
    long sent = all.now();
    cluster.housekeeping.putSchedule("often", table.name, "rate(1 minute)", Duration.ofSeconds(1));
    String copy = all.unique("restored");
    all.eventually(() -> {
      // A fork pauses the schedule.
      calls.ok("PauseBackupSchedule", "{'Name':'often','Paused':false}");
      Optional<String> arn =
          Responses.elements(
                  calls.ok("ListBackups", Calls.named(table.name)).json().get("BackupSummaries"))
              .stream()
              .map(Responses::members)
              .filter(each ->
                  Responses.text(each.get("BackupName")).startsWith("often-")
                      && Responses.text(each.get("BackupStatus")).equals("AVAILABLE"))
              .map(each -> Responses.text(each.get("BackupArn")))
              .filter(each -> !earlier.contains(each))
              .findFirst();
      Guarantee.JOBS_END.require(
          arn.isPresent(), "no scheduled backup:", calls.ok("DescribeBackupSchedules", "{}"));
      cluster.definite(
          "RestoreTableFromBackup",
          "{'BackupArn':'%s','TargetTableName':'%s'}".formatted(arn.orElseThrow(), copy));
      Guarantee.HONEST.require(cluster.awaitCreated(copy), "cannot restore", arn);
    });
    checkBackup(table, take(copy), all.since(sent), isWhole);
  }

  void restore() {
    recoverable()
        .forEach(table -> restore(table, all.random.nextBoolean() ? null : pastTime(table)));
  }

  /// @param seconds null for the latest time
  private void restore(CheckedTable table, @Nullable Long seconds) {
    CopyJob job = job(Exemption.FAILED_RESTORE, table.view, seconds);
    String copy = all.unique("restored");
    long sent = all.now();
    ClientResponse response =
        cluster.definite(
            "RestoreTableToPointInTime",
            "{'SourceTableName':'%s','TargetTableName':'%s',%s}"
                .formatted(
                    table.name,
                    copy,
                    seconds == null
                        ? "'UseLatestRestorableTime':true"
                        : "'RestoreDateTime':" + seconds));
    Period request = all.since(sent);
    if (!isHealthy && all.random.nextInt(6) == 0) {
      // The operator cancels the restore.
      calls.delete(copy);
      return;
    }
    if (job.isAccepted(response)) {
      cluster.pending.add(() -> {
        if (job.hasSucceeded(cluster.awaitCreated(copy), response)) {
          check(table, take(copy), time(response, "RestoreDateTime"), seconds, request);
        }
      });
    }
  }

  /// Restores a time whose history must still exist. Only a wrong clock can have made it ambiguous.
  void restoreKept(CheckedTable table, long seconds) {
    String copy = all.unique("restored");
    long sent = all.now();
    ClientResponse response =
        cluster.definite(
            "RestoreTableToPointInTime",
            "{'SourceTableName':'%s','TargetTableName':'%s','RestoreDateTime':%d}"
                .formatted(table.name, copy, seconds));
    boolean hasFailed = !response.isOk() || !cluster.awaitCreated(copy);
    if (!all.exemptIf(hasFailed, Exemption.FAILED_RESTORE, table.view, all.since(sent))) {
      check(table, take(copy), time(response, "RestoreDateTime"), seconds, all.since(sent));
    } else {
      Guarantee.KEPT.require(
          cluster.clock.isAmbiguous(seconds * 1_000_000)
              || cluster.clock.isNearStep(seconds * 1_000_000),
          "cannot restore",
          table.view,
          "to",
          seconds,
          "any more:",
          response,
          cluster.site.once("ListJobs", "{}"));
    }
  }

  void restoreDeleted(CheckedTable table, Period deletion) {
    String copy = all.unique("restored");
    String request =
        "{'SourceTableName':'%s','TargetTableName':'%s','UseLatestRestorableTime':true}"
            .formatted(table.name, copy);
    ClientResponse response = cluster.definite("RestoreTableToPointInTime", request);
    boolean isRejected =
        !response.isOk() && !Calls.outcome(response).equals("TableAlreadyExistsException");
    if (!all.exemptIf(isRejected, Exemption.FAILED_RESTORE, table.view, deletion)) {
      cluster.pending.add(() -> {
        Guarantee.HONEST.require(
            cluster.awaitCreated(copy), "cannot restore the deleted", table.view);
        table.view.checkCopy(take(copy), deletion);
      });
    } else {
      // A deletion waits for the archive only briefly.
      Guarantee.HONEST.require(
          response.body().contains("The archive")
              && !all.couldArchiveSince(cluster, deletion.from() - 5 * RegionClock.TOLERANCE),
          "cannot restore the deleted",
          table.view,
          response);
    }
  }

  void export() {
    recoverable()
        .forEach(table -> export(table, all.random.nextBoolean() ? null : pastTime(table)));
  }

  private void export(CheckedTable table, @Nullable Long seconds) {
    CopyJob job = job(Exemption.FAILED_EXPORT, table.view, seconds);
    long sent = all.now();
    ClientResponse response = startExport(table, seconds == null ? "" : ",'ExportTime':" + seconds);
    Period request = all.since(sent);
    if (job.isAccepted(response)) {
      cluster.pending.add(() -> {
        ClientResponse export = awaitTransfer("Export", Calls.member(response, "ExportArn"));
        if (job.hasSucceeded(export.body().contains("\"COMPLETED\""), export)) {
          String copy = all.unique("imported");
          CopyJob load = job(Exemption.FAILED_IMPORT, copy, null);
          ClientResponse imported =
              awaitTransfer(
                  "Import",
                  new ExportedTables(calls)
                      .startImport(copy, ExportedTables.dataPrefix(export), "DYNAMODB_JSON"));
          if (load.hasSucceeded(imported.body().contains("\"COMPLETED\""), imported)) {
            Guarantee.EXACT.require(cluster.awaitCreated(copy), "a completed import has no table");
            Map<String, String> items = take(copy);
            check(table, items, time(export, "ExportTime"), seconds, request);
            if (!isHealthy && !items.isEmpty()) {
              new DamagedExport(cluster, ExportedTables.dataPrefix(export)).checkImport(items);
            }
          }
        }
      });
    }
  }

  private ClientResponse startExport(CheckedTable table, String more) {
    String arn = Calls.member(calls.ok("DescribeTable", Calls.named(table.name)), "TableArn");
    String name = all.unique("export");
    return cluster.definite(
        "ExportTableToPointInTime",
        "{'TableArn':'%s','S3Bucket':'%s','S3Prefix':'%s','ClientToken':'%s'%s}"
            .formatted(arn, ExportedTables.BUCKET, name, name, more));
  }

  void exportChanges() {
    recoverable().forEach(this::exportChanges);
  }

  /// Exports an earlier state and the changes since. Together they must give the latest state.
  private void exportChanges(CheckedTable table) {
    @Nullable Long seconds = pastTime(table);
    if (seconds == null) {
      return;
    }
    CopyJob earlier = job(Exemption.FAILED_EXPORT, table.view, seconds);
    ClientResponse base = startExport(table, ",'ExportTime':" + seconds);
    if (earlier.isAccepted(base)) {
      exportChanges(table, earlier, base, seconds);
    }
    CopyJob current = job(Exemption.FAILED_EXPORT, table.view, null);
    ClientResponse latest = startExport(table, "");
    if (current.isAccepted(latest)) {
      all.sleep(2 * Calls.SECOND);
      // The AWS CLI drops the fraction.
      exportChanges(table, current, latest, time(latest, "ExportTime") / 1_000_000);
    }
  }

  private void exportChanges(
      CheckedTable table, CopyJob baseJob, ClientResponse base, long seconds) {
    CopyJob job = job(Exemption.FAILED_INCREMENTAL_EXPORT, table.view, seconds);
    long sent = all.now();
    ClientResponse changes =
        startExport(
            table,
            ",'ExportType':'INCREMENTAL_EXPORT','IncrementalExportSpecification':{'ExportFromTime':%d}"
                .formatted(seconds));
    Period request = all.since(sent);
    if (job.isAccepted(changes)) {
      cluster.pending.add(() -> {
        Map<String, String> items = new TreeMap<>();
        if (apply(baseJob, base, items) && apply(job, changes, items)) {
          all.note("checking an incremental export");
          check(table, items, time(changes, "ExportToTime"), null, request);
        }
      });
    }
  }

  /// Waits for an export, and applies its records to the items. Returns false if it has failed.
  private boolean apply(CopyJob job, ClientResponse started, Map<String, String> items) {
    ClientResponse export = awaitTransfer("Export", Calls.member(started, "ExportArn"));
    if (!job.hasSucceeded(export.body().contains("\"COMPLETED\""), export)) {
      return false;
    }
    String prefix =
        export.body().contains("INCREMENTAL")
            ? Calls.member(export, "S3Prefix") + "/AWSDynamoDB/data/"
            : ExportedTables.dataPrefix(export);
    try {
      for (String line :
          ExportedTables.lines(
              MemoryBucket.in(cluster.bucket.store().objects, ExportedTables.BUCKET), prefix)) {
        Map<String, AttributeValue> record = Responses.members(JsonText.parse(line));
        String key =
            Items.text(Responses.members(record.getOrDefault("Keys", record.get("Item"))), "p");
        Guarantee.EXACT.require(
            Items.text(Responses.members(record.get("OldImage")), "v")
                .equals(items.getOrDefault(key, "")),
            "a wrong old image in",
            line);
        Map<String, AttributeValue> item =
            Responses.members(record.getOrDefault("NewImage", record.get("Item")));
        items.compute(key, (_, _) -> item.isEmpty() ? null : Items.text(item, "v"));
      }
    } catch (IOException | SyntaxException e) {
      throw new AssertionError(e);
    }
    return true;
  }

  private ClientResponse awaitTransfer(String kind, String arn) {
    return cluster.awaitJob(
        "Describe" + kind, "{'%sArn':'%s'}".formatted(kind, arn), "IN_PROGRESS");
  }

  /// Checks that a cluster which reports no problem can back up, export and restore.
  void checkRestorable() {
    if (cluster.hadClockStep()) {
      // Until a step back is confirmed and recorded, every time is rejected.
      all.sleep(5 * Calls.SECOND);
    }
    all.eventually(() -> {
      String status = cluster.admin.status();
      Guarantee.JOBS_END.require(
          !status.contains("\"loss\":\"unknown\""), "some partitions are not archived:", status);
    });
    cluster.admin.request("VerifyArchive", "auditsUpTo");
    new ArchiveFindings(cluster).check();
    isHealthy = true;
    for (CheckedTable table : recoverable()) {
      restore(table, pastTime(table));
      switch (all.random.nextInt(3)) {
        case 0 -> restore(table, null);
        case 1 -> export(table, null);
        default -> backUp(table);
      }
    }
  }

  private List<CheckedTable> recoverable() {
    return cluster.tables.values().stream().filter(CheckedTable::hasRecovery).toList();
  }

  /// Returns a time in the table's recovery window, or null if it has none yet.
  @Nullable Long pastTime(CheckedTable table) {
    ClientResponse window = calls.ok("DescribeContinuousBackups", Calls.named(table.name));
    List<Long> times = new ArrayList<>();
    if (window.body().contains("EarliestRestorableDateTime")) {
      long earliest = time(window, "EarliestRestorableDateTime");
      long latest = time(window, "LatestRestorableDateTime");
      for (long at = table.since + 2 * RegionClock.TOLERANCE; at < all.now(); at += 1_000_000) {
        long seconds = cluster.clock.shownAt(at) / 1_000_000;
        if (seconds * 1_000_000 > earliest && seconds * 1_000_000 < latest) {
          times.add(seconds);
        }
      }
    }
    return times.isEmpty() ? null : all.any(times);
  }

  private void check(
      CheckedTable table,
      Map<String, String> items,
      long reported,
      @Nullable Long seconds,
      Period request) {
    // An export of the latest state waits for the next whole second, which the clocks may skip.
    Period around =
        new Period(request.from() - RegionClock.TOLERANCE, request.to() + RegionClock.TOLERANCE);
    Period period =
        seconds == null && cluster.clock.hasSkipped(reported, around)
            ? around
            : cluster.clock.when(reported, all.now());
    if (seconds == null) {
      requireOverlap(period, request);
      period = new Period(request.from(), Math.max(request.to(), period.to()));
    } else {
      Guarantee.EXACT.require(
          reported == seconds * 1_000_000, "asked for", seconds, "but got", reported);
    }
    table.view.checkCopy(items, period);
    table.view.checkTransactions(items, period);
  }

  private static void requireOverlap(Period reported, Period request) {
    Guarantee.EXACT.require(
        reported.from() <= request.to() && request.from() <= reported.to(),
        "a request in",
        request,
        "reports a time in",
        reported);
  }

  /// Returns the items of a table, and deletes it.
  Map<String, String> take(String table) {
    Map<String, String> items = cluster.items(table);
    calls.okOr("ResourceNotFoundException", "DeleteTable", Calls.named(table));
    return items;
  }
}
