package dev.evenkeel.control.status;

import dev.evenkeel.cluster.catalogue.ClusterVersion;
import dev.evenkeel.cluster.message.ArchiveReport;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Feature;
import dev.evenkeel.frontend.api.admin.Archives;
import dev.evenkeel.service.archive.ArchiveRecords;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Status;

/// Passes an operator's requests to the archive's background tasks, through the system table.
///
/// @param records null if this process has no archive
public record ArchiveAdmin(
    @Nullable ArchiveRecords records, ClusterVersion version, ArchiveStatus reports)
    implements Archives {
  private ArchiveRecords require() {
    if (records == null) {
      throw ApiException.validation("This process has no archive: start it with --archive");
    }
    version.require(Feature.ARCHIVE_JOURNAL);
    return records;
  }

  @Override
  public String clearAlarm() {
    return require().clearAlarm();
  }

  @Override
  public long requestAudit() {
    return require().requestAudit();
  }

  @Override
  public long requestSnapshots() {
    return require().requestSnapshots();
  }

  @Override
  public Status status() {
    ArchiveRecords.Audit audit = require().audit();
    long snapshotsUpTo =
        reports.all().values().stream().mapToLong(ArchiveReport::snapshotsUpTo).min().orElse(0);
    return new Status(
        require().timeline().id(),
        audit.completed(),
        audit.objects(),
        audit.findings(),
        snapshotsUpTo,
        reports.problem());
  }
}
