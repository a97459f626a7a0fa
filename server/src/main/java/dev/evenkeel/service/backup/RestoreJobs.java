package dev.evenkeel.service.backup;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.Job.Subject;
import dev.evenkeel.cluster.catalogue.JobSource;
import dev.evenkeel.cluster.catalogue.JobStatus;
import dev.evenkeel.cluster.catalogue.TableSelection;
import dev.evenkeel.data.model.RestoreState;
import dev.evenkeel.data.model.Table;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// Reports the restores in progress. It is separate from [RestoreCoordinator], which does not run
/// on a node without an archive.
public final class RestoreJobs implements JobSource {
  private final TableSelection restoring;

  public RestoreJobs(Catalogue catalogue) {
    this.restoring = catalogue.select(table -> table.restoreState() != null);
  }

  @Override
  public List<JobStatus> cachedJobs() {
    List<JobStatus> jobs = new ArrayList<>();
    for (Table table : restoring.tables()) {
      RestoreState restore = table.restoreState();
      // An import has its own job, which cannot know why the load is stalled.
      if (restore != null && (!restore.isImport() || restore.isStalled())) {
        Subject subject = Subject.table(table.name());
        jobs.add(
            JobStatus.running(
                    table.id(), "restore", subject, restore.restoreMillis(), source(restore))
                .with(new JobStatus.Amount(JobStatus.Amount.loadMeter(table.id()), 0, 0, 0))
                .withProgress(restore.done(), restore.total())
                .withProblem(restore.problem()));
      }
    }
    return jobs;
  }

  private static String source(RestoreState restore) {
    if (restore.isImport()) {
      return "from an import";
    }
    return restore.backupArn().isEmpty()
        ? "from " + restore.sourceArn() + " as of " + Instant.ofEpochMilli(restore.restoreMillis())
        : "from " + restore.backupArn();
  }
}
