package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.BenchFailure;
import dev.evenkeel.tools.bench.Workload;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Compares the end-to-end cost of GetItem, PutItem and Query in this checkout with another commit.
/// Both servers run at the same time and are measured alternately. They are restarted several
/// times, because JIT compilation varies between starts by more than most code changes cost.
final class CommitComparison {
  private static final int PAIRS_EACH = 3;
  private static final int STARTS = 7;
  private static final double COST_MAX = 1.05;
  private static final String TABLE = "few";

  private CommitComparison() {}

  static List<Figure> measure(Plan plan, String commit) throws IOException, BenchFailure {
    Map<Workload, Rounds> all = new LinkedHashMap<>();
    for (Workload workload : List.of(Workload.GET, Workload.WRITE_ONLY, Workload.QUERY)) {
      all.put(workload, new Rounds(new ArrayList<>(), new ArrayList<>()));
    }
    List<Figure> figures = new ArrayList<>();
    try (Checkout checkout = Checkout.of(plan, commit)) {
      for (int start = 0; start < STARTS; start++) {
        try (Server other = Server.start(plan.in(checkout.root()), "there-" + start);
            Server current = Server.start(plan, "here-" + start)) {
          for (Server server : List.of(other, current)) {
            load(plan, server, Workload.GET).prepare();
            load(plan, server, Workload.QUERY).prepare();
          }
          for (Map.Entry<Workload, Rounds> each : all.entrySet()) {
            Rounds rounds =
                Rounds.of(
                    plan.withRounds(PAIRS_EACH),
                    load(plan, other, each.getKey()),
                    load(plan, current, each.getKey()));
            each.getValue().first().addAll(rounds.first());
            each.getValue().second().addAll(rounds.second());
          }
        }
      }
      all.forEach((workload, rounds) ->
          figures.add(
              rounds
                  .cpuFigure(
                      Text.of("CPU per %s, against %s", Text.operation(workload), commit),
                      COST_MAX,
                      commit,
                      "here")
                  .with(STARTS + " starts")));
      figures.addAll(Growth.measure(plan, "growth-here"));
      Growth.measure(plan.in(checkout.root()), "growth-there")
          .forEach(figure -> figures.add(figure.at(commit)));
    }
    return figures;
  }

  private static Load load(Plan plan, Server server, Workload workload) {
    return workload == Workload.QUERY
        ? QueryPage.load(plan, server)
        : Load.of(server.process(), server.port(), workload, TABLE, plan.fewItems());
  }
}
