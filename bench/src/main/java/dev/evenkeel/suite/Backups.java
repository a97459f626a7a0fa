package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.BenchFailure;
import dev.evenkeel.tools.bench.Workload;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Measures how long a backup takes, and compares restoring it with writing the same number of
/// items through BatchWriteItem.
final class Backups {
  private static final long ITEMS = 200_000;
  private static final double RESPONSE_SECONDS_MAX = 2;
  private static final double RESTORED_MIN = 3;
  private static final int ZONES = 3;
  private static final String SOURCE = "source";
  private static final Pattern ARN = Pattern.compile("\"BackupArn\":\"([^\"]+)\"");

  private final Server server;

  /// Restore rate per round, in thousands of items per second.
  private final List<Double> restored = new ArrayList<>();

  private final List<Double> written = new ArrayList<>();

  private Backups(Server server) {
    this.server = server;
  }

  static List<Figure> measure(Plan plan) throws IOException, BenchFailure {
    try (Server server = Server.start(plan, "backups", ZONES)) {
      return new Backups(server).measure(plan.longPairs());
    }
  }

  private List<Figure> measure(int rounds) throws IOException, BenchFailure {
    load(Workload.LOAD, SOURCE).prepare();
    long from = System.nanoTime();
    String backup = create(server, SOURCE);
    double responseSeconds = seconds(from);
    awaitAvailable(server, backup);
    double available = seconds(from);
    // Round -1 warms up both paths, so that compiled code is measured.
    for (int round = -1; round < rounds; round++) {
      double one = restoreRate(backup);
      double other = Tables.batchWriteRate(server, ITEMS);
      if (round >= 0) {
        restored.add(one);
        written.add(other);
      }
    }
    return List.of(
        new Figure(
            "CreateBackup response time",
            Text.of("%.1f s", responseSeconds),
            "≤ 2 s",
            responseSeconds <= RESPONSE_SECONDS_MAX,
            Text.of("%,d items of 1 KB; available after %.1f s", ITEMS, available)),
        rate());
  }

  /// Starts a backup and returns its ARN.
  static String create(Server server, String table) throws IOException, BenchFailure {
    Matcher arn =
        ARN.matcher(
            server.call(
                "CreateBackup", "{\"TableName\":\"" + table + "\",\"BackupName\":\"backup\"}"));
    if (!arn.find()) {
      throw new BenchFailure("%s", "the CreateBackup response has no BackupArn");
    }
    return arn.group(1);
  }

  static void awaitAvailable(Server server, String arn) throws IOException, BenchFailure {
    Tables.await(
        server,
        "DescribeBackup",
        "{\"BackupArn\":\"" + arn + "\"}",
        "\"BackupStatus\":\"AVAILABLE\"");
  }

  /// Restores a backup and waits until the table is active.
  static void restore(Server server, String arn, String table) throws IOException, BenchFailure {
    server.call(
        "RestoreTableFromBackup",
        "{\"BackupArn\":\"" + arn + "\",\"TargetTableName\":\"" + table + "\"}");
    Tables.await(
        server, "DescribeTable", "{\"TableName\":\"" + table + "\"}", "\"TableStatus\":\"ACTIVE\"");
  }

  private Figure rate() {
    double[] above = restored.stream().mapToDouble(Double::doubleValue).toArray();
    double[] below = written.stream().mapToDouble(Double::doubleValue).toArray();
    double ratio = Median.ofRatios(above, below);
    return new Figure(
        "items/s of a table restored from a backup, against BatchWriteItem",
        Text.of("%.1f ×", ratio),
        "≥ 3 ×",
        ratio >= RESTORED_MIN,
        Text.of(
            "%s; restored %.1f thousand/s (%s), written %.1f thousand/s (%s)",
            Median.spread(above, below),
            Median.of(restored, Double::doubleValue),
            Text.range(above),
            Median.of(written, Double::doubleValue),
            Text.range(below)));
  }

  /// Returns the rate of a restore in thousands of items per second.
  private double restoreRate(String backup) throws IOException, BenchFailure {
    long from = System.nanoTime();
    restore(server, backup, "restored");
    double rate = ITEMS / 1e3 / seconds(from);
    Tables.delete(server, "restored");
    return rate;
  }

  private Load load(Workload workload, String table) {
    return Load.of(server.process(), server.port(), workload, table, ITEMS);
  }

  private static double seconds(long from) {
    return (System.nanoTime() - from) / 1e9;
  }
}
