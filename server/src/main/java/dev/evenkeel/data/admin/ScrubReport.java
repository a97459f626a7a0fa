package dev.evenkeel.data.admin;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The response to `DescribeScrub`.
///
/// @param verified the time of the oldest verification, or empty if some data has none
/// @param cycle the latest scheduled run
/// @param request the latest requested run

public record ScrubReport(String verified, Run cycle, Run request, List<Finding> findings) {
  /// Returns the reasons why the requested run has not verified some files.
  public List<String> unverifiedFiles() {
    return request.unverifiedFiles == null ? List.of() : request.unverifiedFiles;
  }

  /// Whether the requested run has skipped nothing.
  public boolean isConclusive() {
    return request.notCompared == 0
        && request.unverifiedFiles != null
        && request.unverifiedFiles.isEmpty();
  }

  /// A scrub run, with the number of checks for each outcome.
  ///
  /// @param table only for the requested run in `/status`
  /// @param unverifiedFiles only for the requested run in `DescribeScrub`
  public record Run(
      long number,
      boolean running,
      String started,
      long total,
      long equal,
      long singleCopy,
      long different,
      long notCompared,
      long withArchive,
      String reason,
      @Nullable String table,
      @Nullable List<String> unverifiedFiles) {
    public long compared() {
      return equal + singleCopy + different;
    }
  }

  /// Damage that a scrub has detected.
  ///
  /// @param table only in `/status`
  /// @param keys only in `DescribeScrub`, because they are user data
  /// @param inRequest whether the requested run covers the finding; only in `DescribeScrub`
  public record Finding(
      String kind,
      String state,
      long partition,
      int node,
      String found,
      String message,
      @Nullable String table,
      @Nullable List<String> keys,
      @Nullable Boolean inRequest) {
    public boolean isResolved() {
      return state.equals("resolved");
    }

    /// A finding counts unless the server has excluded it.
    public boolean isInRequest() {
      return inRequest == null || inRequest;
    }
  }
}
