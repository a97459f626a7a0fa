package dev.evenkeel.data.model;

import java.time.Duration;
import java.time.temporal.ChronoUnit;

/// How long a cluster keeps what it no longer needs, and how much of it. Only tests use other
/// values than [#DEFAULT], so that every cleanup runs many times.
///
/// @param streams how long a stream record remains readable; at most [TableStreams#RETENTION]
/// @param recovery the longest window of point-in-time recovery, and the lifetime of a final backup
/// @param transfers how long after its start a finished export or import is listed
/// @param tokens how long after the end of an export or import its client token refers to it
/// @param periodMax the limit on all other periods, whose usual lengths their components define
public record RetentionLimits(
    Duration streams,
    Duration recovery,
    Duration transfers,
    Duration tokens,
    Duration periodMax,
    Counts counts) {
  public static final RetentionLimits DEFAULT =
      new RetentionLimits(
          TableStreams.RETENTION,
          Duration.ofDays(TableSettings.Recovery.DAYS),
          Duration.ofDays(90),
          Duration.ofHours(8),
          ChronoUnit.MILLENNIA.getDuration(),
          new Counts(30, 1_000, 256, 1_000, 200, 256, 10_000));

  /// The values of the setting `short-retention`.
  public static final RetentionLimits SHORT =
      of(Duration.ofMinutes(6), new Counts(3, 12, 32, 50, 5, 8, 16));

  private static final int CLEANUPS_PER_PERIOD = 6;

  /// The maximum lengths of lists. None may exceed its default, because formats depend on that.
  ///
  /// @param endedJobs finished jobs, which are kept for display
  /// @param runs starts of processes. A peer that has missed more is treated like a witness of
  ///   another history.
  /// @param catalogueChanges changes that MemDS keeps. A node that needs older ones queries the
  ///   system partition.
  /// @param slowRequests diagnosed requests of each kind on a node
  /// @param resolvedAlarms alarms that no longer fire
  /// @param logObjects log objects that trigger a snapshot of a small partition regardless of their
  ///   size, because a restore must fetch each one
  /// @param deletions deleted tables whose wait for the archive a node remembers
  public record Counts(
      int endedJobs,
      int runs,
      int catalogueChanges,
      int slowRequests,
      int resolvedAlarms,
      int logObjects,
      int deletions) {}

  /// Returns limits under which no period is longer than the given one.
  public static RetentionLimits of(Duration period, Counts counts) {
    return new RetentionLimits(period, period, period, period.dividedBy(2), period, counts);
  }

  /// Returns how long to keep something that is usually kept for the given time.
  public Duration period(Duration usual) {
    return min(usual, periodMax);
  }

  /// Returns the interval of a cleanup that usually has the given one.
  public Duration interval(Duration usual) {
    return min(usual, periodMax.dividedBy(CLEANUPS_PER_PERIOD));
  }

  /// Returns the length of a table's window of point-in-time recovery.
  public Duration window(TableSettings.Recovery settings) {
    return min(Duration.ofDays(settings.days()), recovery);
  }

  private static Duration min(Duration one, Duration other) {
    return one.compareTo(other) <= 0 ? one : other;
  }
}
