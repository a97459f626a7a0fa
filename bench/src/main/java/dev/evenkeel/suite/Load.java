package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.Bench;
import dev.evenkeel.tools.bench.BenchFailure;
import dev.evenkeel.tools.bench.BenchOptions;
import dev.evenkeel.tools.bench.BenchResult;
import dev.evenkeel.tools.bench.Distribution;
import dev.evenkeel.tools.bench.Workload;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/// Generates load on one port and measures the CPU cost for the processes that serve it.
///
/// @param processes the processes whose CPU time is measured
/// @param options the load options; the duration is set per run
record Load(List<ChildProcess> processes, BenchOptions options) implements Rounds.Side {
  private static final PrintStream SILENT =
      new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
  private static final int CONNECTIONS = 64;
  private static final Duration LEAD_IN = Duration.ofMillis(300);

  /// The result of one run.
  ///
  /// @param cpuMicros the server's CPU time per operation
  record Sample(double cpuMicros, BenchResult result) {
    double throughput() {
      return result.throughput();
    }

    Rounds.Cost cost() {
      return new Rounds.Cost(cpuMicros, throughput());
    }

    double millis(double percentile) {
      return result.overall().getValueAtPercentile(percentile) / 1e6;
    }
  }

  /// Creates a closed-loop load with 64 connections, 1 KB items, uniform keys and consistent reads.
  static Load of(ChildProcess process, int port, Workload workload, String table, long items) {
    return of(List.of(process), port, workload, table, items);
  }

  static Load of(
      List<ChildProcess> processes, int port, Workload workload, String table, long items) {
    BenchOptions options =
        new BenchOptions(
            new BenchOptions.Target(
                URI.create("http://127.0.0.1:" + port),
                "local",
                null,
                table,
                Duration.ofSeconds(10)),
            workload,
            new BenchOptions.Data(items, 1_024, 10, 1, null, false, 1),
            pace(CONNECTIONS, 0, Duration.ZERO),
            false);
    return new Load(processes, options);
  }

  /// Returns a copy that uses single-field items of the given size.
  Load withItemBytes(int itemBytes) {
    BenchOptions.Data data = options.data();
    return new Load(
        processes,
        options.withData(
            new BenchOptions.Data(data.items(), itemBytes, 1, 1, null, false, data.seed())));
  }

  /// Returns a copy with the given number of items per partition key.
  Load withCollection(int collection) {
    BenchOptions.Data data = options.data();
    return new Load(
        processes,
        options.withData(
            new BenchOptions.Data(
                data.items(),
                data.itemBytes(),
                data.fields(),
                collection,
                null,
                false,
                data.seed())));
  }

  Load withUniformKeys() {
    BenchOptions.Data data = options.data();
    return new Load(
        processes,
        options.withData(
            new BenchOptions.Data(
                data.items(),
                data.itemBytes(),
                data.fields(),
                data.collection(),
                Distribution.UNIFORM,
                false,
                data.seed())));
  }

  Load withConnections(int connections) {
    return new Load(processes, options.withPace(pace(connections, 0, Duration.ZERO)));
  }

  Load withTarget(BenchOptions.Target target) {
    return new Load(processes, options.withTarget(target));
  }

  /// Returns a copy with a different workload.
  Load withWorkload(Workload workload) {
    return new Load(processes, options.withWorkload(workload));
  }

  @Override
  public Rounds.Cost measure(Duration length) throws BenchFailure, IOException {
    return run(length).cost();
  }

  /// Runs at maximum throughput for the given time.
  Sample run(Duration length) throws BenchFailure, IOException {
    return run(pace(options.pace().connections(), 0, length));
  }

  /// Runs at a fixed rate.
  Sample run(Duration length, double rate) throws BenchFailure, IOException {
    return run(pace(options.pace().connections(), rate, length));
  }

  /// Runs at a fixed rate, and leaves out the first requests on the new connections.
  Sample runAfterLeadIn(Duration length, double rate) throws BenchFailure, IOException {
    return run(new BenchOptions.Pace(options.pace().connections(), 1, 1, rate, LEAD_IN, length, 0));
  }

  /// Runs the given number of operations at maximum throughput.
  Sample run(long operations) throws BenchFailure, IOException {
    return run(
        new BenchOptions.Pace(
            options.pace().connections(), 1, 1, 0, Duration.ZERO, Duration.ZERO, operations));
  }

  /// Runs a finite workload to completion on the given number of connections.
  Sample runToCompletion(int connections) throws BenchFailure, IOException {
    return run(pace(connections, 0, Duration.ZERO));
  }

  /// Runs with several requests in flight on each connection, and tolerates failures.
  BenchResult overload(int pipeline, Duration length) throws BenchFailure {
    return Bench.drive(
        options.withPace(
            new BenchOptions.Pace(
                options.pace().connections(), pipeline, 1, 0, Duration.ZERO, length, 0)),
        SILENT);
  }

  /// Creates the table and loads it.
  void prepare() throws BenchFailure {
    BenchResult loaded = Bench.measure(options.withWorkload(Workload.LOAD), SILENT);
    if (loaded.failures() > 0) {
      throw new BenchFailure(
          "loading %s: %d failures, %s",
          options.target().table(), loaded.failures(), loaded.errors());
    }
  }

  private Sample run(BenchOptions.Pace pace) throws BenchFailure, IOException {
    long before = ChildProcess.totalCpuNanos(processes);
    BenchResult result = Bench.drive(options.withPace(pace), SILENT);
    long used = ChildProcess.totalCpuNanos(processes) - before;
    if (result.failures() > conflicts(result) || result.notFound() > 0) {
      throw new BenchFailure(
          "%s: %d failures %s, %d items not found",
          options.workload().label(), result.failures(), result.errors(), result.notFound());
    }
    return new Sample(used / 1e3 / Math.max(1, result.operations()), result);
  }

  /// Returns the number of transactions canceled by conflicts. They count neither as failures nor
  /// as operations.
  static long conflicts(BenchResult result) {
    return result.errors().getOrDefault("TransactionCanceledException", 0L);
  }

  private static BenchOptions.Pace pace(int connections, double rate, Duration length) {
    return new BenchOptions.Pace(connections, 1, 1, rate, Duration.ZERO, length, 0);
  }
}
