package dev.evenkeel.control.status;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.Job;
import dev.evenkeel.cluster.catalogue.JobSource;
import dev.evenkeel.cluster.catalogue.JobStatus;
import dev.evenkeel.cluster.catalogue.ScrubRun;
import dev.evenkeel.cluster.catalogue.ScrubStore;
import dev.evenkeel.cluster.message.HealthVerdict.Problem;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.data.admin.StatusReport;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.admin.ScrubOperations;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.telemetry.Telemetry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Reports scrub's cached state in the status, the job list and the metrics. Does not block.
///
/// @param time the region clock
/// @param interval the length of a cycle; zero if there are no scheduled cycles
public record ScrubStatus(
    ScrubStore store, Catalogue catalogue, Zones zones, Clock time, Supplier<Duration> interval)
    implements JobSource {
  private long verifiedMillis() {
    return store.oldestVerifiedMillis(zones.zones().keySet());
  }

  /// Until everything has been verified once, this is the time for which cycles have been running.
  private long ageSeconds() {
    ScrubRun cycle = store.cycle().cached();
    long firstCycle =
        cycle.number() == 0
            ? time.wallMillis()
            : cycle.startedMillis() - (cycle.number() - 1) * interval.get().toMillis();
    long since = verifiedMillis() == 0 ? firstCycle : verifiedMillis();
    return TimeUnit.MILLISECONDS.toSeconds(Math.max(0, time.wallMillis() - since));
  }

  public void registerGauges(Telemetry telemetry) {
    telemetry.gauge(
        "scrub.oldest.verification.seconds",
        "Age of the oldest verification of any partition or file.",
        this::ageSeconds);
    telemetry.gauge(
        "scrub.unresolved",
        "Findings of scrub that are open or being repaired.",
        () -> store.unresolved().size());
  }

  /// Whether some stored data is known to be wrong.
  boolean hasFaults() {
    return !store.unresolved().isEmpty();
  }

  public List<Problem> problems() {
    return store.unresolved().stream()
        .map(each ->
            new Problem(
                "scrub " + each.kind().label() + " " + each.group() + " " + each.node(),
                each.state().label(),
                JsonOut.singleLine(each.message()),
                "scrub no longer finds a fault in "
                    + (each.group() == 0
                        ? "the files of node " + each.node()
                        : "partition " + each.group())))
        .toList();
  }

  /// Writes the status into the current object.
  StatusReport.Scrub describe() {
    ScrubRun request = store.request().cached();
    ScrubStore.Verified verified = store.verified().cached();
    Map<String, String> tables = new TreeMap<>();
    verified
        .tables()
        .forEach(
            each -> tables.put(name(each.table()), ScrubOperations.time(each.startedMillis())));
    // Deleted tables have no name.
    tables.remove("");
    return new StatusReport.Scrub(
        interval.get().isZero() ? "off" : "on",
        ScrubOperations.time(verifiedMillis()),
        ageSeconds(),
        ScrubOperations.time(verified.partitionsMillis()),
        tables,
        ScrubOperations.describe(store.cycle().cached(), null, null),
        ScrubOperations.describe(
            request, request.scope().group() == 0 ? name(request.scope().table()) : "", null),
        store.findings().cached().stream()
            .map(finding -> ScrubOperations.describe(finding, name(finding.table()), null, null))
            .toList());
  }

  /// Returns an empty string if there is no table with this ID.
  private String name(long id) {
    @Nullable Table table = catalogue.owner(id);
    return table == null ? "" : table.name();
  }

  /// Lists a requested run. Scheduled cycles never end, so they are not jobs.
  @Override
  public List<JobStatus> cachedJobs() {
    ScrubRun run = store.request().cached();
    if (!run.isRunning()) {
      return List.of();
    }

    Job.Subject subject = new Job.Subject(name(run.scope().table()), run.scope().group(), 0, 0);
    return List.of(
        JobStatus.running(0, "scrub", subject, run.startedMillis(), "requested by operator")
            .with(new JobStatus.Amount(ScrubStore.METER, 0, 0, 0))
            .withProgress(run.tried() - run.postponed().size(), run.total())
            .withProblem(
                run.counts().remaining() == 0 && !run.postponed().isEmpty() ? run.reason() : ""));
  }
}
