package dev.evenkeel.suite;

import dev.evenkeel.platform.file.DirectoryTrees;
import dev.evenkeel.tools.bench.BenchFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Times the [Procedures] on gigabytes. An interrupted run continues with the first one that has no
/// result.
///
/// @param directory has the clusters and the results until a run is complete
/// @param rows the procedures to run, even if they have a result; empty for all that have none
record RealSize(Plan plan, String part, Path directory, Set<String> rows, Consumer<Figure> report) {
  static final String SIZE = "size";
  static final String JOBS = "jobs";
  static final String JOBS_WITH_TLS = "jobs-tls";

  private static final List<String> SIZE_ROWS =
      List.of(
          "load",
          "restart",
          "backup",
          "replace",
          "restore",
          "backfill",
          "point-in-time",
          "scrub",
          "recover",
          "restore-region");

  /// A replaced node starts with cold code, so that row is last.
  private static final List<String> JOB_ROWS =
      List.of("backup", "backfill", "scrub", "export", "restore", "import", "replace");

  /// Three replicas of the table and of a copy, with their logs, snapshots and backups.
  private static final int DISK_FACTOR = 14;

  private static final int MEMORY_MEGABYTES = 1_024;
  private static final double GROWTH_MAX = 1.3;
  private static final int QUIET_RATE = 100;
  private static final int QUIET_ITEMS = 1_000;
  private static final String BUSY = "-busy";
  private static final String STEADY = " steady";
  private static final String P99 = " p99";
  private static final String CLOSED_P99 = " closed-loop p99";

  /// Three compilers share the cores with the requests.
  private static final Duration WARM_UP = Duration.ofSeconds(45);

  /// @param commit the commit to measure instead of this checkout, or empty
  static void measure(
      Plan plan, String part, Set<String> rows, String commit, Consumer<Figure> report)
      throws IOException, BenchFailure {
    Path directory =
        plan.work().resolve(part + "-" + plan.manyItems() + commit.replaceAll("\\W", "-"));
    try (Checkout checkout =
        Checkout.of(plan, commit.isEmpty() ? plan.root().toString() : commit)) {
      RealSize run =
          new RealSize(
              plan.in(checkout.root()),
              part,
              Files.createDirectories(directory),
              rows,
              figure -> report.accept(commit.isEmpty() ? figure : figure.at(commit)));
      int megabytes = (int) (plan.manyItems() / 1_000);
      if (part.equals(SIZE)) {
        run.compareSizes(4 * megabytes);
      } else {
        run.compareLoads(Math.max(400, megabytes));
      }
    }
    if (rows.isEmpty()) {
      DirectoryTrees.delete(directory);
    }
  }

  private void compareSizes(int megabytes) throws IOException, BenchFailure {
    requireDisk(megabytes);
    SavedResults small = run(megabytes / 10, SIZE_ROWS);
    SavedResults large = run(megabytes, SIZE_ROWS);
    for (String row : SIZE_ROWS) {
      if (!large.get(row).isEmpty()) {
        double growth = large.number(row) / 10 / small.number(row);
        double memory = large.number(row + " memory");
        report.accept(
            new Figure(
                row + ": time per GB at ten times the size",
                Text.of("%.2f ×", growth),
                "≤ 1.3 ×, within 1 GB",
                growth <= GROWTH_MAX && memory <= MEMORY_MEGABYTES,
                Text.of(
                    "%.0f s and %.0f s; %.0f MB resident",
                    small.number(row), large.number(row), memory)));
      }
    }
  }

  private void compareLoads(int megabytes) throws IOException, BenchFailure {
    requireDisk(2 * megabytes);
    SavedResults results =
        run(
            megabytes,
            Stream.concat(
                    Stream.of("load"), JOB_ROWS.stream().flatMap(row -> Stream.of(row, row + BUSY)))
                .toList());
    double[] steady = steady(results, P99);
    for (String row : JOB_ROWS) {
      if (!results.get(row).isEmpty() && !results.get(row + BUSY).isEmpty()) {
        double speed = results.number(row) / results.number(row + BUSY);
        double p99 = results.number(row + BUSY + P99) / Median.of(steady);
        report.accept(
            new Figure(
                row + " beside light traffic: speed and the other table's p99",
                Text.of("%.2f × and %.1f ×", speed, p99),
                "≥ 0.5 × and ≤ 2 ×",
                speed >= 0.5 && p99 <= 2,
                Text.of(
                    "steady p99 %.1f ms (%s), or %.1f ms since sending",
                    Median.of(steady),
                    Text.range(steady),
                    Median.of(steady(results, CLOSED_P99)))));
      }
    }
  }

  private void requireDisk(int megabytes) throws IOException, BenchFailure {
    long available = Files.getFileStore(directory).getUsableSpace();
    try (Stream<Path> files = Files.walk(directory)) {
      available += files.mapToLong(file -> file.toFile().length()).sum();
    }
    if (available / 1e6 < DISK_FACTOR * megabytes) {
      throw new BenchFailure(
          "this part needs %d GB in %s, but only %.0f GB are free",
          DISK_FACTOR * megabytes / 1_000, directory, available / 1e9);
    }
  }

