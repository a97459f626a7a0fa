package dev.evenkeel.node;

import dev.evenkeel.message.HealthVerdict;
import dev.evenkeel.message.HealthVerdict.Problem;
import dev.evenkeel.node.RegionHealth.Report;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Writes into the log what goes wrong in the region and what is well again: a line for each
/// change, and none for what has passed by the next look.
final class RegionWatch {
  static final Duration LOOK = Duration.ofSeconds(1);

  private final Supplier<Report> reports;
  private final Consumer<String> worse;
  private final Consumer<String> better;

  /// By subject. The look's, as is the next.
  private Map<String, Problem> seen = Map.of();

  private final Map<String, Problem> said = new LinkedHashMap<>();

  /// Incomplete until the first check has ended.
  private volatile CompletableFuture<Report> latest = new CompletableFuture<>();

  /// @param worse told what is wrong now
  /// @param better told what is wrong no more
  RegionWatch(Supplier<Report> reports, Consumer<String> worse, Consumer<String> better) {
    this.reports = reports;
    this.worse = worse;
    this.better = better;
  }

  /// The result of the last check, so frequent callers cost nothing. Blocks until the first check
  /// has ended.
  Report latest() {
    return latest.join();
  }

  /// Whether the last check found the region healthy. Never blocks.
  boolean isHealthy() {
    CompletableFuture<Report> report = latest;
    return report.isDone() && report.join().state() == HealthVerdict.State.HEALTHY;
  }

  void look() {
    Map<String, Problem> now = new LinkedHashMap<>();
    Report report = reports.get();
    if (!latest.complete(report)) {
      latest = CompletableFuture.completedFuture(report);
    }
    report.problems().forEach(problem -> now.put(problem.subject(), problem));
    now.forEach((subject, problem) -> {
      if (isOf(problem, seen) && !isOf(problem, said)) {
        said.put(subject, problem);
        worse.accept(problem.sentence());
      }
    });
    said.values()
        .removeIf(problem -> {
          boolean isOver = !now.containsKey(problem.subject());
          if (isOver) {
            better.accept(problem.over());
          }
          return isOver;
        });
    seen = now;
  }

  private static boolean isOf(Problem problem, Map<String, Problem> known) {
    Problem other = known.get(problem.subject());
    return other != null && other.kind().equals(problem.kind());
  }
}
