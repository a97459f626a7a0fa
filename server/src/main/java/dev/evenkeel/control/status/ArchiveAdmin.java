package dev.evenkeel.control.status;

import dev.evenkeel.cluster.message.ArchiveReport;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.admin.Archives;
import dev.evenkeel.service.archive.ArchiveGuard;
import dev.evenkeel.service.archive.ArchiveRecords;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Status;

/// Passes an operator's requests to the archive's background tasks, through the system table.
///
/// @param guard null if this process has no archive
public record ArchiveAdmin(
    @Nullable ArchiveGuard guard, ArchiveRecords records, DisasterStatus disaster)
    implements Archives {
  private ArchiveGuard requireArchive() {
    if (guard == null) {
      throw ApiException.validation("This process has no archive: start it with --archive");
    }
    return guard;
  }

  private ArchiveRecords require() {
    requireArchive();
    return records;
  }

  @Override
  public void adopt() {
    try {
      requireArchive().adopt();
    } catch (IOException e) {
      throw ApiException.validation("The archive cannot be used: " + e.getMessage());
    }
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
    ArchiveStatus reports = disaster.archive();
    long snapshotsUpTo =
        reports.all().values().stream().mapToLong(ArchiveReport::snapshotsUpTo).min().orElse(0);
    return new Status(
        require().timeline().id(),
        audit.completed(),
        audit.objects(),
        audit.findings(),
        snapshotsUpTo,
        reports.problem(),
        disaster.warnings());
  }
}
