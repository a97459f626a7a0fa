package dev.evenkeel.service.archive;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Replaces lost watermarks with the assumption that every log is complete up to the newest commit
/// of any log.
final class EstimatedWatermarks {
  private final Map<Long, Long> lastSlots = new HashMap<>();
  private long newestCommit;

  private EstimatedWatermarks() {}

  /// Lists all logs and snapshots. Blocks.
  static ArchiveWatermarks of(RegionArchive archive) throws IOException {
    EstimatedWatermarks estimate = new EstimatedWatermarks();
    for (long group : Listing.numberedDirectories(archive.objects(), archive.layout().logs())) {
      String directory = archive.layout().log(group);
      for (String name : Listing.names(archive.objects(), directory)) {
        Optional.ofNullable(LogBatch.of(ArchiveLayout.numbers(directory, name)))
            .ifPresent(batch -> estimate.add(group, batch.last(), batch.micros()));
      }
    }
    for (long group :
        Listing.numberedDirectories(archive.objects(), archive.layout().allSnapshots())) {
      archive
          .group(group)
          .snapshots()
          .forEach(each -> estimate.add(group, each.slot(), each.micros()));
    }
    ArchiveWatermarks marks = new ArchiveWatermarks();
    long until = estimate.newestCommit + Coverage.LEDGER_LOOKAHEAD;
    estimate.lastSlots.forEach(
        (group, slot) -> marks.add(group, new ArchiveWatermarks.Watermark(until, slot)));
    return marks;
  }

  private void add(long group, long slot, long micros) {
    lastSlots.merge(group, slot, Math::max);
    newestCommit = Math.max(newestCommit, micros);
  }
}
