package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.BenchFailure;
import dev.evenkeel.tools.bench.Workload;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Measures the maximum throughput through one process.
final class Saturation {
  private static final double RATIO_MIN = 0.95;

  private Saturation() {}

  /// Alternates between the two sides. If they are the same, the ratio shows the noise.
  static List<Figure> measure(Testbed bed, Testbed other, String otherName)
      throws IOException, BenchFailure {
    List<Figure> figures = new ArrayList<>();
    for (Workload workload : List.of(Workload.GET, Workload.WRITE_ONLY)) {
      Rounds rounds = Rounds.inShortPairs(bed.plan(), load(other, workload), load(bed, workload));
      figures.add(
          new Figure(
              Text.of(
                  "Throughput of %s at saturation, against %s",
                  Text.operation(workload), otherName),
              Text.of("%.2f ×", rounds.throughputRatio()),
              "≥ 0.95 ×",
              rounds.throughputRatio() >= RATIO_MIN,
              Text.of(
                  "processes: %d; %s; %s",
                  bed.nodes().all().size(),
                  rounds.throughputDetail(otherName, "here"),
                  rounds.throughputSpread())));
    }
    return figures;
  }

  private static Load load(Testbed bed, Workload workload) {
    return Load.of(
        bed.server().process(), bed.server().port(), workload, Testbed.QUIET, Testbed.ITEMS);
  }
}
