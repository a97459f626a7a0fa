package dev.evenkeel.cluster.catalogue;

import java.util.Locale;

/// A long-running change to the region.
///
/// @param number a unique ID that is never reused
/// @param done progress out of `total`: bytes for a partition move, replicas for a job on a node
/// @param sinceMillis wall-clock time at which the job was requested
/// @param reason why the job was started, or why it is not progressing
public record Job(
    long number,
    Kind kind,
    Subject subject,
    State state,
    long done,
    long total,
    long sinceMillis,
    String reason) {
  /// The type of job. Nodes stop when they read an unknown kind, so a new kind needs a
  /// [dev.evenkeel.data.model.Feature].
  public enum Kind {
    /// Moves a partition's replica from one node to another.
    MOVE,
    /// Moves all replicas off a node.
    DRAIN,
    /// Replaces the replicas of a lost node.
    REPAIR;

    /// Returns the name that is stored and displayed.
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// The status of a job.
  public enum State {
    /// The job cannot make progress at the moment.
    WAITING,
    RUNNING,
    DONE,
    FAILED;

    public boolean isOpen() {
      return this == WAITING || this == RUNNING;
    }

    /// Returns the name that is stored and displayed.
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// The target of a job.
  ///
  /// @param table the table name; empty for a job on a node
  /// @param partition the partition's group; 0 for a job on a node or a whole table
  /// @param from the source node's number, or 0 if there is none
  /// @param to the destination node's number, or 0 if there is none
  public record Subject(String table, long partition, int from, int to) {
    public static Subject node(int number) {
      return new Subject("", 0, number, 0);
    }

    public static Subject table(String name) {
      return new Subject(name, 0, 0, 0);
    }
  }

  JobStatus status() {
    JobStatus status =
        new JobStatus(number, kind.label(), subject, state, done, total, sinceMillis, reason);
    return kind == Kind.MOVE && total > 0
        ? status.with(new JobStatus.Amount("move " + number, (double) done / total, total, 0))
        : status;
  }

  public Job with(State next, long nowDone, String reason) {
    return new Job(number, kind, subject, next, nowDone, total, sinceMillis, reason);
  }

  /// Returns why the job was started, or an empty string once an obstacle has replaced that reason.
  public String purpose() {
    return state == State.WAITING ? "" : reason;
  }

  public Job ended(State finalState, String reason) {
    return with(finalState, finalState == State.DONE ? total : done, reason);
  }
}
