package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.cluster.catalogue.Job.State;
import dev.evenkeel.cluster.catalogue.Job.Subject;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.L;
import dev.evenkeel.data.model.AttributeValue.M;
import dev.evenkeel.data.model.AttributeValue.N;
import dev.evenkeel.data.model.AttributeValue.S;
import dev.evenkeel.platform.environment.Clock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Stores the region's jobs in the system item `jobs`. Using a single item makes listing cost one
/// read, however many tables there are. All methods block except [#latest].
public final class JobStore {
  private static final String KEY = "jobs";
  private static final String LIST = "list";
  private static final String NEXT = "next";

  /// Number of finished jobs that are retained for display.
  private static final int ENDED_MAX = 30;

  private final SystemTable items;
  private final Clock clock;
  private volatile List<Job> latest = List.of();

  public JobStore(SystemTable items, Clock clock) {
    this.items = items;
    this.clock = clock;
  }

  /// Returns the most recently read jobs, oldest first, without blocking.
  public List<Job> latest() {
    return latest;
  }

  /// Reads all jobs, oldest first.
  ///
  /// @throws dev.evenkeel.data.model.ApiException if the system table cannot be read
  public List<Job> all() {
    latest = read(items.get(KEY));
    return latest;
  }

  /// Adds a job, or returns the existing one if an identical job is in progress.
  public Job add(Job.Kind kind, Subject subject, long total, String reason) {
    Job[] added = new Job[1];
    change((jobs, next) -> {
      for (Job job : jobs) {
        if (job.kind() == kind && job.subject().equals(subject) && job.state().isOpen()) {
          added[0] = job;
          return jobs;
        }
      }
      added[0] = new Job(next, kind, subject, State.RUNNING, 0, total, clock.wallMillis(), reason);
      List<Job> more = new ArrayList<>(jobs);
      more.add(added[0]);
      return more;
    });
    return added[0];
  }

  /// Advances each open job by one step. If the list was changed concurrently, the result is
  /// discarded until the next call.
  public void step(UnaryOperator<Job> step) {
    @Nullable BinaryItem item = items.get(KEY);
    List<Job> before = read(item);
    latest = before;
    List<Job> after =
        before.stream().map(job -> job.state().isOpen() ? step.apply(job) : job).toList();
    if (!after.equals(before) && items.putIf(item(after, next(item), item), item)) {
      latest = after;
    }
  }

  /// An update to the job list.
  private interface Change {
    /// Returns the new list, given the latest one.
    ///
    /// @param next the number to assign to an added job
    List<Job> apply(List<Job> jobs, long next);
  }

  private void change(Change change) {
    while (true) {
      @Nullable BinaryItem item = items.get(KEY);
      List<Job> before = read(item);
      long next = next(item);
      List<Job> after = change.apply(before, next);
      boolean isLonger = after.size() > before.size();
      if (after.equals(before)
          || items.putIf(item(after, isLonger ? next + 1 : next, item), item)) {
        latest = after;
        return;
      }
    }
  }

  private static long next(@Nullable BinaryItem item) {
    return item == null ? 1 : number(item.get(NEXT));
  }

  private static BinaryItem item(List<Job> jobs, long next, @Nullable BinaryItem before) {
    long surplus = jobs.stream().filter(job -> !job.state().isOpen()).count() - ENDED_MAX;
    List<AttributeValue> kept = new ArrayList<>();
    for (Job job : jobs) {
      if (job.state().isOpen() || surplus-- <= 0) {
        kept.add(encode(job));
      }
    }
    Map<String, AttributeValue> item = new LinkedHashMap<>();
    item.put(SystemTable.KEY, new S(KEY));
    item.put(SystemTable.VERSION, N.of(before == null ? 1 : SystemTable.version(before) + 1));
    item.put(NEXT, N.of(next));
    item.put(LIST, new L(kept));
    return BinaryItem.of(item);
  }

  private static AttributeValue encode(Job job) {
    SequencedMap<String, AttributeValue> encoded = new LinkedHashMap<>();
    encoded.put("job", N.of(job.number()));
    encoded.put("kind", new S(job.kind().name().toLowerCase(Locale.ROOT)));
    encoded.put("table", new S(job.subject().table()));
    encoded.put("partition", N.of(job.subject().partition()));
    encoded.put("from", N.of(job.subject().from()));
    encoded.put("to", N.of(job.subject().to()));
    encoded.put("state", new S(job.state().name().toLowerCase(Locale.ROOT)));
    encoded.put("done", N.of(job.done()));
    encoded.put("total", N.of(job.total()));
    encoded.put("since", N.of(job.sinceMillis()));
    encoded.put("reason", new S(job.reason()));
    return new M(encoded);
  }

  private static List<Job> read(@Nullable BinaryItem item) {
    List<Job> jobs = new ArrayList<>();
    if (item != null && item.get(LIST) instanceof L(var encodedJobs)) {
      for (AttributeValue encoded : encodedJobs) {
        if (encoded instanceof M(var members)) {
          jobs.add(decode(members));
        }
      }
    }
    return jobs;
  }

  private static Job decode(Map<String, AttributeValue> encoded) {
    return new Job(
        number(encoded.get("job")),
        Job.Kind.valueOf(text(encoded.get("kind"))),
        new Subject(
            encoded.get("table") instanceof S(var table) ? table : "",
            number(encoded.get("partition")),
            (int) number(encoded.get("from")),
            (int) number(encoded.get("to"))),
        State.valueOf(text(encoded.get("state"))),
        number(encoded.get("done")),
        number(encoded.get("total")),
        number(encoded.get("since")),
        encoded.get("reason") instanceof S(var reason) ? reason : "");
  }

  private static String text(@Nullable AttributeValue value) {
    return value instanceof S(var text) ? text.toUpperCase(Locale.ROOT) : "";
  }

  private static long number(@Nullable AttributeValue value) {
    return value instanceof N(var number) ? number.longValueExact() : 0;
  }
}
