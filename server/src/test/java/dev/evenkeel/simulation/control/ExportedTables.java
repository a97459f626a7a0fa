package dev.evenkeel.simulation.control;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.environment.Bucket;
import dev.evenkeel.platform.runtime.MemoryBucket;
import dev.evenkeel.simulation.ClientResponse;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPInputStream;

/// Exports tables of a simulated region, reads the exports, and imports them again.
public record ExportedTables(Calls calls) {
  public static final String BUCKET = "transfers";

  /// Exports a table and imports it under the same name.
  ///
  /// @param fault disturbs the region while the import runs
  void check(Runnable fault) {
    createRecoverable("exported");
    calls.ok("PutItem", "{'TableName':'exported','Item':{'p':{'S':'k'}}}");
    // The clocks of the simulated nodes differ by seconds.
    calls.sleep(5 * Calls.SECOND);
    String export = startExport("exported", "control", "");
    calls.delete("exported");
    ClientResponse description = awaitExport(export);
    String arn = startImport("exported", dataPrefix(description), "DYNAMODB_JSON");
    fault.run();
    awaitImport(arn, "COMPLETED");
    assertThat(calls.scan("exported")).containsExactly("k");
    assertThat(Calls.members(calls.ok("ListExports", "{}"), "ExportArn")).containsExactly(export);
    assertThat(Calls.members(calls.ok("ListImports", "{}"), "ImportArn")).containsExactly(arn);
    assertThat(calls.ok("ListImportErrors", "{'ImportArn':'%s'}".formatted(arn)).body())
        .contains("\"errors\":[]");
    calls.delete("exported");
  }

  public void createRecoverable(String table) {
    createRecoverable(table, "");
  }

  void createRecoverable(String table, String more) {
    calls.create(table, more);
    calls.ok(
        "UpdateContinuousBackups",
        "{'TableName':'%s','PointInTimeRecoverySpecification':{'PointInTimeRecoveryEnabled':true}}"
            .formatted(table));
  }

  /// Returns the export's ARN.
  ///
  /// @param prefix also the client token
  /// @param more further members, each preceded by a comma
  public String startExport(String table, String prefix, String more) {
    return Calls.member(
        calls.ok(
            "ExportTableToPointInTime",
            "{'TableArn':'%s','S3Bucket':'%s','S3Prefix':'%s','ClientToken':'%s'%s}"
                .formatted(Calls.arn(table), BUCKET, prefix, prefix, more)),
        "ExportArn");
  }

  public ClientResponse awaitExport(String arn) {
    return calls.until(
        "DescribeExport",
        "{'ExportArn':'%s'}".formatted(arn),
        response -> Calls.member(response, "ExportStatus").equals("COMPLETED"));
  }

  public static String dataPrefix(ClientResponse export) {
    return Calls.member(export, "ExportManifest").replace("manifest-summary.json", "data/");
  }

  /// Returns the import's ARN.
  public String startImport(String table, String prefix, String format) {
    return Calls.member(
        calls.ok(
            "ImportTable",
            "{'ClientToken':'%s','S3BucketSource':{'S3Bucket':'%s','S3KeyPrefix':'%s'},'InputFormat':'%s','InputCompressionType':'GZIP','TableCreationParameters':%s}"
                .formatted(table + prefix, BUCKET, prefix, format, Calls.creation(table, ""))),
        "ImportArn");
  }

  public ClientResponse awaitImport(String arn, String status) {
    return calls.until(
        "DescribeImport",
        "{'ImportArn':'%s'}".formatted(arn),
        response -> Calls.member(response, "ImportStatus").equals(status));
  }

  public Bucket bucket() {
    return MemoryBucket.in(calls.region.archive(), BUCKET);
  }

  /// Returns the lines of all compressed objects under a prefix.
  public List<String> lines(String prefix) throws IOException {
    return lines(bucket(), prefix);
  }

  public static List<String> lines(Bucket bucket, String prefix) throws IOException {
    List<String> lines = new ArrayList<>();
    for (Bucket.Entry object : bucket.list(prefix, Integer.MAX_VALUE)) {
      try (InputStream in = new GZIPInputStream(bucket.open(object))) {
        lines.addAll(new String(in.readAllBytes(), UTF_8).lines().toList());
      }
    }
    return lines;
  }
}
