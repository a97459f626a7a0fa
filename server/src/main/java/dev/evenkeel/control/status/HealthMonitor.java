package dev.evenkeel.control.status;

import dev.evenkeel.cluster.message.HealthVerdict;
import dev.evenkeel.cluster.message.HealthVerdict.Problem;
import dev.evenkeel.control.status.RegionHealth.Report;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Logs health problems and their recoveries, one line per change. A problem that disappears before
/// the next check is not logged.
public final class HealthMonitor {
  public static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /// The number of consecutive checks that must confirm the end of a problem, so that an
  /// intermittent problem is logged once.
  static final int CONFIRMATIONS = 10;

  private final Supplier<Report> reports;
  private final Consumer<String> onProblem;
  private final Consumer<String> onRecovery;

  /// The problems found by the previous check, by subject. This field and the next two are accessed
  /// only by the monitoring task.
  private Map<String, Problem> seen = Map.of();

  private final Map<String, Problem> logged = new LinkedHashMap<>();
  private final Map<String, Integer> confirmations = new LinkedHashMap<>();

  /// Not completed until the first check has finished.
  private volatile CompletableFuture<Report> latest = new CompletableFuture<>();

  /// Creates the monitor.
  ///
  /// @param onProblem receives the message of each new problem
  /// @param onRecovery receives the recovery message of each resolved problem
  public HealthMonitor(
      Supplier<Report> reports, Consumer<String> onProblem, Consumer<String> onRecovery) {
    this.reports = reports;
    this.onProblem = onProblem;
    this.onRecovery = onRecovery;
  }

  /// Returns the cached result of the last check. Blocks until the first check has finished.
  public Report latest() {
    return latest.join();
  }

  /// Whether the last check found the region healthy. Never blocks.
  public boolean isHealthy() {
    CompletableFuture<Report> report = latest;
    return report.isDone() && report.join().state() == HealthVerdict.State.HEALTHY;
  }

  public void runOnce() {
    Map<String, Problem> now = new LinkedHashMap<>();
    Report report = reports.get();
    if (!latest.complete(report)) {
      latest = CompletableFuture.completedFuture(report);
    }
    report.problems().forEach(problem -> now.put(problem.subject(), problem));
    now.forEach((subject, problem) -> {
      if (isIn(problem, seen) && !isIn(problem, logged)) {
        logged.put(subject, problem);
        onProblem.accept(problem.message());
      }
    });
    Set<String> endings = new LinkedHashSet<>();
    for (Problem problem : List.copyOf(logged.values())) {
      String subject = problem.subject();
      Optional<String> ending =
          now.containsKey(subject) ? Optional.empty() : report.endings().apply(problem);
      if (ending.isEmpty()) {
        confirmations.remove(subject);
      } else if (confirmations.merge(subject, 1, Integer::sum) == CONFIRMATIONS) {
        confirmations.remove(subject);
        logged.remove(subject);
        endings.add(ending.get());
      }
    }
    endings.forEach(onRecovery);
    seen = now;
  }

  private static boolean isIn(Problem problem, Map<String, Problem> known) {
    Problem other = known.get(problem.subject());
    return other != null && other.kind().equals(problem.kind());
  }
}
