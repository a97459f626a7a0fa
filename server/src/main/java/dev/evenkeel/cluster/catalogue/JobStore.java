package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.cluster.catalogue.Job.State;
import dev.evenkeel.cluster.catalogue.Job.Subject;
import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import dev.evenkeel.cluster.catalogue.SystemRecord.Stored;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.platform.environment.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Stores the region's jobs in the system item `jobs`. Using a single item makes listing cost one
/// read, however many tables there are. All methods block except [#latest] and [#cachedJobs].
public final class JobStore implements JobSource {
  private static final Codec<JobList> CODEC = new Codec<>(JobStore::encode, JobStore::decode);

  /// The stored jobs, oldest first, and the number to assign to the next job.
  private record JobList(List<Job> jobs, long next) {
    static final JobList EMPTY = new JobList(List.of(), 1);

    Optional<Job> findOpen(Job.Kind kind, Subject subject) {
      return jobs.stream()
          .filter(
              job -> job.kind() == kind && job.subject().equals(subject) && job.state().isOpen())
          .findFirst();
    }

    JobList plus(Job job) {
      return new JobList(Stream.concat(jobs.stream(), Stream.of(job)).toList(), next + 1);
    }
  }

  private final SystemRecord<JobList> record;
  private final Clock clock;
  private final int endedMax;
  private volatile List<Job> latest = List.of();

  /// @param endedMax the number of finished jobs that are retained for display
  public JobStore(SystemTable items, Clock clock, int endedMax) {
    this.endedMax = endedMax;
    this.record = new SystemRecord<>(items, "jobs", CODEC);
    this.clock = clock;
  }

  @Override
  public List<JobStatus> cachedJobs() {
    return latest.stream().map(Job::status).toList();
  }

  @Override
  public List<JobStatus> jobs() {
    return all().stream().map(Job::status).toList();
  }

  /// Returns the most recently read jobs, oldest first, without blocking.
  public List<Job> latest() {
    return latest;
  }

  /// Reads all jobs, oldest first.
  ///
  /// @throws dev.evenkeel.data.model.ApiException if the system table cannot be read
  public List<Job> all() {
    latest = record.getOrElse(JobList.EMPTY).jobs();
    return latest;
  }

  /// Adds a job, or returns the existing one if an identical job is in progress.
  public Job add(Job.Kind kind, Subject subject, long total, String reason) {
    JobList after =
        record.update(
            JobList.EMPTY,
            list -> {
              if (list.findOpen(kind, subject).isPresent()) {
                return list;
              }
              long now = clock.wallMillis();
              return list.plus(
                  new Job(list.next(), kind, subject, State.RUNNING, 0, total, now, reason));
            });
    latest = after.jobs();
    return after.findOpen(kind, subject).orElseThrow();
  }

  /// Advances each open job by one step. If the list was changed concurrently, the result is
  /// discarded until the next call.
  public void step(UnaryOperator<Job> step) {
    @Nullable Stored<JobList> seen = record.read();
    JobList before = seen == null ? JobList.EMPTY : seen.value();
    latest = before.jobs();
    List<Job> after =
        before.jobs().stream().map(job -> job.state().isOpen() ? step.apply(job) : job).toList();
    if (!after.equals(before.jobs())
        && record.replace(seen, new JobList(withoutSurplus(after), before.next())) != null) {
      latest = after;
    }
  }

  private List<Job> withoutSurplus(List<Job> jobs) {
    long surplus = jobs.stream().filter(job -> !job.state().isOpen()).count() - endedMax;
    List<Job> kept = new ArrayList<>();
    for (Job job : jobs) {
      if (job.state().isOpen() || surplus-- <= 0) {
        kept.add(job);
      }
    }
    return kept;
  }

  private static ItemFields encode(JobList list) {
    return new ItemFields()
        .put("next", list.next())
        .putList("list", list.jobs(), JobStore::encodeJob);
  }

  private static AttributeValue encodeJob(Job job) {
    return new ItemFields()
        .put("job", job.number())
        .put("kind", job.kind().label())
        .put("table", job.subject().table())
        .put("partition", job.subject().partition())
        .put("from", job.subject().from())
        .put("to", job.subject().to())
        .put("state", job.state().label())
        .put("done", job.done())
        .put("total", job.total())
        .put("since", job.sinceMillis())
        .put("reason", job.reason())
        .toValue();
  }

  private static JobList decode(ItemFields item) {
    return new JobList(item.list("list", JobStore::decodeJob), item.number("next"));
  }

  private static Job decodeJob(AttributeValue stored) {
    ItemFields job = ItemFields.of(stored);
    return new Job(
        job.number("job"),
        Job.Kind.valueOf(job.text("kind").toUpperCase(Locale.ROOT)),
        new Subject(
            job.text("table"),
            job.number("partition"),
            (int) job.number("from"),
            (int) job.number("to")),
        State.valueOf(job.text("state").toUpperCase(Locale.ROOT)),
        job.number("done"),
        job.number("total"),
        job.number("since"),
        job.text("reason"));
  }
}
