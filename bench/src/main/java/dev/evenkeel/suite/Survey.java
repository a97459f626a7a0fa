package dev.evenkeel.suite;

import dev.evenkeel.suite.Workpiece.Subject;
import dev.evenkeel.suite.Workpiece.Trial;
import dev.evenkeel.tools.bench.BenchFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The part `wide`: times each feature through each interface, with a small input and one ten times
/// as large, and lists the worst first.
///
/// Every row is a speed, so more is better: that of this build divided by that of Dynoxide, or of
/// the row's floor. With another commit, it also has the speed against that commit.
final class Survey {
  private static final int LARGE = 10;

  private final Plan plan;
  private final Set<String> rows;
  private final @Nullable Plan other;
  private final List<Row> results = new ArrayList<>();
  private final List<Figure> failures = new ArrayList<>();
  private int tables;

  /// The milliseconds of each round with one input.
  @SuppressWarnings("ArrayRecordComponent")
  private record Times(double[] own, double[] reference, double @Nullable [] other) {
    double speed() {
      return Median.ofRatios(reference, own);
    }

    String detail() {
      return Text.of(
              "%.4g ms against %.4g (%s)",
              Median.of(own), Median.of(reference), Median.spread(reference, own))
          + (other == null
              ? ""
              : Text.of(
                  ", %.2f × the other commit (%s)",
                  Median.ofRatios(other, own), Median.spread(other, own)));
    }
  }

  private record Row(Workpiece work, Times small, Times large) {
    double worst() {
      return Math.min(small.speed(), large.speed());
    }

    Figure figure() {
      return Figure.note(
          work.name() + ", against " + (work.floor() == null ? "Dynoxide" : work.floorName()),
          Text.of(
              "%.2f ×, then %.2f ×; grows %.1f ×",
              small.speed(), large.speed(), Median.of(large.own) / Median.of(small.own)),
          "small: " + small.detail() + "; large: " + large.detail());
    }
  }

  private Survey(Plan plan, Set<String> rows, @Nullable Plan other) {
    this.plan = plan;
    this.rows = rows;
    this.other = other;
  }

  /// @param rows parts of the names of the rows to run; empty for all
  /// @param commit empty for none
  static List<Figure> measure(Plan plan, Set<String> rows, String commit)
      throws IOException, BenchFailure {
    try (Checkout checkout = commit.isEmpty() ? null : Checkout.of(plan, commit)) {
      Survey survey = new Survey(plan, rows, checkout == null ? null : plan.in(checkout.root()));
      List<String> peerOnDisk = List.of("--db-path=" + plan.work().resolve("data/survey.db"));
      survey.run(SurveyedRequests.all(), List.of(), peerOnDisk, 3);
      survey.run(SurveyedTools.inMemory(), List.of("--in-memory"), List.of(), 3);
      survey.run(SurveyedTools.console(), List.of(), peerOnDisk, 1);
      survey.run(SurveyedCommands.all(plan), List.of(), peerOnDisk, 0);
      survey.run(SurveyedJobs.all(plan), List.of(), peerOnDisk, 0);
      return Stream.concat(
              survey.failures.stream(),
              survey.results.stream()
                  .sorted(Comparator.comparingDouble(Row::worst))
                  .map(Row::figure))
          .toList();
    }
  }

  /// Each list gets new servers, so that its rows do not pay for the tables of another.
  ///
  /// @param warmUps the untimed passes over the list, which short rows need for the JIT compilers
  private void run(List<Workpiece> all, List<String> flags, List<String> peerFlags, int warmUps)
      throws IOException, BenchFailure {
    List<Workpiece> chosen =
        all.stream()
            .filter(each -> rows.isEmpty() || rows.stream().anyMatch(each.name()::contains))
            .toList();
    if (chosen.isEmpty()) {
      return;
    }
    int port = Probe.freePort();
    try (Server own = Server.start(plan, "survey-" + tables, flags);
        Server before =
            other == null ? null : Server.start(other, "survey-other-" + tables, flags);
        Server peer = new Server(Peer.start(plan, port, peerFlags), port, Duration.ZERO)) {
      @Nullable Subject compared =
          other == null || before == null ? null : new Subject(other, before);
      Subject current = new Subject(plan, own);
      Subject reference = new Subject(plan, peer);
      for (int pass = 0; pass < warmUps; pass++) {
        for (Workpiece work : chosen) {
          for (Subject subject : compared == null ? List.of(current) : List.of(current, compared)) {
            work.work().prepare(subject, "survey" + tables++, 1).millis();
          }
        }
      }
      Map<Workpiece, Times> small = new HashMap<>();
      for (int scale : List.of(1, LARGE)) {
        for (Workpiece work : chosen) {
          try {
            Times times = time(work, scale, current, reference, compared);
            System.err.println(Text.of("bench: %s, × %d: %s", work.name(), scale, times.detail()));
            @Nullable Times first = small.put(work, times);
            if (first != null) {
              results.add(new Row(work, first, times));
            }
          } catch (IOException | BenchFailure e) {
            // The peer or the other commit may reject one row, which must not discard the others.
            failures.add(
                new Figure(
                    work.name() + ", × " + scale,
                    "failed",
                    "a result",
                    false,
                    String.valueOf(e.getMessage()).replaceAll("\\s+", " ")));
          }
        }
      }
    }
  }

  private Times time(
      Workpiece work, int scale, Subject own, Subject peer, @Nullable Subject compared)
      throws IOException, BenchFailure {
    String table = "survey" + tables++;
    List<Trial> trials =
        new ArrayList<>(
            List.of(
                work.work().prepare(own, table, scale),
                work.floor() == null
                    ? work.work().prepare(peer, table, scale)
                    : work.floor().prepare(own, table + "-floor", scale)));
    if (compared != null) {
      trials.add(work.work().prepare(compared, table, scale));
    }
    double[][] millis = new double[trials.size()][plan.rounds()];
    // The first round with the small input warms up, and the next one overwrites it.
    for (int round = scale == 1 ? -1 : 0; round < plan.rounds(); round++) {
      for (int turn = 0; turn < trials.size(); turn++) {
        int side = Math.floorMod(turn + round, trials.size());
        millis[side][Math.max(0, round)] = trials.get(side).millis();
      }
    }
    return new Times(millis[0], millis[1], compared == null ? null : millis[2]);
  }
}
