package dev.evenkeel.cli;

import java.time.Duration;
import java.util.regex.Pattern;

/// Size limits for the archive, and the policy for when archiving falls behind.
///
/// @param bytesMax the maximum size of an archive directory; 0 if not configured
/// @param backlogBytesMax the maximum amount of unarchived log that a node retains
/// @param refusesWrites whether to reject client writes beyond that limit instead of leaving a gap
///     in the archive
/// @param compared the interval between comparisons of the archive with the stored data; zero
///     disables them
public record ArchiveLimits(
    long bytesMax, long backlogBytesMax, boolean refusesWrites, Duration compared) {
  public static final ArchiveLimits DEFAULT =
      new ArchiveLimits(0, 10L << 30, false, Duration.ofDays(7));

  private static final String REFUSE_WRITES = "refuse-writes";
  private static final Pattern FULL = Pattern.compile("leave-gap|" + REFUSE_WRITES);
  private static final long BACKLOG_LEAST = 1L << 30;
  private static final int DAYS_MAX = 365;

  /// Parses the limits. A setting that is not configured has an empty value.
  static ArchiveLimits read(
      ArchivePlace place, Setting most, Setting backlog, Setting full, Setting days)
      throws Refusal {
    if (!most.value().isEmpty() && !(place instanceof ArchivePlace.Folder)) {
      throw Refusal.misuse(most.place() + " applies only to an archive in a directory");
    }
    long backlogBytes = backlog.value().isEmpty() ? DEFAULT.backlogBytesMax : backlog.bytes();
    if (backlogBytes < BACKLOG_LEAST) {
      throw Refusal.misuse(backlog.place() + ": must be at least 1 GB");
    }
    return new ArchiveLimits(
        most.value().isEmpty() ? 0 : most.bytes(),
        backlogBytes,
        !full.value().isEmpty()
            && full.matching(FULL, "leave-gap or refuse-writes").equals(REFUSE_WRITES),
        days.value().isEmpty() ? DEFAULT.compared : Duration.ofDays(days.integer(DAYS_MAX)));
  }
}
