package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.BenchFailure;
import dev.evenkeel.tools.bench.Workload;
import java.io.IOException;
import java.util.List;

/// Compares the memory and throughput of a default server with one that has the lowest limit. Both
/// have three zones, and serve equal numbers of reads and writes.
final class Memory {
  private static final long ITEMS = 100_000;
  private static final double MEGABYTES_MAX = 400;

  private Memory() {}

  static List<Figure> measure(Plan plan) throws IOException, BenchFailure {
    try (Server unlimited = Server.start(plan, "unlimited", 3);
        Server limited = Server.start(plan, "limited", List.of("--memory=400MB"))) {
      Rounds rounds = Rounds.of(plan, prepare(unlimited), prepare(limited));
      return List.of(
          resident("by default", unlimited),
          resident("with --memory 400MB", limited),
          new Figure(
              "throughput with --memory 400MB, against the default",
              Text.of("%.2f ×", rounds.throughputRatio()),
              "≥ 0.9 ×",
              rounds.throughputRatio() >= 0.9,
              rounds.throughputSpread() + "; " + rounds.throughputDetail("default", "limited")));
    }
  }

  private static Load prepare(Server server) throws BenchFailure {
    Load load =
        Load.of(server.process(), server.port(), Workload.A, "items", ITEMS).withUniformKeys();
    load.prepare();
    return load;
  }

  private static Figure resident(String name, Server server) throws IOException {
    double megabytes = server.process().residentBytes() / 1e6;
    return new Figure(
        "resident memory " + name,
        Text.of("%.0f MB", megabytes),
        "≤ 400 MB",
        megabytes <= MEGABYTES_MAX,
        Text.of("%,d items of 1 KB", ITEMS));
  }
}
