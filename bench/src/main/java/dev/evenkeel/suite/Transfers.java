package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.BenchFailure;
import dev.evenkeel.tools.bench.Workload;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;

/// Measures an export's CPU time, and compares importing it with BatchWriteItem. The server has
/// three zones, and the bucket is a directory.
record Transfers(Server server, long items) {
  static final String IMPORTED = "imported";

  private static final int PAIRS = 5;
  private static final long POLL_NANOS = 50_000_000;

  static List<Figure> measure(Plan plan) throws IOException, BenchFailure {
    try (Server server = Server.start(plan, "transfers", 3)) {
      return new Transfers(server, plan.manyItems() / 5).measure();
    }
  }

  private List<Figure> measure() throws IOException, BenchFailure {
    Load.of(server.process(), server.port(), Workload.LOAD, "source", items).prepare();
    enableRecovery("source");
    Tables.awaitIdle(server);
    double[] exported = new double[PAIRS];
    double[] imported = new double[PAIRS];
    double[] written = new double[PAIRS];
    // Pair -1 warms up all paths.
    for (int pair = -1; pair < PAIRS; pair++) {
      long cpuBefore = server.process().cpuNanos();
      String export = export("source");
      exported[Math.max(0, pair)] = items * 1_024 * 1e3 / (server.process().cpuNanos() - cpuBefore);
      imported[Math.max(0, pair)] = importRate(export);
      written[Math.max(0, pair)] = Tables.batchWriteRate(server, items);
    }
    double megabytes = Median.of(Arrays.stream(exported).boxed().toList(), Double::doubleValue);
    double ratio = Median.ofRatios(imported, written);
    return List.of(
        new Figure(
            "items exported per CPU second",
            Text.of("%.0f MB", megabytes),
            "≥ 50 MB",
            megabytes >= 50,
            Text.of("%,d items; %d runs, range %s", items, PAIRS, Text.range(exported))),
        new Figure(
            "items/s of an import, against BatchWriteItem",
            Text.of("%.1f ×", ratio),
            "≥ 2 ×",
            ratio >= 2,
            Text.of(
                "%s; %s against %s thousand/s",
                Median.spread(imported, written), Text.range(imported), Text.range(written))));
  }

  /// Enables point-in-time recovery, which an export requires.
  void enableRecovery(String table) throws IOException, BenchFailure {
    server.call(
        "UpdateContinuousBackups",
        "{\"TableName\":\""
            + table
            + "\",\"PointInTimeRecoverySpecification\":{\"PointInTimeRecoveryEnabled\":true}}");
  }

  /// Returns the description of the completed export.
  String export(String table) throws IOException, BenchFailure {
    return run(
        "Export",
        "ExportTableToPointInTime",
        "{\"TableArn\":\"arn:aws:dynamodb:local:000000000000:table/"
            + table
            + "\",\"S3Bucket\":\"bench\"}");
  }

  /// Returns thousands of items per second.
  private double importRate(String export) throws IOException, BenchFailure {
    long from = System.nanoTime();
    importTable(export);
    double rate = items * 1e6 / (System.nanoTime() - from);
    Tables.delete(server, IMPORTED);
    return rate;
  }

  /// @param export the description of the export to read
  void importTable(String export) throws IOException, BenchFailure {
    run("Import", "ImportTable", importRequest(export, IMPORTED));
  }

  static String importRequest(String export, String table) {
    return Text.of(
        """
        {"S3BucketSource":{"S3Bucket":"bench","S3KeyPrefix":"%s"},"InputFormat":"DYNAMODB_JSON",
         "InputCompressionType":"GZIP","TableCreationParameters":%s}
        """,
        member(export, "ExportManifest").replace("manifest-summary.json", "data/"),
        Requests.table(table, false));
  }

  /// Starts a transfer, and returns its description once it has completed.
  private String run(String kind, String operation, String body) throws IOException, BenchFailure {
    String description = server.call(operation, body);
    String request = Text.of("{\"%sArn\":\"%s\"}", kind, member(description, kind + "Arn"));
    while (description.contains("IN_PROGRESS")) {
      LockSupport.parkNanos(POLL_NANOS);
      description = server.call("Describe" + kind, request);
    }
    if (!description.contains("COMPLETED") || !description.contains("ItemCount\":" + items)) {
      throw new BenchFailure("%s has failed: %s", operation, description);
    }
    return description;
  }

  static String member(String response, String name) {
    return Pattern.compile("\"" + name + "\":\"([^\"]+)\"")
        .matcher(response)
        .results()
        .findFirst()
        .orElseThrow()
        .group(1);
  }
}
