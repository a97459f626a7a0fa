package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.cluster.catalogue.Job.State;
import dev.evenkeel.cluster.catalogue.Job.Subject;
import org.jspecify.annotations.Nullable;

/// A long-running operation, as displayed to operators. It is never stored, so a [JobSource] may
/// introduce any `kind`.
///
/// @param done progress towards `total`, in a unit that depends on the kind
/// @param sinceMillis wall-clock time at which the operation was requested
/// @param reason what the operation does, or why it is not progressing
/// @param retryMillis wall-clock time of the next attempt if the catalogue records it, or 0
public record JobStatus(
    long number,
    String kind,
    Subject subject,
    State state,
    long done,
    long total,
    long sinceMillis,
    String reason,
    @Nullable Amount amount,
    long retryMillis) {
  /// How to measure an operation in bytes.
  ///
  /// @param meter the name under which the nodes count the parts in progress
  /// @param storedShare the share of the parts that are recorded as complete
  /// @param totalBytes 0 if it is unknown
  /// @param table the ID of a table whose size is used if the total is unknown, or 0
  public record Amount(String meter, double storedShare, long totalBytes, long table) {
    /// Returns the meter of the items that the replicas of a new table have loaded.
    public static String loadMeter(long table) {
      return "load " + table;
    }
  }

  public JobStatus(
      long number,
      String kind,
      Subject subject,
      State state,
      long done,
      long total,
      long sinceMillis,
      String reason) {
    this(number, kind, subject, state, done, total, sinceMillis, reason, null, 0);
  }

  /// Whether an operator has undone the operation, which is the only way for a drain to fail. This
  /// is not a state of its own, because release 0.6.0 stops at an unknown stored state, and its CLI
  /// would report the drain as complete.
  public boolean isCancelled() {
    return state == State.FAILED && kind.equals(Job.Kind.DRAIN.label());
  }

  public JobStatus with(Amount next) {
    return new JobStatus(
        number, kind, subject, state, done, total, sinceMillis, reason, next, retryMillis);
  }

  /// Describes a running operation with no measurable progress.
  public static JobStatus running(
      long number, String kind, Subject subject, long sinceMillis, String reason) {
    return new JobStatus(number, kind, subject, State.RUNNING, 0, 0, sinceMillis, reason);
  }

  public JobStatus withProgress(long done, long total) {
    return new JobStatus(
        number, kind, subject, state, done, total, sinceMillis, reason, amount, retryMillis);
  }

  /// Marks the operation as waiting, unless `problem` is empty.
  public JobStatus withProblem(String problem) {
    return withProblem(problem, 0);
  }

  public JobStatus withProblem(String problem, long nextAttemptMillis) {
    return problem.isEmpty()
        ? this
        : new JobStatus(
            number,
            kind,
            subject,
            State.WAITING,
            done,
            total,
            sinceMillis,
            problem,
            amount,
            nextAttemptMillis);
  }
}