  private SavedResults run(int megabytes, List<String> all) throws IOException, BenchFailure {
    if (!all.containsAll(rows)) {
      throw new BenchFailure("the rows of this part are %s", String.join(", ", all));
    }
    SavedResults results = new SavedResults(directory.resolve(megabytes + ".properties"));
    Path data = directory.resolve(Integer.toString(megabytes));
    List<String> variables =
        List.of(
            "EVENKEEL_MEMORY=1GB",
            "EVENKEEL_PARTITIONS=1",
            "EVENKEEL_PARTITION_MAX=256MB",
            "EVENKEEL_BUCKETS=bench=file:" + Files.createDirectories(data.resolve("bucket")));
    try (SecureCluster cluster = new SecureCluster(plan, data.resolve("large"), 3, variables)) {
      if (part.equals(JOBS)) {
        cluster.removeTls();
      }
      Procedures procedures = new Procedures(cluster, megabytes, results);
      boolean isWarm = false;
      for (String row : all) {
        if (rows.isEmpty() ? results.get(row).isEmpty() : rows.contains(row)) {
          Procedures.Procedure procedure = procedures.named(row.replace(BUSY, ""));
          if (row.endsWith(BUSY)) {
            procedures.settle();
            measureSteady(cluster, isWarm, row + STEADY, results);
            isWarm = true;
          }
          procedure.preparation().run();
          time(cluster, procedure, row, results);
        }
        if (!results.get(row).isEmpty() && (rows.isEmpty() || rows.contains(row))) {
          report.accept(
              Figure.note(
                  Text.of("%s of %,d MB", row, megabytes),
                  Text.of("%.1f MB/s", megabytes / results.number(row)),
                  results.get(row + " detail")));
        }
      }
    }
    if (rows.isEmpty()) {
      DirectoryTrees.delete(data);
    }
    return results;
  }

  private static void measureSteady(
      SecureCluster cluster, boolean isWarm, String name, SavedResults results) throws IOException {
    if (!isWarm) {
      try (Traffic _ = traffic(cluster, 15 * QUIET_RATE)) {
        Traffic.pause(WARM_UP);
      }
    }
    try (Traffic traffic = traffic(cluster, QUIET_RATE)) {
      Traffic.pause(Duration.ofSeconds(isWarm ? 2 : 10));
      int first = traffic.position();
      Traffic.pause(Duration.ofSeconds(10));
      saveP99(traffic, first, name, results);
    }
  }

  private static void saveP99(Traffic traffic, int first, String name, SavedResults results)
      throws IOException {
    int last = traffic.position();
    results.put(name + P99, traffic.between(first, last).percentile(99));
    results.put(name + CLOSED_P99, traffic.sinceSent(first, last).percentile(99));
  }

  private static double[] steady(SavedResults results, String measure) {
    return JOB_ROWS.stream()
        .map(row -> results.get(row + BUSY + STEADY + measure))
        .filter(each -> !each.isEmpty())
        .mapToDouble(Double::parseDouble)
        .toArray();
  }

  private static void time(
      SecureCluster cluster, Procedures.Procedure procedure, String row, SavedResults results)
      throws IOException, BenchFailure {
    double seconds;
    String detail;
    try (@Nullable Traffic traffic = row.endsWith(BUSY) ? traffic(cluster, QUIET_RATE) : null) {
      Traffic.pause(Duration.ofSeconds(2));
      double idle = idleSeconds();
      long from = System.nanoTime();
      int first = traffic == null ? 0 : traffic.position();
      procedure.work().run();
      seconds = (System.nanoTime() - from) / 1e9;
      detail =
          Text.of(
              "%.1f s; machine %.0f %% idle",
              seconds,
              100 * (idleSeconds() - idle) / seconds / Runtime.getRuntime().availableProcessors());
      if (traffic != null) {
        saveP99(traffic, first, row, results);
        detail +=
            Text.of(
                "; p99 %.1f ms, or %.1f ms since sending; p99 of each 2 s: %s",
                results.number(row + P99),
                results.number(row + CLOSED_P99),
                traffic.between(first, traffic.position()).timeline(2 * QUIET_RATE, 99));
      }
    }
    procedure.check().run();
    long memory = 0;
    for (ChildProcess node : cluster.processes()) {
      memory = Math.max(memory, node.peakResidentBytes() >> 20);
    }
    results.put(row + " memory", memory);
    results.put(row + " detail", detail);
    results.put(row, seconds);
  }

  private static double idleSeconds() throws IOException {
    return Double.parseDouble(Files.readString(Path.of("/proc/uptime")).split(" ", -1)[1]);
  }

  /// Reads and writes another table through the nodes that are never replaced.
  private static Traffic traffic(SecureCluster cluster, int rate) throws IOException {
    List<SignedClient> nodes =
        List.of(cluster.client(1, Duration.ZERO), cluster.client(2, Duration.ZERO));
    Map<Client, SignedClient> clients = new ConcurrentHashMap<>();
    return new Traffic(
        _ -> 0,
        4,
        rate,
        (thread, step) -> {
          SignedClient client =
              clients.computeIfAbsent(
                  thread,
                  _ ->
                      new SignedClient(
                          nodes.get(step % 2).client().withRetryTimeout(Duration.ofSeconds(10))));
          int number = Requests.random(QUIET_ITEMS);
          if (step % 2 == 0) {
            client.call("GetItem", Requests.get(Testbed.QUIET, Requests.key(number)));
          } else {
            client.call("PutItem", Requests.put(Testbed.QUIET, Requests.item(number)));
          }
        });
  }
}
