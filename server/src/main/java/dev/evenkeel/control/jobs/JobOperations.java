package dev.evenkeel.control.jobs;

import dev.evenkeel.cluster.catalogue.BackupStore;
import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.Job;
import dev.evenkeel.cluster.catalogue.JobPaceStore;
import dev.evenkeel.cluster.catalogue.JobStatus;
import dev.evenkeel.cluster.catalogue.TableStatistics;
import dev.evenkeel.data.admin.JobList;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.RestoreState;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.admin.Fleet;
import dev.evenkeel.frontend.api.admin.JsonOperation;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.task.JobMeters;
import dev.evenkeel.platform.task.JobMeters.Reading;
import dev.evenkeel.platform.task.JobPace;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The admin operations that list the cluster's jobs and change their pace.
public final class JobOperations {
  /// Paused jobs keep snapshots, which take more and more disk space.
  private static final int SECONDS_MAX = 86_400;

  private static final int SECONDS_DEFAULT = 3_600;
  private static final Structure.Builder BUILDER = Structure.of("SetJobPaceInput");
  private static final Member<String> PACE =
      BUILDER.required(
          "Pace",
          Shape.enumeration(
              Stream.of(JobPace.values()).map(JobPace::label).toArray(String[]::new)));
  private static final Member<Integer> SECONDS =
      BUILDER.optional("Seconds", Shape.integer(1, SECONDS_MAX));
  private static final Structure SET_INPUT = BUILDER.build();
  private static final Structure LIST_INPUT = Structure.of("ListJobsInput").build();

  private final Fleet fleet;
  private final NodeProgress nodes;
  private final JobPaceStore paces;
  private final BackupStore backups;
  private final TableStatistics sizes;
  private final Rates rates = new Rates();

  public JobOperations(
      Fleet fleet,
      NodeProgress nodes,
      JobPaceStore paces,
      BackupStore backups,
      TableStatistics sizes) {
    this.fleet = fleet;
    this.nodes = nodes;
    this.paces = paces;
    this.backups = backups;
    this.sizes = sizes;
  }

  public List<JsonOperation> all() {
    return List.of(
        new JsonOperation("ListJobs", LIST_INPUT, _ -> JsonOut.of(list())),
        new JsonOperation("SetJobPace", SET_INPUT, this::setPace));
  }

  private JsonOut setPace(Members request) {
    JobPaceStore.Setting setting =
        paces.set(
            JobPace.of(request.need(PACE)),
            Duration.ofSeconds(request.get(SECONDS, SECONDS_DEFAULT)));
    return JsonOut.of(new JobList.Pace(setting.pace().label(), until(setting)));
  }

  private static String until(JobPaceStore.Setting setting) {
    return setting.pace() == JobPace.NORMAL
        ? ""
        : Instant.ofEpochMilli(setting.untilMillis()).toString();
  }

  private JobList list() {
    List<JobStatus> jobs = new ArrayList<>(fleet.jobs());
    Map<String, Reading> readings = nodes.collect();
    jobs.addAll(rebuilds(readings));
    List<Reading> progress = jobs.stream().map(job -> progress(job, readings)).toList();
    Clock time = nodes.region().peers().time();
    Map<String, Long> perSecond =
        rates.update(
            progress.stream()
                .filter(each -> !each.job().isEmpty())
                .collect(Collectors.toMap(Reading::job, Reading::doneBytes, Math::max)),
            time.monotonicNanos());
    JobPaceStore.Setting pace = paces.read();
    CrashPauses crashes = new CrashPauses(readings, nodes.region().zones().zones().keySet());
    List<JobList.Job> listed = new ArrayList<>();
    for (int i = 0; i < jobs.size(); i++) {
      JobStatus job = jobs.get(i);
      Reading bytes = progress.get(i);
      Optional<CrashPauses.Pause> crash = crashes.of(job);
      boolean isPaused =
          crash.isPresent()
              || (pace.pace() == JobPace.PAUSED
                  && job.state().isOpen()
                  && !CrashPauses.workOf(job.kind()).isEmpty());
      long next =
          crash
              .map(CrashPauses.Pause::untilMillis)
              .orElseGet(() -> job.state() == Job.State.WAITING ? retryMillis(job, readings) : 0);
      // A retry that is due waits for the next poll, or for the end of an operator's pause.
      long earliest =
          isPaused && pace.pace() == JobPace.PAUSED ? pace.untilMillis() : time.wallMillis();
      boolean isMoving = job.state() == Job.State.RUNNING && !isPaused;
      @Nullable Long rate = isMoving ? perSecond.get(bytes.job()) : null;
      listed.add(
          describe(
              job,
              Math.max(job.sinceMillis(), bytes.sinceMillis()),
              crash.map(CrashPauses.Pause::reason).orElse(job.reason()),
              new Activity(
                  isPaused,
                  next == 0 ? 0 : Math.max(next, earliest),
                  bytes,
                  rate,
                  isMoving ? secondsLeft(job, bytes, rate, time.wallMillis()) : null)));
    }
    for (CrashPauses.Pause pause : crashes.without(jobs)) {
      JobStatus job =
          JobStatus.running(0, "pause", new Job.Subject("", 0, 0, pause.node()), 0, "")
              .withProblem(pause.reason());
      listed.add(
          describe(
              job,
              time.wallMillis(),
              job.reason(),
              new Activity(true, pause.untilMillis(), new Reading("", 0), null, null)));
    }
    return new JobList(pace.pace().label(), until(pace), listed);
  }

