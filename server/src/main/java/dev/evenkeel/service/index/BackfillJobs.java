package dev.evenkeel.service.index;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.Job;
import dev.evenkeel.cluster.catalogue.JobSource;
import dev.evenkeel.cluster.catalogue.JobStatus;
import dev.evenkeel.cluster.catalogue.TableSelection;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableIndex;
import java.util.List;
import java.util.stream.Stream;

/// Reports the global indexes that are being backfilled.
public final class BackfillJobs implements JobSource {
  private final TableSelection tables;

  public BackfillJobs(Catalogue catalogue) {
    this.tables = catalogue.select(table -> creating(table).findAny().isPresent());
  }

  static String meter(long index) {
    return "backfill " + index;
  }

  private static Stream<TableIndex> creating(Table table) {
    return table.derivedState().globalIndexes().stream()
        .filter(index -> index.status() == TableIndex.Status.CREATING && !table.isLoading());
  }

  /// Returns nothing, because `/status` lists the indexes themselves.
  @Override
  public List<JobStatus> cachedJobs() {
    return List.of();
  }

  @Override
  public List<JobStatus> jobs() {
    return tables.tables().stream()
        .flatMap(table -> creating(table).map(index -> status(table, index)))
        .toList();
  }

  private static JobStatus status(Table table, TableIndex index) {
    return JobStatus.running(
            index.id(),
            "backfill",
            Job.Subject.table(table.name()),
            table.identity().createdMillis(),
            "index " + index.name())
        .with(new JobStatus.Amount(meter(index.id()), 0, 0, table.id()));
  }
}
