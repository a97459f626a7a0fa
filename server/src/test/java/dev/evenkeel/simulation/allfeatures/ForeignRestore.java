package dev.evenkeel.simulation.allfeatures;

import dev.evenkeel.data.admin.RestoreReport;
import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.guarantees.Period;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.service.archive.ForeignArchive;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.control.Calls;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Restores one of a cluster's tables into another region, with `restore from`.
final class ForeignRestore {
  private final Cluster source;
  private final Deployment all;
  private final String name;

  /// The period that the restored table stands for, or null before a restore has succeeded.
  private @Nullable Period restored;

  ForeignRestore(Cluster source) {
    this.source = source;
    this.all = source.deployment;
    this.name = all.any(source.tables.keySet());
  }

  /// Reads the cluster's archive while it is being written.
  void run() {
    // The restore stays behind the end of the archive, where a new table does not exist yet.
    all.sleep(1_000 * Math.max(0, table().since + RegionRestore.LAG_MAX - all.now()));
    long start = all.now();
    CopyJob job =
        new CopyJob(source, Exemption.FAILED_RESTORE_ELSEWHERE, table().view, false, null);
    ClientResponse failure =
        from(
            source.bucket.link(),
            Calls.member(source.calls.ok("DescribeArchive", "{}"), "timeline"));
    if (failure != null) {
      job.hasSucceeded(false, failure);
    } else {
      source.requireRecent(Objects.requireNonNull(restored).to(), start, table().view);
    }
  }

  CheckedTable table() {
    return source.table(name);
  }

  /// @param archive the cluster's archive, or a copy
  /// @return why the restore has failed, or null
  @Nullable ClientResponse from(ObjectStore archive, String timeline) {
    Cluster target = all.any(all.others(source));
    String location = all.unique("source");
    target.region.restoreSources.put(
        location, new ForeignArchive(archive, source.bucket.keys().of(0)::current));
    String copy = all.unique("restored");
    ClientResponse response =
        target.definite(
            "RestoreFromSource",
            "{'Source':'%s','Region':'%s','Tables':{'%s':'%s'}}"
                .formatted(location, timeline, name, copy));
    all.note(response.body());
    if (target.awaitCreated(copy) && response.isOk()) {
      RestoreReport report = response.as(RestoreReport.class);
      Guarantee.EXACT.require(report.tables().equals(List.of(copy)), "restores", report.tables());
      restored =
          source.clock.whenTrailing(
              Objects.requireNonNull(report.time()) * 1_000_000, Copies.SOURCE_LAG, all.now());
      check(new Copies(target).take(copy), restored, target);
      return null;
    }
    ClientResponse failure = response.isOk() ? target.calls.ok("ListJobs", "{}") : response;
    // Until the table is gone, its partitions keep reading the source and reporting its damage.
    target.awaitJob("DescribeTable", Calls.named(copy), "\"TableStatus\":\"DELETING\"");
    return failure;
  }

  private void check(Map<String, String> items, Period period, Cluster target) {
    @Nullable CheckedTable table = source.tableDuring(name, period);
    if (table == null) {
      source.checkRestored(name, items, period, target.clock);
    } else {
      table.view.checkCopy(items, period);
      table.view.checkTransactions(items, period);
    }
  }
}
