package dev.evenkeel.service.globaltable.send;

import dev.evenkeel.cluster.message.VersionPage;
import java.time.Duration;

/// The settings of the senders in one process.
///
/// @param linger how long a link collects writes after it has sent a batch that was not full
/// @param saveInterval how often a busy link or pass stores its position
/// @param pageEntries the most items in one page of a pass
/// @param verifiedPerSecond the most bytes per second that verification reads for each peer
/// @param parentTimeout how long a link tries to read a split parent before it owes a pass instead
public record SendOptions(
    Duration linger,
    Duration saveInterval,
    int pageEntries,
    long verifiedPerSecond,
    Duration parentTimeout) {
  /// Verification gets this fraction of scrub's rate, because it runs much more often.
  private static final int SCRUB_RATE_DIVISOR = 4;

  public static SendOptions ofScrubRate(long bytesPerSecond) {
    return new SendOptions(
        Duration.ofMillis(20),
        Duration.ofSeconds(1),
        VersionPage.ENTRIES_MAX / 2,
        Math.ceilDiv(bytesPerSecond, SCRUB_RATE_DIVISOR),
        Duration.ofMinutes(1));
  }
}
