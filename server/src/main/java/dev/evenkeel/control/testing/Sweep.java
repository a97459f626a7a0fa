package dev.evenkeel.control.testing;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.FaultKind;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Runs a test once to learn its requests, and then once for each [Trial]. Every run starts from
/// the state in which the sweep began. Thread-safe.
final class Sweep {
  /// @param runsMax the limit for the runs with a fault
  /// @param only the single trial to run, or null
  record Options(int runsMax, @Nullable Trial only, List<FaultKind> skipped) {}

  private final ReentrantLock lock = new ReentrantLock();
  private final long id;
  private final TestSession.Snapshot start;
  private final Options options;
  private final Queue<Trial> remaining = new ArrayDeque<>();
  private final SweepReport report = new SweepReport();
  private volatile @Nullable SweepRun run;
  private volatile boolean isDone;

  Sweep(long id, TestSession.Snapshot start, Options options) {
    this.id = id;
    this.start = start;
    this.options = options;
    if (options.only != null) {
      remaining.add(options.only);
    }
  }

  long id() {
    return id;
  }

  TestSession.Snapshot start() {
    return start;
  }

  boolean isDone() {
    return isDone;
  }

  /// Call once the sweep is done.
  SweepReport report() {
    return report;
  }

  /// Blocks.
  SweepRun beginRun(TableCopies copies) {
    lock.lock();
    try {
      SweepRun begun = new SweepRun(remaining.poll(), copies);
      run = begun;
      return begun;
    } finally {
      lock.unlock();
    }
  }

  void endAction() {
    current().end();
  }

  /// @param error why the test failed, or null if it passed
  /// @param isVisible selects the requests that the report may show
  void endRun(@Nullable String error, RequestLog log, Predicate<RecordedCall> isVisible) {
    lock.lock();
    try {
      SweepRun ended = current();
      ended.end();
      run = null;
      @Nullable Trial trial = ended.trial();
      if (trial == null) {
        if (error == null) {
          plan(ended);
        } else {
          report.onFailureWithoutFault(error, log.lines(log.beforeReset(), isVisible));
        }
      } else if (error != null) {
        report.onFailure(trial, ended.hasStruck(), error, () -> lines(ended, log, isVisible));
      } else if (ended.hasStruck()) {
        report.onPass();
      } else {
        report.onMiss(trial);
      }
      isDone = remaining.isEmpty();
    } finally {
      lock.unlock();
    }
  }

  /// A long run shows only its last requests, so the struck one may have to be added.
  private static List<String> lines(
      SweepRun run, RequestLog log, Predicate<RecordedCall> isVisible) {
    List<String> last = log.lines(log.beforeReset(), isVisible);
    Stream<String> struck =
        run.calls().stream().filter(isVisible).map(call -> call.describe(0).text());
    return Stream.concat(struck.filter(line -> !last.contains(line)), last.stream()).toList();
  }

  private void plan(SweepRun learnt) {
    List<Trial> trials =
        SweepPlan.of(learnt.calls()).stream()
            .filter(trial -> !options.skipped.contains(trial.kind()))
            .toList();
    int runs = Math.min(trials.size(), options.runsMax);
    remaining.addAll(trials.subList(0, runs));
    report.onLimit(trials.subList(runs, trials.size()), learnt.uncollected());
  }

  private SweepRun current() {
    @Nullable SweepRun current = run;
    if (current == null) {
      throw ApiException.validation("The sweep has no run in progress");
    }
    return current;
  }
}