  /// Returns the time of a failed job's next attempt, or 0 if it is unknown.
  private static long retryMillis(JobStatus job, Map<String, Reading> readings) {
    JobStatus.@Nullable Amount amount = job.amount();
    @Nullable Reading retry =
        amount == null ? null : readings.get(JobMeters.retryMeter(amount.meter()));
    return retry == null ? job.retryMillis() : retry.sinceMillis();
  }

  private List<JobStatus> rebuilds(Map<String, Reading> readings) {
    List<JobStatus> jobs = new ArrayList<>();
    for (int node : nodes.region().zones().zones().keySet()) {
      NodeWaits.job(node, readings).ifPresent(jobs::add);
      @Nullable Reading copied = readings.get(NodeProgress.rebuildMeter(node));
      if (copied != null) {
        jobs.add(
            JobStatus.running(
                    0,
                    "rebuild",
                    new Job.Subject("", 0, 0, node),
                    copied.sinceMillis(),
                    "copying replicas from other nodes")
                .withProgress(copied.doneBytes(), copied.totalBytes())
                .with(new JobStatus.Amount(copied.job(), 0, 0, 0)));
      }
    }
    return jobs;
  }

  /// Adds the parts in progress to the complete ones. The result has no name if the job is not
  /// measured in bytes.
  private Reading progress(JobStatus job, Map<String, Reading> readings) {
    JobStatus.@Nullable Amount amount = job.amount();
    if (amount == null || !job.state().isOpen()) {
      return new Reading("", 0);
    }
    Reading parts = readings.getOrDefault(amount.meter(), new Reading(amount.meter(), 0));
    long total = Math.max(amount.totalBytes(), parts.totalBytes());
    if (total == 0) {
      Catalogue catalogue = nodes.region().catalogue();
      total =
          amount.meter().equals(JobStatus.Amount.loadMeter(job.number()))
              ? sourceSize(catalogue.owner(job.number()))
              : size(catalogue.owner(amount.table()));
    }
    long done = parts.doneBytes() + (long) (amount.storedShare() * total);
    return new Reading(
        amount.meter(), total == 0 ? done : Math.min(done, total), total, parts.sinceMillis());
  }

  /// Returns the bytes that a table has to load. For a point in time, that is estimated by the
  /// source's current size.
  private long sourceSize(@Nullable Table target) {
    @Nullable RestoreState restore =
        target == null || !target.isLoading() ? null : target.restoreState();
    @Nullable Backup backup = restore == null ? null : backups.find(restore.backup());
    if (backup == null) {
      return 0;
    }
    if (backup.state() == Backup.State.AVAILABLE) {
      return backup.bytes();
    }
    @Nullable Table source = nodes.region().catalogue().owner(backup.table().id());
    return source != null && source.identity().uuid().equals(backup.table().identity().uuid())
        ? size(source)
        : 0;
  }

  private long size(@Nullable Table table) {
    return table == null || table.isLoading() ? 0 : sizes.items(table).bytes();
  }

  /// A job without a size is estimated by the parts that it has completed since it began.
  private static @Nullable Long secondsLeft(
      JobStatus job, Reading bytes, @Nullable Long rate, long nowMillis) {
    if (bytes.totalBytes() > 0) {
      long left = bytes.totalBytes() - bytes.doneBytes();
      return rate == null || rate == 0 || left == 0 ? null : Long.valueOf(Math.ceilDiv(left, rate));
    }
    double seconds = Math.max(0, nowMillis - job.sinceMillis()) / 1e3;
    return job.done() == 0 || job.done() >= job.total()
        ? null
        : Long.valueOf(Math.round(seconds * (job.total() - job.done()) / job.done()));
  }

  /// What the nodes report about a job.
  ///
  /// @param nextMillis the time of its next attempt, or 0
  private record Activity(
      boolean isPaused,
      long nextMillis,
      Reading bytes,
      @Nullable Long bytesPerSecond,
      @Nullable Long secondsLeft) {}

  private static JobList.Job describe(
      JobStatus job, long sinceMillis, String reason, Activity activity) {
    Job.Subject subject = job.subject();
    boolean hasSize = activity.bytes.totalBytes() > 0;
    return new JobList.Job(
        job.number(),
        job.kind(),
        subject.table(),
        subject.partition() == 0 ? "" : Long.toString(subject.partition()),
        subject.from(),
        subject.to(),
        job.state().label(),
        job.done(),
        job.total(),
        Instant.ofEpochMilli(sinceMillis).toString(),
        reason,
        job.isCancelled() ? true : null,
        activity.isPaused,
        activity.nextMillis > 0 ? Instant.ofEpochMilli(activity.nextMillis).toString() : null,
        hasSize ? activity.bytes.doneBytes() : null,
        hasSize ? activity.bytes.totalBytes() : null,
        activity.bytesPerSecond,
        activity.secondsLeft);
  }
}
