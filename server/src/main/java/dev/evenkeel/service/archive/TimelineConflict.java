package dev.evenkeel.service.archive;

import dev.evenkeel.cluster.catalogue.Epoch;
import dev.evenkeel.cluster.message.ArchiveReport;
import java.io.IOException;
import java.time.Duration;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Decides which of two histories in one timeline is the copy. Methods block. Not thread-safe.
///
/// A copy that starts while its archive is unreachable, or that was taken from running nodes, is
/// found only by its archiver. But the original's archiver finds the same conflict, and must not
/// stop. The original is the cluster that has been archiving all along. It leaves the timeline to
/// the intruder, and continues in a new one.
final class TimelineConflict implements WriterClaim.Conflict {
  /// Besides two passes, a new process needs this long to elect leaders and compare their logs.
  private static final Duration STARTUP = Duration.ofSeconds(5);

  private final ArchiveContext context;
  private final ArchiveFaults faults;
  private final RandomGenerator random;

  /// When this process first held a claim, and when it first met the present conflict, on the
  /// monotonic clock.
  private @Nullable Long claimedAt;

  private @Nullable Long foundAt;

  TimelineConflict(ArchiveContext context, ArchiveFaults faults, RandomGenerator random) {
    this.context = context;
    this.faults = faults;
    this.random = random;
  }

  void onClaimed() {
    claimedAt = claimedAt == null ? (Long) now() : claimedAt;
    foundAt = null;
  }

  @Override
  public void resolve(String timeline) throws IOException {
    if (!context.records().timeline().id().equals(timeline)) {
      return;
    }
    long found = foundAt == null ? now() : foundAt;
    foundAt = found;
    Duration patience = context.options().timing().archiveInterval().multipliedBy(2).plus(STARTUP);
    boolean hasWaited = now() - found >= patience.toNanos();
    if ((claimedAt != null && found - claimedAt >= patience.toNanos())
        || (hasWaited && hasArchivingPeer(patience))) {
      startTimeline(timeline);
      return;
    }
    if (hasWaited) {
      context.records().history().reportCopy(Epoch.Evidence.ARCHIVE);
    }
    throw new IOException("timeline " + timeline + " has history that this cluster did not write");
  }

  private boolean hasArchivingPeer(Duration patience) {
    return context.localNodes().peers().archiveReports().values().stream()
        .anyMatch(report ->
            !report.equals(ArchiveReport.STARTING)
                && report.problem().isEmpty()
                && report.lagSeconds() < patience.toSeconds());
  }

  private void startTimeline(String previous) {
    context
        .records()
        .startTimeline(previous, random)
        .ifPresent(next ->
            faults.alarm(
                ArchiveFaults.Kind.TIMELINE,
                "timeline "
                    + previous
                    + " of the archive has history that this cluster did not write, because a data directory was copied; timeline "
                    + next.id()
                    + " starts with new snapshots, and earlier times can be restored only with --region-id "
                    + previous));
  }

  private long now() {
    return context.time().monotonicNanos();
  }
}
