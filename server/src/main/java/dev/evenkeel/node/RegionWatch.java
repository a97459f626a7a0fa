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

/// Logs health problems and their recoveries, one line per change. A problem that disappears before
/// the next check is not logged.
final class RegionWatch {
  static final Duration LOOK = Duration.ofSeconds(1);

  private final Supplier<Report> reports;
  private final Consumer<String> worse;
  private final Consumer<String> better;

  /// The problems found by the previous check, by subject. This field and the next are accessed
  /// only by the monitoring task.
  private Map<String, Problem> seen = Map.of();

  private final Map<String, Problem> said = new LinkedHashMap<>();

  /// Not completed until the first check has finished.
  private volatile CompletableFuture<Report> latest = new CompletableFuture<>();

  /// Creates the monitor.
  ///
  /// @param worse receives the message of each new problem
  /// @param better receives the recovery message of each resolved problem
  RegionWatch(Supplier<Report> reports, Consumer<String> worse, Consumer<String> better) {
    this.reports = reports;
    this.worse = worse;
    this.better = better;
  }

  /// Returns the cached result of the last check. Blocks until the first check has finished.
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
