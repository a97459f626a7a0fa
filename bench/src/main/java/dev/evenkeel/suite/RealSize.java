package dev.evenkeel.suite;

import dev.evenkeel.platform.file.DirectoryTrees;
import dev.evenkeel.tools.bench.BenchFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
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

  /// The most that a job may raise another table's p99 on two shared cores.
  private static final double JOB_RATIO_MAX = 3;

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
  private static final String AGEING = "ageing";

  /// The runs of a job beside traffic. The results are their medians.
  private static final List<String> BUSY_RUNS = List.of("-busy-1", "-busy-2", "-busy-3");

  private static final String STEADY = " steady";
  private static final String P99 = " p99";
  private static final String P99_OF_ALL = " p99 of all";
  private static final String WINDOWS = " windows";
  private static final String LEFT_OUT = " windows left out";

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
    if (rows.isEmpty() || rows.contains(AGEING)) {
      Ageing.compare(plan, megabytes, new SavedResults(directory.resolve(AGEING + ".properties")))
          .forEach(report);
    }
    if (rows.equals(Set.of(AGEING))) {
      return;
    }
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
    List<String> all = new ArrayList<>(List.of("load"));
    for (String job : JOB_ROWS) {
      all.add(job);
      BUSY_RUNS.forEach(run -> all.add(job + run));
    }
    SavedResults results = run(megabytes, all);
    double[] steady =
        JOB_ROWS.stream()
            .flatMapToDouble(job -> Arrays.stream(ofRuns(results, job, STEADY)))
            .toArray();
    for (String job : JOB_ROWS) {
      if (!results.get(job).isEmpty() && ofRuns(results, job, "").length > 0) {
        double speed = results.number(job) / Median.of(ofRuns(results, job, ""));
        double[] ratios =
            Arrays.stream(ofRuns(results, job, P99)).map(p99 -> p99 / Median.of(steady)).toArray();
        report.accept(
            new Figure(
                job + " beside light traffic: speed and the other table's p99",
                Text.of("%.2f × and %.1f ×", speed, Median.of(ratios)),
                Text.of("≥ 0.5 × and ≤ %.0f ×", JOB_RATIO_MAX),
                speed >= 0.5 && Median.of(ratios) <= JOB_RATIO_MAX,
                Text.of(
                    "range %s; %.1f × with the %.0f of %.0f windows in which the control stalled;"
                        + " %.0f MB/s; steady p99 %.1f ms (%s)",
                    Text.range(ratios),
                    Median.of(ofRuns(results, job, P99_OF_ALL)) / Median.of(steady),
                    Arrays.stream(ofRuns(results, job, LEFT_OUT)).sum(),
                    Arrays.stream(ofRuns(results, job, WINDOWS)).sum(),
                    megabytes / Median.of(ofRuns(results, job, "")),
                    Median.of(steady),
                    Text.range(steady))));
      }
    }
  }

  /// Returns a measurement of each finished run of a job beside traffic.
  private static double[] ofRuns(SavedResults results, String job, String measurement) {
    return BUSY_RUNS.stream()
        .filter(run -> !results.get(job + run).isEmpty())
        .mapToDouble(run -> results.number(job + run + measurement))
        .toArray();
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
    if (!rows.stream().allMatch(row -> all.contains(row) || row.equals(AGEING))) {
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
    try (SecureCluster cluster = new SecureCluster(plan, data.resolve("large"), 3, variables);
        ControlProcess control = new ControlProcess(plan)) {
      if (part.equals(JOBS)) {
        cluster.removeTls();
      }
      Procedures procedures = new Procedures(cluster, megabytes, results);
      boolean isWarm = false;
      for (String row : all) {
        if (rows.isEmpty() ? results.get(row).isEmpty() : rows.contains(row)) {
          String job = row.replaceFirst("-busy-.", "");
          boolean isBusy = !job.equals(row);
          if (isBusy) {
            procedures.settle();
            if (!isWarm) {
              QuietTable.warmUp(cluster);
              isWarm = true;
            }
            try (QuietTable quiet = new QuietTable(cluster, control)) {
              Traffic.pause(Duration.ofSeconds(10));
              results.put(row + STEADY, quiet.result().p99());
            }
          }
          Procedures.Procedure procedure = procedures.named(job);
          procedure.preparation().run();
          time(cluster, procedure, isBusy ? control : null, row, results);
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

  /// @param control null to run the procedure without traffic
  private static void time(
      SecureCluster cluster,
      Procedures.Procedure procedure,
      @Nullable ControlProcess control,
      String row,
      SavedResults results)
      throws IOException, BenchFailure {
    double seconds;
    String detail;
    try (@Nullable QuietTable quiet = control == null ? null : new QuietTable(cluster, control)) {
      double idle = Report.idleSeconds();
      long from = System.nanoTime();

      procedure.work().run();
      seconds = (System.nanoTime() - from) / 1e9;
      detail =
          Text.of(
              "%.1f s; machine %.0f %% idle",
              seconds, 100 * (Report.idleSeconds() - idle) / seconds);
      if (quiet != null) {
        QuietTable.Result latency = quiet.result();
        results.put(row + P99, latency.p99());
        results.put(row + P99_OF_ALL, latency.p99OfAll());
        results.put(row + WINDOWS, latency.windows());
        results.put(row + LEFT_OUT, latency.windowsLeftOut());
        detail +=
            Text.of(
                "; p99 %.1f ms, or %.1f ms with %d stalled windows; steady %.1f ms; p99 of each 2 s: %s",
                latency.p99(),
                latency.p99OfAll(),
                latency.windowsLeftOut(),
                results.number(row + STEADY),
                latency.timeline());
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
}
