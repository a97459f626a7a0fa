package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.BenchFailure;
import dev.evenkeel.tools.bench.Workload;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/// Measures how much archiving the log to the same disk slows down PutItem, by alternating between
/// two servers.
final class Archiving {
  private static final double THROUGHPUT_RATIO_MIN = 0.9;
  private static final double LAG_SECONDS_MAX = 60;
  private static final String LAG = "evenkeel_archive_lag_seconds";

  /// Longer than the interval between archive batches, so that every round includes some archiving.
  private static final Duration ROUND = Duration.ofSeconds(10);

  /// Time for the archive to catch up, so that it does not slow down the other server's round.
  private static final Duration PAUSE = Duration.ofSeconds(7);

  /// Enough rounds to reveal a growing backlog.
  private static final int ROUNDS_WITHOUT_PAUSE = 9;

  private Archiving() {}

  static List<Figure> measure(Plan plan) throws IOException, BenchFailure {
    String archive =
        "--archive=file:" + plan.work().resolve("data").resolve("archive").toAbsolutePath();
    try (Server plain = Server.start(plan, "unarchived", List.of());
        Server archived = Server.start(plan, "archived", List.of(archive))) {
      Load without = prepared(plan, plain);
      Load with = prepared(plan, archived);
      double lag = 0;
      for (int turn = 0; turn < ROUNDS_WITHOUT_PAUSE; turn++) {
        with.run(ROUND);
        lag = Math.max(lag, archived.metrics(List.of(LAG))[0]);
      }
      Rounds rounds = new Rounds(new ArrayList<>(), new ArrayList<>());
      for (int round = 0; round < plan.longPairs(); round++) {
        rounds.first().add(runRound(without).cost());
        rounds.second().add(runRound(with).cost());
      }
      return List.of(
          cost(rounds),
          new Figure(
              "archive lag at full load",
              Text.of("%.0f s", lag),
              "≤ 60 s",
              lag <= LAG_SECONDS_MAX,
              Text.of("maximum of %d samples", ROUNDS_WITHOUT_PAUSE)));
    }
  }

  /// Runs one round. Measures only after the archive has built up its steady-state backlog.
  private static Load.Sample runRound(Load load) throws IOException, BenchFailure {
    LockSupport.parkNanos(PAUSE.toNanos());
    load.run(ROUND.dividedBy(2));
    return load.run(ROUND);
  }

  private static Load prepared(Plan plan, Server server) throws IOException, BenchFailure {
    Load.of(server.process(), server.port(), Workload.LOAD, "few", plan.fewItems()).prepare();
    Load load =
        Load.of(server.process(), server.port(), Workload.WRITE_ONLY, "few", plan.fewItems());
    load.run(plan.warmup());
    return load;
  }

  private static Figure cost(Rounds rounds) {
    double ratio = rounds.throughputRatio();
    return new Figure(
        "throughput of PutItem with an archive, against without",
        Text.of("%.2f ×", ratio),
        "≥ 0.9 ×",
        ratio >= THROUGHPUT_RATIO_MIN,
        Text.of(
            "%s; %s; %s",
            rounds.throughputSpread(),
            rounds.throughputDetail("without", "with"),
            rounds.cpuDetail("without", "with")));
  }
}
