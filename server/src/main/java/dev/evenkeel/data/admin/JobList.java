package dev.evenkeel.data.admin;

import dev.evenkeel.data.text.JsonRecords;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The response to `ListJobs`.
///
/// @param paceUntil when the pace returns to normal, or empty if it is normal

public record JobList(String pace, String paceUntil, @JsonRecords.Named("Jobs") List<Job> jobs) {
  /// The response to `SetJobPace`.
  public record Pace(String pace, String paceUntil) {}

  /// A running or recently finished job. `/status` omits the optional members other than
  /// `cancelled`, and `ListJobs` those that are unknown.
  ///
  /// @param partition empty if the job is not about one partition
  /// @param cancelled present and true if the job has failed only because an operator undid it
  /// @param nextAttempt when a failed or automatically paused job runs again
  public record Job(
      long job,
      String kind,
      String table,
      String partition,
      int from,
      int to,
      String state,
      long done,
      long total,
      String since,
      String reason,
      @Nullable Boolean cancelled,
      @Nullable Boolean paused,
      @Nullable String nextAttempt,
      @Nullable Long doneBytes,
      @Nullable Long totalBytes,
      @Nullable Long bytesPerSecond,
      @Nullable Long secondsLeft) {
    public boolean hasPartition() {
      // A node of 0.6.0 reports 0 in its status.
      return !partition.isEmpty() && !partition.equals("0");
    }

    public boolean isActive() {
      return state.equals("running") || isWaiting();
    }

    public boolean isWaiting() {
      return state.equals("waiting");
    }

    public boolean isPaused() {
      return paused != null && paused;
    }

    /// Returns the state to show to an operator.
    public String shownState() {
      if (cancelled != null && cancelled) {
        return "cancelled";
      }
      return isPaused() ? "paused" : state;
    }
  }
}
