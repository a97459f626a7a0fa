package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.BenchFailure;
import dev.evenkeel.tools.bench.Workload;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Measures a table that is larger than the cache, on a disk that takes 1 ms for each read. Needs a
/// C compiler for the library that adds the delay.
final class ColdReads {
  private static final long ITEMS = 200_000;
  private static final int COLLECTION = 10;
  private static final double READS_MIN = 15_000;
  private static final String MISSES = "evenkeel_store_cache_misses_total";

  private ColdReads() {}

  static List<Figure> measure(Plan plan) throws IOException, BenchFailure {
    Path flag = plan.work().resolve("data/slow-reads");
    List<String> wrapper = List.of("env", "LD_PRELOAD=" + library(plan), "SLOW_READS=" + flag);
    List<String> flags = List.of("--zones=1", "--memory=400MB");
    try (Server server = Server.launch(plan, "cold", Probe.freePort(), wrapper, flags)) {
      server.awaitReady();
      Load reads =
          Load.of(server.process(), server.port(), Workload.GET, "cold", ITEMS)
              .withCollection(COLLECTION);
      reads.prepare();
      reads.withWorkload(Workload.QUERY).run(plan.warmup());
      reads.run(plan.warmup());
      Files.createFile(flag);
      return List.of(misses(plan, server, reads), besideQueries(plan, server, reads));
    }
  }

  private static Figure misses(Plan plan, Server server, Load reads)
      throws IOException, BenchFailure {
    double[] rates = new double[plan.rounds()];
    for (int round = 0; round < rates.length; round++) {
      double before = missCount(server);
      Load.Sample sample = reads.run(plan.round());
      rates[round] = sample.result().perSecond((long) (missCount(server) - before));
    }
    return new Figure(
        "GetItem/s that miss the cache, with 1 ms per disk read",
        Text.of("%,.0f", Median.of(rates)),
        Text.of("≥ %,.0f", READS_MIN),
        Median.of(rates) >= READS_MIN,
        "range " + Text.range(rates));
  }

  private static double missCount(Server server) throws IOException {
    return server.metrics().entrySet().stream()
        .filter(series -> series.getKey().startsWith(MISSES))
        .mapToDouble(Map.Entry::getValue)
        .sum();
  }

  /// ListTables runs on a virtual thread, so it waits if the queries occupy all carrier threads.
  private static Figure besideQueries(Plan plan, Server server, Load reads) throws IOException {
    Duration length = plan.round().multipliedBy(plan.rounds());
    double[] millis = new double[200];
    double[] queries = new double[1];
    Concurrently.run(
        0,
        2,
        role -> {
          if (role == 0) {
            queries[0] = reads.withWorkload(Workload.QUERY).run(length).throughput();
            return;
          }
          try (Client client = new Client(server::port)) {
            for (int i = 0; i < millis.length; i++) {
              Traffic.pause(length.dividedBy(4L * millis.length));
              long start = System.nanoTime();
              client.call("ListTables", "{}");
              millis[i] = (System.nanoTime() - start) / 1e6;
            }
          }
        });
    return Figure.note(
        "median ListTables beside cold queries on 64 connections",
        Text.of("%.1f ms", Median.of(millis)),
        Text.of("%,.0f queries/s of %d items", queries[0], COLLECTION));
  }

  private static Path library(Plan plan) throws IOException, BenchFailure {
    Path source = plan.work().resolve("slow-reads.c");
    Path library = plan.work().resolve("slow-reads.so");
    try (InputStream text = ColdReads.class.getResourceAsStream("slow-reads.c")) {
      Files.copy(Objects.requireNonNull(text), source, StandardCopyOption.REPLACE_EXISTING);
    }
    ChildProcess.run(
        List.of("cc", "-shared", "-fPIC", "-o", library.toString(), source.toString()),
        plan.work().resolve("cc.log"));
    return library;
  }
}
