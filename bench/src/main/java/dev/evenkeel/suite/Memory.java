package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.BenchFailure;
import dev.evenkeel.tools.bench.Workload;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Compares the memory and throughput of a default server, and of one with the lowest limit, with
/// those of a server whose stores may use 1 GB. All have three zones, and serve equal numbers of
/// reads and writes.
final class Memory {
  private static final long ITEMS = 100_000;
  private static final double MEGABYTES_MAX = 400;

  /// The default of release 0.2.0.
  private static final String LARGE = "EVENKEEL_HEAP=1g";

  private Memory() {}

  static List<Figure> measure(Plan plan) throws IOException, BenchFailure {
    List<Figure> figures = new ArrayList<>();
    try (Server large = Server.startWithVariable(plan, "large", LARGE)) {
      Load reference = prepare(large);
      try (Server server = Server.start(plan, "default", 3)) {
        figures.addAll(compare(plan, "by default", server, reference));
      }
      try (Server server = Server.start(plan, "limited", List.of("--memory=400MB"))) {
        figures.addAll(compare(plan, "with --memory 400MB", server, reference));
      }
    }
    return figures;
  }

  private static List<Figure> compare(Plan plan, String name, Server server, Load reference)
      throws IOException, BenchFailure {
    Rounds rounds = Rounds.of(plan, reference, prepare(server));
    return List.of(
        resident(name, server),
        new Figure(
            "throughput " + name + ", against " + LARGE,
            Text.of("%.2f ×", rounds.throughputRatio()),
            "≥ 0.9 ×",
            rounds.throughputRatio() >= 0.9,
            rounds.throughputSpread() + "; " + rounds.throughputDetail(LARGE, name)));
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
