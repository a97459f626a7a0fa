package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.BenchFailure;
import dev.evenkeel.tools.bench.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/// Measures `evenkeel migrate` between two single-zone servers on this machine.
record Migrations(Plan plan, Server source, Server target) {
  private static final int PAIRS = 3;
  private static final double WRITE_RATE = 1_000;
  private static final long POLL_NANOS = 20_000_000;

  /// The time of a copy from the start of the process, and the process's peak resident memory.
  private record Copy(double seconds, double megabytes) {}

  static List<Figure> measure(Plan plan) throws IOException, BenchFailure {
    try (Server source = Server.start(plan, "migration-source");
        Server target = Server.start(plan, "migration-target")) {
      return new Migrations(plan, source, target).measure();
    }
  }

  private List<Figure> measure() throws IOException, BenchFailure {
    long items = plan.manyItems() / 10;
    Load small = Load.of(source.process(), source.port(), Workload.WRITE_ONLY, "small", items);
    small.prepare();
    String file = plan.work().resolve("small.jsonl").toString();
    run("export", "small", file, "--format", "dynamodb", "--endpoint", url(source));
    double[] imported = new double[PAIRS];
    double[] copied = new double[PAIRS];
    double[] megabytes = new double[PAIRS];
    // Pair -1 warms up the servers.
    for (int pair = -1; pair < PAIRS; pair++) {
      imported[Math.max(0, pair)] = items / importSeconds(file) / 1e3;
      Copy copy = copy("small");
      copied[Math.max(0, pair)] = items / copy.seconds / 1e3;
      megabytes[Math.max(0, pair)] = copy.megabytes;
    }
    Figure lag = lag(small);
    Load.of(source.process(), source.port(), Workload.LOAD, "large", 10 * items).prepare();
    Copy large = copy("large");
    double ratio = Median.ofRatios(copied, imported);
    double growth = large.megabytes / Median.of(megabytes);
    return List.of(
        new Figure(
            "items/s of a migration's copy, against evenkeel import",
            Text.of("%.2f ×", ratio),
            "≥ 0.8 ×",
            ratio >= 0.8,
            Text.of(
                "%,d items; %s; %s against %s thousand/s",
                items, Median.spread(copied, imported), Text.range(copied), Text.range(imported))),
        new Figure(
            "peak memory of a migration with ten times the items",
            Text.of("%.2f ×", growth),
            "≤ 1.1 ×",
            growth <= 1.1,
            Text.of(
                "%.0f MB for %,d items in %.0f s, against %s MB",
                large.megabytes, 10 * items, large.seconds, Text.range(megabytes))),
        lag);
  }

  private double importSeconds(String file) throws IOException, BenchFailure {
    target.call("CreateTable", Requests.table("imported", false));
    Tables.awaitActive(target, "imported");
    long from = System.nanoTime();
    run("import", "imported", file, "--endpoint", url(target));
    double seconds = (System.nanoTime() - from) / 1e9;
    Tables.delete(target, "imported");
    return seconds;
  }

  private Copy copy(String table) throws IOException, BenchFailure {
    Tables.awaitIdle(source);
    long from = System.nanoTime();
    Copy copy;
    try (ChildProcess migration = follow(table)) {
      copy = new Copy((System.nanoTime() - from) / 1e9, migration.peakResidentBytes() / 1e6);
    }
    Tables.delete(target, table);
    return copy;
  }

  /// Measures the time from a write to the source until a read of the target returns it.
  private Figure lag(Load writes) throws IOException, BenchFailure {
    List<Double> millis = new ArrayList<>();
    try (ChildProcess migration = follow("small")) {
      Background load = new Background(() -> writes.run(plan.halfLoad(), WRITE_RATE));
      while (!load.isDone()) {
        String key = "\"pk\":{\"S\":\"probe" + millis.size() + "\"}";
        long from = System.nanoTime();
        source.call("PutItem", Requests.put("small", key));
        while (!target.call("GetItem", Requests.get("small", key)).contains("probe")) {
          pause(migration);
        }
        millis.add((System.nanoTime() - from) / 1e6);
      }
      load.join();
    }
    Tables.delete(target, "small");
    double longest = Collections.max(millis);
    return new Figure(
        "longest lag of a migration at 1,000 writes/s",
        Text.of("%.0f ms", longest),
        "< 2,000 ms",
        longest < 2_000,
        Text.of(
            "median %.0f ms of %d probes", Median.of(millis, Double::doubleValue), millis.size()));
  }

  /// Starts a migration, and waits until it has copied the items.
  private ChildProcess follow(String table) throws IOException, BenchFailure {
    String state = Files.createTempDirectory(plan.work().resolve("data"), "migration").toString();
    ChildProcess migration =
        ChildProcess.start(
            command(
                "migrate",
                table,
                "--yes",
                "--from",
                url(source),
                "--to",
                url(target),
                "--state",
                state),
            plan.work().resolve("migrate.log"));
    while (!migration.output().contains("following the stream")) {
      pause(migration);
    }
    return migration;
  }

  private static void pause(ChildProcess migration) throws IOException, BenchFailure {
    if (!migration.isAlive()) {
      throw new BenchFailure("the migration failed: %s", migration.output());
    }
    LockSupport.parkNanos(POLL_NANOS);
  }

  private void run(String... arguments) throws IOException, BenchFailure {
    ChildProcess.run(command(arguments), plan.work().resolve(arguments[0] + ".log"));
  }

  private List<String> command(String... arguments) {
    return Stream.concat(
            Stream.of(plan.root().resolve("evenkeel").toString()), Stream.of(arguments))
        .toList();
  }

  private static String url(Server server) {
    return "http://127.0.0.1:" + server.port();
  }
}
