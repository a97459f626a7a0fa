package dev.evenkeel.config;

import java.time.Duration;
import java.util.regex.Pattern;

/// Size limits for the archive, and the policy for when archiving falls behind.
///
/// @param bytesMax the maximum size of an archive directory; 0 if not configured
/// @param backlogBytesMax the maximum amount of unarchived log that a node retains
/// @param rejectsWrites whether to reject client writes beyond that limit instead of leaving a gap
///   in the archive
/// @param verifyInterval the interval between comparisons of the archive with the stored data; zero
///   disables them
public record ArchiveLimits(
    long bytesMax, long backlogBytesMax, boolean rejectsWrites, Duration verifyInterval) {
  public static final ArchiveLimits DEFAULT =
      new ArchiveLimits(0, 10L << 30, false, Duration.ofDays(7));

  private static final String REFUSE_WRITES = "refuse-writes";
  private static final Pattern FULL = Pattern.compile("leave-gap|" + REFUSE_WRITES);
  private static final long BACKLOG_MIN = 1L << 30;
  private static final int DAYS_MAX = 365;

  /// Parses the limits. A setting that is not configured has an empty value.
  static ArchiveLimits read(
      ArchiveLocation location,
      SettingValue maxSize,
      SettingValue backlog,
      SettingValue full,
      SettingValue days)
      throws CommandException {
    if (!maxSize.value().isEmpty() && !(location instanceof ArchiveLocation.Directory)) {
      throw CommandException.usage(maxSize.source() + " applies only to an archive in a directory");
    }
    long backlogBytes = backlog.value().isEmpty() ? DEFAULT.backlogBytesMax : backlog.bytes();
    if (backlogBytes < BACKLOG_MIN) {
      throw CommandException.usage(backlog.source() + ": must be at least 1 GB");
    }
    return new ArchiveLimits(
        maxSize.value().isEmpty() ? 0 : maxSize.bytes(),
        backlogBytes,
        !full.value().isEmpty()
            && full.matching(FULL, "leave-gap or refuse-writes").equals(REFUSE_WRITES),
        days.value().isEmpty() ? DEFAULT.verifyInterval : Duration.ofDays(days.integer(DAYS_MAX)));
  }
}
