package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.BenchFailure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Measures how neighbors, deleted items, background jobs and restarts affect latency. Each row can
/// run alone, and the selected rows with the same layout share one [Testbed].
final class Predictability {
  private static final String SATURATION = "saturation";
  private static final String CLUSTER_SATURATION = "cluster-saturation";
  private static final int JOB_ROUNDS_MAX = 5;
  private static final int SHORT_JOB_SECONDS = 20;
  private static final double JOB_RATIO_MAX = 2;

  private interface Measurement {
    List<Figure> run(Testbed bed) throws IOException, BenchFailure;
  }

  private interface Job {
    void run(Disturbances cluster) throws IOException, BenchFailure;
  }

  private record Row(String name, Testbed.Layout layout, Measurement measurement) {}

  private final Plan plan;
  private final String name;
  private final List<Row> rows = new ArrayList<>();

  /// @param name the prefix of the directories and logs
  private Predictability(Plan plan, String name) {
    this.plan = plan;
    this.name = name;
    onServer("itself", Neighbors::none);
    onServer("large-item", Neighbors::largeItem);
    onServer("hot-key", Neighbors::hotKey);
    onServer("scan", Neighbors::scan);
    onServer("sessions", Neighbors::sessions);
    onServer("queue", Queues::drained);
    onServer("busy-queue", Queues::busy);
    onServer("polled-queue", Queues::polled);
    onCluster("cluster-itself", Neighbors::none);
    onCluster("cluster-large-item", Neighbors::largeItem);
    onCluster("overload", Overload::measure);
    job("flush", "Route cache flush", _ -> {}, Disturbances::flushRoutes);
    job("scrub", "Scrub", _ -> {}, Disturbances::scrub);
    job("backup", "Backup", _ -> {}, Disturbances::backUp);
    job("backfill", "Index backfill", _ -> {}, Disturbances::backfill);
    job("export", "Export", Disturbances::enableRecovery, Disturbances::export);
    job("import", "Import", Disturbances::prepareImport, Disturbances::importTable);
    job(
        "two-jobs",
        "Backfill and export",
        Disturbances::enableRecovery,
        Disturbances::backfillAndExport);
    // These rows change the cluster, so they come last.
    job("split", "Split", _ -> {}, Disturbances::split);
    onCluster("restart", bed -> new RollingRestart(bed).measure());
    job("move", "Replica move", Disturbances::addSpareNode, Disturbances::move);
    rows.add(new Row("cold-overload", Testbed.Layout.THREE_COLD_NODES, Overload::measure));
    rows.add(new Row("compactions", Testbed.Layout.ONE_ZONE, Compactions::measure));
  }

  private void onServer(String row, Measurement measurement) {
    rows.add(new Row(row, Testbed.Layout.THREE_ZONES, measurement));
  }

  private void onCluster(String row, Measurement measurement) {
    rows.add(new Row(row, Testbed.Layout.THREE_NODES, measurement));
  }

  private void job(String row, String title, Job preparation, Job job) {

    onCluster(
        row,
        bed -> {
          Disturbances cluster = new Disturbances(bed);
          preparation.run(cluster);
          bed.awaitIdle();
          return List.of(compare(bed, cluster, title, job));
        });
  }

  /// @param chosen the names of the rows, or none for all
  /// @param commit a commit or the directory of a checkout to measure as well, or empty
  /// @param report receives each result as soon as it is known
  static void measure(Plan plan, Set<String> chosen, String commit, Consumer<Figure> report)
      throws IOException, BenchFailure {
    Predictability here = new Predictability(plan, "here");
    List<String> names =
        Stream.concat(here.rows.stream().map(Row::name), Stream.of(SATURATION, CLUSTER_SATURATION))
            .toList();
    if (!names.containsAll(chosen)) {
      throw new BenchFailure("unknown row in %s; choose from %s", chosen, names);
    }
    Collection<String> selected = chosen.isEmpty() ? names : chosen;
    here.run(selected, report);

    if (commit.isEmpty()) {
      here.saturate(selected, plan, "the same build", report);
    } else {
      try (Checkout checkout = Checkout.of(plan, commit)) {
        here.runOther(selected, plan.in(checkout.root()), commit, report);
      }
    }
  }

