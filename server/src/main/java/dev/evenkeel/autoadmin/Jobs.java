package dev.evenkeel.autoadmin;

import dev.evenkeel.autoadmin.Job.State;
import dev.evenkeel.autoadmin.Job.Subject;
import dev.evenkeel.catalogue.SystemTable;
import dev.evenkeel.codec.BinaryItem;
import dev.evenkeel.environment.Clock;
import dev.evenkeel.model.AttributeValue;
import dev.evenkeel.model.AttributeValue.L;
import dev.evenkeel.model.AttributeValue.M;
import dev.evenkeel.model.AttributeValue.N;
import dev.evenkeel.model.AttributeValue.S;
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
public final class Jobs {
  private static final String KEY = "jobs";
  private static final String LIST = "list";
  private static final String NEXT = "next";

  /// Number of finished jobs that are retained for display.
  private static final int ENDED_MAX = 30;

  private final SystemTable items;
  private final Clock clock;
  private volatile List<Job> latest = List.of();

  public Jobs(SystemTable items, Clock clock) {
    this.items = items;
    this.clock = clock;
  }

  /// Returns the most recently read jobs, oldest first, without blocking.
  public List<Job> latest() {
    return latest;
  }

  /// Reads all jobs, oldest first.
  ///
  /// @throws dev.evenkeel.model.ApiException if the system table cannot be read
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
  void step(UnaryOperator<Job> step) {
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
        kept.add(form(job));
      }
    }
    Map<String, AttributeValue> item = new LinkedHashMap<>();
    item.put(SystemTable.KEY, new S(KEY));
    item.put(SystemTable.VERSION, N.of(before == null ? 1 : SystemTable.version(before) + 1));
    item.put(NEXT, N.of(next));
    item.put(LIST, new L(kept));
    return BinaryItem.of(item);
  }

  private static AttributeValue form(Job job) {
    SequencedMap<String, AttributeValue> form = new LinkedHashMap<>();
    form.put("job", N.of(job.number()));
    form.put("kind", new S(job.kind().name().toLowerCase(Locale.ROOT)));
    form.put("table", new S(job.subject().table()));
    form.put("partition", N.of(job.subject().partition()));
    form.put("from", N.of(job.subject().from()));
    form.put("to", N.of(job.subject().to()));
    form.put("state", new S(job.state().name().toLowerCase(Locale.ROOT)));
    form.put("done", N.of(job.done()));
    form.put("total", N.of(job.total()));
    form.put("since", N.of(job.sinceMillis()));
    form.put("reason", new S(job.reason()));
    return new M(form);
  }

  private static List<Job> read(@Nullable BinaryItem item) {
    List<Job> jobs = new ArrayList<>();
    if (item != null && item.get(LIST) instanceof L(var forms)) {
      for (AttributeValue form : forms) {
        if (form instanceof M(var members)) {
          jobs.add(job(members));
        }
      }
    }
    return jobs;
  }

  private static Job job(Map<String, AttributeValue> form) {
    return new Job(
        number(form.get("job")),
        Job.Kind.valueOf(text(form.get("kind"))),
        new Subject(
            form.get("table") instanceof S(var table) ? table : "",
            number(form.get("partition")),
            (int) number(form.get("from")),
            (int) number(form.get("to"))),
        State.valueOf(text(form.get("state"))),
        number(form.get("done")),
        number(form.get("total")),
        number(form.get("since")),
        form.get("reason") instanceof S(var reason) ? reason : "");
  }

  private static String text(@Nullable AttributeValue value) {
    return value instanceof S(var text) ? text.toUpperCase(Locale.ROOT) : "";
  }

  private static long number(@Nullable AttributeValue value) {
    return value instanceof N(var number) ? number.longValueExact() : 0;
  }
}
