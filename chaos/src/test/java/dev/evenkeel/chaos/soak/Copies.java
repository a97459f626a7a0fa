package dev.evenkeel.chaos.soak;

import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.guarantees.Period;
import dev.evenkeel.guarantees.RegionClock;
import dev.evenkeel.kit.NewTable;
import dev.evenkeel.platform.file.DirectoryTrees;
import dev.evenkeel.tools.client.DynamoClient;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/// Makes copies of a table while it is in use, and checks them. Each method returns why its job has
/// failed, if it has.
record Copies(CheckedTable table, Path buckets) {
  /// The name is reused on purpose.
  private static final String COPY = "copy";

  private Calls calls() {
    return table.region.calls();
  }

  Optional<String> backUp() throws Exception {
    long sent = History.now();
    Reply created = calls().ok("CreateBackup", table.named() + ",'BackupName':'reused'");
    Period request = History.since(sent);
    String arn = "'BackupArn':'%s'".formatted(created.text("BackupDetails", "BackupArn"));
    Reply backup = awaitJob("DescribeBackup", arn, "\"CREATING\"");
    Optional<String> failure = unless(backup.toString().contains("\"AVAILABLE\""), backup);
    if (failure.isEmpty()) {
      restore("RestoreTableFromBackup", arn);
      Guarantee.HONEST.require(calls().awaitSettled(COPY).isPresent(), "cannot restore", backup);
      Map<String, String> items = take();
      table.history.run(() -> table.view.checkCopy(items, request));
    }
    // A repeated request may have created another backup.
    for (Reply each : calls().ok("ListBackups", table.named()).list("BackupSummaries")) {
      String other = "'BackupArn':'%s'".formatted(each.text("BackupArn"));
      awaitJob("DescribeBackup", other, "\"CREATING\"");
      calls().ok("DeleteBackup", other, "BackupNotFoundException");
    }
    return failure;
  }

  private void restore(String operation, String members) throws Exception {
    calls()
        .ok(
            operation,
            members + ",'TargetTableName':'%s'".formatted(COPY),
            "TableAlreadyExistsException",
            "TableInUseException");
  }

  Optional<String> restoreLatest() throws Exception {
    long sent = History.now();
    restore("RestoreTableToPointInTime", source() + ",'UseLatestRestorableTime':true");
    return checkRestored(new Period(sent, History.now() + RegionClock.TOLERANCE));
  }

  /// Restores a time in the part of the shortened window that outlasts the request.
  Optional<String> restoreEarlier() throws Exception {
    Reply window =
        calls()
            .ok("DescribeContinuousBackups", table.named())
            .at("ContinuousBackupsDescription", "PointInTimeRecoveryDescription");
    long latest = window.micros("LatestRestorableDateTime") / 1_000_000;
    long earliest =
        Math.max(
            window.micros("EarliestRestorableDateTime") / 1_000_000 + 1,
            Instant.now().minus(Soak.RETENTION.minusMinutes(2)).getEpochSecond());
    if (earliest >= latest) {
      return restoreLatest();
    }
    long seconds = ThreadLocalRandom.current().nextLong(earliest, latest);
    restore("RestoreTableToPointInTime", source() + ",'RestoreDateTime':" + seconds);
    return checkRestored(History.CLOCK.when(seconds * 1_000_000, History.now()));
  }

  private String source() {
    return "'SourceTableName':'%s'".formatted(table.name);
  }

  private Optional<String> checkRestored(Period period) throws Exception {
    if (!calls().awaitSettled(COPY).isPresent()) {
      return Optional.of(calls().ok(DynamoClient.ADMIN + "ListJobs", "").toString());
    }
    Map<String, String> items = take();
    table.history.run(() -> {
      table.view.checkCopy(items, period);
      table.view.checkTransactions(items, period);
    });
    return Optional.empty();
  }

  /// Loads the objects of an export into the copy, and returns the finished job.
  private interface Loader {
    /// @param token also the prefix of the export's objects
    /// @param source the members that name the data files
    Reply load(String token, String source) throws Exception;
  }

  Optional<String> exportAndImport() throws Exception {
    return exportAndLoad(this::importTable);
  }

  Optional<String> exportAndBulkPut() throws Exception {
    return exportAndLoad(this::bulkPut);
  }

  private Optional<String> exportAndLoad(Loader loader) throws Exception {
    String prefix = Items.unique("export");
    String bucket = table.region.exports();
    long sent = History.now();
    Reply started =
        calls()
            .ok(
                "ExportTableToPointInTime",
                "'TableArn':'%s','S3Bucket':'%s','S3Prefix':'%s','ClientToken':'%3$s'"
                    .formatted(calls().describe(table.name).text("TableArn"), bucket, prefix));
    Period request = new Period(sent, History.now() + RegionClock.TOLERANCE);
    try {
      Reply export = awaitTransfer("Export", started.text("ExportDescription", "ExportArn"));
      if (!export.toString().contains("\"COMPLETED\"")) {
        return Optional.of(export.toString());
      }
      String manifest = export.text("ExportDescription", "ExportManifest");
      String data = manifest.replace("manifest-summary.json", "data/");
      Reply imported =
          loader.load(prefix, "'S3Bucket':'%s','S3KeyPrefix':'%s'".formatted(bucket, data));
      if (!imported.toString().contains("\"COMPLETED\"")) {
        calls().delete(COPY);
        return Optional.of(imported.toString());
      }
      return checkRestored(request);
    } finally {
      DirectoryTrees.delete(buckets.resolve(bucket).resolve(prefix));
    }
  }

  private Reply importTable(String token, String source) throws Exception {
    Reply started =
        calls()
            .ok(
                "ImportTable",
                """
                'ClientToken':'%s','InputFormat':'DYNAMODB_JSON','InputCompressionType':'GZIP',
                'S3BucketSource':{%s},'TableCreationParameters':%s
                """
                    .formatted(token, source, NewTable.of(COPY, Items.KEYS).json()));
    return awaitTransfer("Import", started.text("ImportTableDescription", "ImportArn"));
  }

  private Reply bulkPut(String token, String source) throws Exception {
    calls().ok("CreateTable", NewTable.of(COPY, Items.KEYS).members(), "ResourceInUseException");
    calls().awaitSettled(COPY);
    Reply started =
        calls()
            .ok(
                "StartBulkPutItems",
                """
                'ClientToken':'%s','TableName':'%s',
                'InputS3Configuration':{%s,'InputFormat':'DYNAMODB_JSON','InputCompressionType':'GZIP'},
                'OutputS3Configuration':{'S3Bucket':'%s','S3KeyPrefix':'%1$s/reports','OutputType':['ERROR']}
                """
                    .formatted(token, COPY, source, table.region.exports()));
    return awaitTransfer(
        "BulkOperation", started.text("BulkOperationDescription", "BulkOperationArn"));
  }

  private Reply awaitTransfer(String kind, String arn) throws Exception {
    return awaitJob("Describe" + kind, "'%sArn':'%s'".formatted(kind, arn), "IN_PROGRESS");
  }

  private Reply awaitJob(String operation, String members, String running) throws Exception {
    return Calls.until(
        () -> calls().ok(operation, members), job -> !job.toString().contains(running));
  }

  private static Optional<String> unless(boolean isSuccess, Reply evidence) {
    return isSuccess ? Optional.empty() : Optional.of(evidence.toString());
  }

  /// Returns the items of the copy, and deletes it.
  private Map<String, String> take() throws Exception {
    Map<String, String> items = calls().items(COPY);
    calls().delete(COPY);
    return items;
  }
}