  private void runOther(
      Collection<String> selected, Plan other, String commit, Consumer<Figure> report)
      throws IOException, BenchFailure {
    new Predictability(other, "there").run(selected, figure -> report.accept(figure.at(commit)));
    saturate(selected, other, commit, report);
  }

  private void run(Collection<String> selected, Consumer<Figure> report)
      throws IOException, BenchFailure {
    for (Testbed.Layout layout : Testbed.Layout.values()) {
      List<Row> due =
          rows.stream().filter(row -> row.layout == layout && selected.contains(row.name)).toList();
      if (due.isEmpty()) {
        continue;
      }
      try (Testbed bed = new Testbed(plan, name + "-" + layout, layout)) {
        for (Row row : due) {
          System.err.println("bench: " + row.name);
          bed.awaitIdle();
          row.measurement.run(bed).forEach(report);
        }
      }
    }
  }

  /// Both builds get new servers, so that their stores have the same history.
  private void saturate(
      Collection<String> selected, Plan other, String otherName, Consumer<Figure> report)
      throws IOException, BenchFailure {
    for (String row :
        Stream.of(SATURATION, CLUSTER_SATURATION).filter(selected::contains).toList()) {
      Testbed.Layout layout =
          row.equals(SATURATION) ? Testbed.Layout.THREE_ZONES : Testbed.Layout.THREE_NODES;
      try (Testbed here = new Testbed(plan, "here-" + row, layout);
          Testbed there = new Testbed(other, "there-" + row, layout)) {
        Saturation.measure(here, there, otherName).forEach(report);
      }
    }
  }

  private Figure compare(Testbed bed, Disturbances cluster, String title, Job job)
      throws IOException, BenchFailure {
    WindowPairs pairs = new WindowPairs();
    WindowPairs indexed = new WindowPairs();
    Delays delays = new Delays(bed.nodes().all());
    List<Double> durations = new ArrayList<>();
    while (needsRound(durations)) {
      try (Traffic quiet = bed.quietTraffic()) {
        Latencies steady = quiet.window(bed.window());
        delays.startWindow();
        int from = quiet.position();
        durations.add(time(cluster, job));
        // Even the shortest job needs enough requests for a p99.
        pairs.add(steady, quiet.between(from, Math.max(quiet.position(), from + 2 * Testbed.RATE)));
        delays.endWindow();
        // An index slows every write, so it has a cost that no pacing of its backfill can remove.
        if (cluster.hasIndex()) {
          indexed.add(steady, quiet.window(bed.window()));
        }
      }
      cluster.cleanUp();
    }
    // Jobs accelerate only some time after the last request.
    Traffic.pause(plan.round());
    double idle = time(cluster, job);
    cluster.cleanUp();

    double[] seconds = durations.stream().mapToDouble(Double::doubleValue).toArray();
    return pairs.figure(
        title,
        0,
        JOB_RATIO_MAX,
        Text.of(
            "took %.1f s (%s), and %.1f s without requests; %s%s",
            Median.of(seconds),
            Text.range(seconds),
            idle,
            indexed.isEmpty() ? "" : Text.of("%.2f × with the finished index; ", indexed.ratio()),
            delays.summary()));
  }

  /// A short job has few requests in each window, so it gets all rounds even in a quick run.
  private boolean needsRound(List<Double> seconds) {
    return seconds.size() < JOB_ROUNDS_MAX
        && (seconds.size() < plan.rounds() || seconds.getLast() < SHORT_JOB_SECONDS);
  }

  private static double time(Disturbances cluster, Job job) throws IOException, BenchFailure {
    long from = System.nanoTime();
    job.run(cluster);
    return (System.nanoTime() - from) / 1e9;
  }
}
