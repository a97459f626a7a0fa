package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.BenchFailure;
import dev.evenkeel.tools.bench.Workload;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Compares the cost of an operation on a table that fits into the default cache with its cost on a
/// table of ten times the size, alternating between two servers.
final class Growth {
  private static final long FEW_ITEMS = 100_000;
  private static final long MANY_ITEMS = 10 * FEW_ITEMS;
  private static final double READ_COST_MAX = 1.5;
  private static final double WRITE_COST_MAX = 1.15;

  private Growth() {}

  /// @param name the prefix of the directories and logs
  static List<Figure> measure(Plan plan, String name) throws IOException, BenchFailure {
    List<Figure> figures = new ArrayList<>();
    try (Server few = Server.start(plan, name + "-few");
        Server many = Server.start(plan, name + "-many")) {
      Load small = Load.of(few.process(), few.port(), Workload.LOAD, "items", FEW_ITEMS);
      Load large = Load.of(many.process(), many.port(), Workload.LOAD, "items", MANY_ITEMS);
      small.prepare();
      large.prepare();
      for (Workload workload : List.of(Workload.GET, Workload.WRITE_ONLY)) {
        figures.add(
            Rounds.inShortPairs(plan, small.withWorkload(workload), large.withWorkload(workload))
                .cpuFigure(
                    Text.of(
                        "CPU per %s, %,d against %,d items",
                        Text.operation(workload), MANY_ITEMS, FEW_ITEMS),
                    workload == Workload.GET ? READ_COST_MAX : WRITE_COST_MAX,
                    "few",
                    "many"));
      }
    }
    return figures;
  }
}
