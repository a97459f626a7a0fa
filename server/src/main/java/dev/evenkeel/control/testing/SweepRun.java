package dev.evenkeel.control.testing;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// One run of a sweep's action. It either strikes one request, or collects them all. Thread-safe.
final class SweepRun {
  private static final int CALLS_MAX = 5_000;

  private final ReentrantLock lock = new ReentrantLock();
  private final @Nullable Trial trial;
  private final @Nullable Fault fault;
  private final List<RecordedCall> calls = new ArrayList<>();

  /// The requests to the trial's target, or all requests if there is no trial.
  private long seen;

  private volatile boolean hasEnded;

  /// @param trial null for the run without faults
  SweepRun(@Nullable Trial trial, TableCopies copies) {
    this.trial = trial;
    this.fault = trial == null ? null : new Fault(0, trial.fault(), 0, copies.of(trial.fault()));
  }

  /// Returns the fault for a request that has arrived, if there is one.
  Optional<Fault> onRequest(RecordedCall call) {
    lock.lock();
    try {
      if (hasEnded || (trial != null && !trial.target().equals(Trial.Target.of(call)))) {
        return Optional.empty();
      }
      seen++;
      if (trial == null ? seen <= CALLS_MAX : seen == trial.position()) {
        calls.add(call);
        return Optional.ofNullable(fault);
      }
      return Optional.empty();
    } finally {
      lock.unlock();
    }
  }

  /// Later requests belong to the test's assertions, and get no fault.
  void end() {
    hasEnded = true;
  }

  @Nullable Trial trial() {
    return trial;
  }

  boolean hasStruck() {
    return fault != null && fault.struck() > 0;
  }

  /// Returns the collected requests, or only the trial's.
  List<RecordedCall> calls() {
    lock.lock();
    try {
      return List.copyOf(calls);
    } finally {
      lock.unlock();
    }
  }

  long uncollected() {
    lock.lock();
    try {
      return seen - calls.size();
    } finally {
      lock.unlock();
    }
  }
}
