package dev.evenkeel.control.testing;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// One run of a sweep's action. It either strikes one request, or collects them all. Thread-safe.
final class SweepRun {
  private static final int CALLS_MAX = 5_000;

  private final @Nullable Trial trial;
  private final @Nullable Fault fault;
  private final List<RecordedCall> calls = new ArrayList<>();

  /// The requests to the trial's target, or all requests if there is no trial.
  private long seen;

  private boolean hasEnded;

  /// @param trial null for the run without faults
  SweepRun(@Nullable Trial trial, TableCopies copies) {
    this.trial = trial;
    this.fault = trial == null ? null : new Fault(0, trial.fault(), 0, copies.of(trial.fault()));
  }

  /// Returns the fault for a request that has arrived, if there is one.
  synchronized Optional<Fault> onRequest(RecordedCall call) {
    if (hasEnded || (trial != null && !trial.target().equals(Trial.Target.of(call)))) {
      return Optional.empty();
    }
    seen++;
    if (trial == null ? seen <= CALLS_MAX : seen == trial.position()) {
      calls.add(call);
      return Optional.ofNullable(fault);
    }
    return Optional.empty();
  }

  /// Later requests belong to the test's assertions, and get no fault.
  synchronized void end() {
    hasEnded = true;
  }

  @Nullable Trial trial() {
    return trial;
  }

  boolean hasStruck() {
    return fault != null && fault.struck() > 0;
  }

  /// Returns the collected requests, or only the trial's.
  synchronized List<RecordedCall> calls() {
    return List.copyOf(calls);
  }

  synchronized long uncollected() {
    return seen - calls.size();
  }
}
