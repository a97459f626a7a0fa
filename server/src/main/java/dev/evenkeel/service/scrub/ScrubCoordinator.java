package dev.evenkeel.service.scrub;

import dev.evenkeel.cluster.catalogue.ScrubFinding;
import dev.evenkeel.cluster.catalogue.ScrubRun;
import dev.evenkeel.cluster.catalogue.ScrubRun.Check;
import dev.evenkeel.cluster.catalogue.ScrubStore;
import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.cluster.message.ScrubMessage;
import dev.evenkeel.cluster.message.ScrubMessage.CheckReplicas;
import dev.evenkeel.cluster.message.ScrubMessage.Outcome;
import dev.evenkeel.cluster.message.ScrubMessage.Report;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.task.Parallel;
import dev.evenkeel.platform.telemetry.Counter;
import dev.evenkeel.service.archive.ReferenceReplicas;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/// Drives the scheduled runs or the requested runs, on the system leader. It sends each check to
/// the partition's leader, and stores the run's progress so that any node can resume it.
final class ScrubCoordinator {
  /// Checks mostly wait, for the rate limit of their nodes or for the archive.
  private static final int CONCURRENCY_MIN = 32;

  /// A requested run gives up on a check after this many catch-up timeouts without progress.
  private static final int TIMEOUTS_MAX = 3;

  private final ScrubContext context;
  private final ScrubClient client;
  private final ScrubPlan plan;
  private final boolean isScheduled;
  private final ScrubStore.Cached<ScrubRun> record;
  private final Map<Outcome, Counter> counters = new EnumMap<>(Outcome.class);
  private final BackgroundTask task;

  /// The run as this process last stored it; null if it must be read and planned again.
  private @Nullable ScrubRun run;

  private final Deque<Check> remaining = new ArrayDeque<>();

  // On the monotonic clock.
  private long retryAt;
  private long progressedAt;

  ScrubCoordinator(ScrubContext context, ScrubClient client, boolean isScheduled) {
    this.context = context;
    this.client = client;
    this.plan = new ScrubPlan(context.catalogue());
    this.isScheduled = isScheduled;
    this.record = isScheduled ? context.store().cycle() : context.store().request();
    for (Outcome outcome : Outcome.values()) {
      String label =
          (outcome.isInconclusive() ? Outcome.NOT_COMPARED : outcome)
              .name()
              .toLowerCase(Locale.ROOT)
              .replace('_', '-');
      counters.put(
          outcome,
          context
              .telemetry()
              .counter(
                  "scrub.checks",
                  "Checks of partitions that this process has coordinated.",
                  "outcome",
                  label));
    }
    this.task =
        BackgroundTask.every(
                isScheduled ? "scrub-cycle" : "scrub-request",
                context.options().pollInterval(),
                this::runOnce)
            .onSystemLeader(() -> run = null);
  }

  BackgroundTask task() {
    return task;
  }

  private void runOnce() throws IOException {
    if (isOff()) {
      return;
    }
    if (isScheduled && isCycleDue(record.cached())) {
      boolean withArchive = isArchiveDue();
      record.update(last ->
          isCycleDue(last)
              ? last.successor(ScrubRun.Scope.all(withArchive), context.nowMillis())
              : last);
    }
    while (record.cached().isRunning() && !isAbandoned() && advance()) {
      progressedAt = context.monotonicNanos();
    }
  }

  private boolean isOff() {
    return isScheduled && context.options().interval().isZero();
  }

  private boolean isAbandoned() {
    return task.isStopped() || isOff() || context.nodes().leader(SystemPartition.ID) == null;
  }

  private boolean isCycleDue(ScrubRun last) {
    return !last.isRunning() && isOver(last);
  }

  private boolean isOver(ScrubRun cycle) {
    return context.nowMillis() - cycle.startedMillis() >= context.options().interval().toMillis();
  }

  private boolean isArchiveDue() {
    @Nullable ReferenceReplicas references = context.references();
    return references != null
        && context.nowMillis() - context.store().verified().read().archiveMillis()
            >= references.interval().toMillis();
  }

  /// Runs the checks that are due.
  ///
  /// @return whether the run has progressed
  private boolean advance() throws IOException {
    ScrubRun before = current();
    if (!before.isRunning()) {
      return false;
    }
    if (before.total() == 0 && !remaining.isEmpty()) {
      // Store the plan's size first, because the first checks may take a long time.
      store(before, before.at(remaining.getFirst(), remaining.size()));
      return true;
    }
    List<Check> due = takeDue(before);
    boolean isRetry = due.isEmpty() && context.monotonicNanos() - retryAt >= 0;
    if (isRetry) {
      due =
          before.postponed().stream()
              .sorted(Comparator.comparing(Check::ofIndexes))
              .limit(concurrency())
              .toList();
      retryAt =
          context.monotonicNanos()
              + (isScheduled ? context.options().step() : context.options().pollInterval())
                  .toNanos();
    }
    ScrubRun after = before;
    boolean hasProgressed = !isRetry && !due.isEmpty();
    for (Map.Entry<Check, Report> result : runAll(before, due).entrySet()) {
      after =
          plan.partitions(result.getKey()).isEmpty()
              ? after.without(result.getKey(), plan.isDeleted(before.scope()))
              : after.after(result.getKey(), result.getValue());
      hasProgressed |= !result.getValue().outcome().isInconclusive();
      if (result.getValue().outcome() == Outcome.REBUILDING) {
        progressedAt = context.monotonicNanos();
      }
    }
    after = after.at(remaining.isEmpty() ? Check.END : remaining.getFirst(), remaining.size());
    store(before, isFinished(after) ? finish(after) : after);
    return hasProgressed;
  }

  private ScrubRun current() {
    @Nullable ScrubRun known = run;
    // Until the result is stored, a failure must lead to a new plan.
    run = null;
    if (known != null && known.equals(record.cached())) {
      return known;
    }
    context.catalogue().refresh();
    ScrubRun stored = record.read();
    remaining.clear();
    remaining.addAll(plan.remaining(stored));
    progressedAt = context.monotonicNanos();
    retryAt = progressedAt;
    return stored;
  }

  private void store(ScrubRun before, ScrubRun after) {
    if (after.equals(before)
        || record.update(stored -> stored.equals(before) ? after : stored).equals(after)) {
      run = after;
    }
  }

  private int concurrency() {
    return CONCURRENCY_MIN + context.zones().zones().size();
  }

  /// A cycle spreads its checks evenly over its interval.
  private List<Check> takeDue(ScrubRun now) {
    double share =
        isScheduled ? context.options().dueShare(now.startedMillis(), context.nowMillis()) : 1;
    long count =
        Math.min((long) (share * (now.tried() + remaining.size())) - now.tried(), concurrency());
    List<Check> due = new ArrayList<>();
    while (due.size() < count && !remaining.isEmpty()) {
      due.add(remaining.removeFirst());
    }
    return due;
  }

  /// Compares replicas first. An index is repaired from its table's leaders, so it is checked only
  /// if those are known to be right.
  private SortedMap<Check, Report> runAll(ScrubRun now, List<Check> checks) throws IOException {
    SortedMap<Check, Report> reports = new ConcurrentSkipListMap<>();
    runEach(checks.stream().filter(check -> !check.ofIndexes()).toList(), now, reports);
    Set<Long> unverified = new HashSet<>();
    now.postponed().stream()
        .filter(check -> !check.ofIndexes() && !reports.containsKey(check))
        .forEach(check -> unverified.add(check.table()));
    reports.forEach((check, report) -> {
      if (report.outcome().isInconclusive()) {
        unverified.add(check.table());
      }
    });
    List<Check> ofIndexes = new ArrayList<>();
    for (Check check : checks.stream().filter(Check::ofIndexes).toList()) {
      if (unverified.contains(check.table()) || hasOpenFinding(check.table())) {
        reports.put(
            check,
            Report.notCompared(
                "the indexes of "
                    + context.name(check.table())
                    + " are checked only once its replicas are equal"));
      } else {
        ofIndexes.add(check);
      }
    }
    runEach(ofIndexes, now, reports);
    return reports;
  }

  private boolean hasOpenFinding(long table) {
    return context.store().findings().read().stream()
        .anyMatch(each -> each.table() == table && each.state() == ScrubFinding.State.OPEN);
  }

  private void runEach(List<Check> checks, ScrubRun now, Map<Check, Report> reports)
      throws IOException {
    if (checks.isEmpty()) {
      return;
    }
    List<ScrubFinding> earlier = context.store().findings().read();
    List<Parallel.Job> jobs = new ArrayList<>();
    checks.forEach(check -> jobs.add(() -> reports.put(check, run(check, now, earlier))));
    Parallel.run(
        context.environment().tasks(),
        context.telemetry().bugs(),
        "scrub-check",
        concurrency(),
        jobs);
  }

  /// @param earlier the findings stored before the check began, which it may resolve. Their times
  ///   cannot show this, because they come from other nodes' clocks.
  private Report run(Check check, ScrubRun now, List<ScrubFinding> earlier) {
    @Nullable Report all = null;
    for (Partition partition : plan.partitions(check)) {
      Report report = runOn(check, partition, now, earlier);
      report =
          new Report(
              report.outcome(),
              context.name(partition) + ": " + report.reason(),
              report.withArchive());
      all = all == null ? report : all.and(report);
    }
    // A check without partitions resolves their findings, but is not counted.
    Report result = Objects.requireNonNullElse(all, Report.EQUAL);
    Objects.requireNonNull(counters.get(result.outcome())).add(all == null ? 0 : 1);
    context
        .telemetry()
        .probes()
        .hit(
            result.outcome().isInconclusive()
                ? "scrub.not-compared"
                : check.ofIndexes() ? "scrub.indexes-compared" : "scrub.replicas-compared");
    if (result.outcome().compareTo(Outcome.SINGLE_COPY) <= 0) {
      boolean settlesArchive =
          result.withArchive() || now.scope().task().source() != CheckReplicas.MAJORITY;
      List<ScrubFinding> gone =
          earlier.stream()
              .filter(each -> !each.isResolved() && covers(check, settlesArchive, each))
              .toList();
      if (!gone.isEmpty()) {
        context.store().resolve(gone::contains);
      }
    }
    return result;
  }

  /// Checks one partition, unless an open finding awaits the operator's choice. Only that choice
  /// ends the finding: the right copy may have become unreachable, or have been replaced by a
  /// snapshot of a wrong one, so a later comparison proves nothing.
  private Report runOn(Check check, Partition partition, ScrubRun now, List<ScrubFinding> earlier) {
    List<Long> open = plan.openGroups(earlier, partition);
    CheckReplicas replicas = now.scope().task();
    if (replicas.source() == CheckReplicas.MAJORITY && !open.isEmpty()) {
      return new Report(Outcome.DIFFERENT, "", false);
    }
    if (replicas.source() == CheckReplicas.ARCHIVE
        && open.stream().anyMatch(group -> group != partition.group())) {
      // The archive of a split's children starts from their live data.
      return Report.notCompared(ReplicaCheck.ARCHIVED_COPY_GONE);
    }
    try {
      return client.onLeader(
          partition.group(),
          check.ofIndexes() ? new ScrubMessage.CheckIndexes() : replicas,
          Report.class,
          () -> isAbandoned() || now.number() != record.cached().number());
    } catch (IOException e) {
      return Report.notCompared(String.valueOf(e.getMessage()));
    }
  }

  /// Whether a successful check shows that a fault of the finding's kind is gone. An index is
  /// checked from both sides, so its findings wait for the end of the run.
  private static boolean covers(Check check, boolean withArchive, ScrubFinding finding) {
    return !check.ofIndexes()
        && finding.group() == check.group()
        && switch (finding.kind()) {
          case REPLICA, LOCAL_ENTRIES, TOTALS -> true;
          case ARCHIVE -> withArchive;
          case GLOBAL_INDEX, FILE -> false;
        };
  }

  private boolean isFinished(ScrubRun now) {
    if (!remaining.isEmpty()) {
      return false;
    }
    if (isScheduled) {
      return now.postponed().isEmpty() || isOver(now);
    }
    if (now.scope().isAll()
        && context.nodes().peers().stable().keySet().stream()
            .anyMatch(node -> isReadingFiles(node, now))) {
      return false;
    }
    return now.postponed().isEmpty()
        || context.monotonicNanos() - progressedAt
            > TIMEOUTS_MAX * context.options().catchUpTimeout().toNanos();
  }

  private boolean isReadingFiles(long node, ScrubRun request) {
    ScrubStore.@Nullable FilePass pass = context.store().filePass(NodeIdentity.node(node));
    return !context.zones().of(node).isEmpty()
        && (pass == null || pass.request() < request.number());
  }

  /// If every check succeeded, resolves the findings in the run's scope and records the
  /// verification.
  private ScrubRun finish(ScrubRun now) {
    ScrubRun.Scope scope = now.scope();
    if (now.notCompared() == 0 && plan.isDeleted(scope)) {
      // A plan made after the deletion has no checks that could report it.
      return now.without(Check.FIRST, true).ended(context.nowMillis());
    }
    if (now.notCompared() == 0 && now.counts().different() == 0 && scope.group() == 0) {
      boolean withArchive = scope.task().withArchive();
      context
          .store()
          .resolve(each ->
              each.kind() != ScrubFinding.Kind.FILE
                  && (scope.isAll() || each.table() == scope.table())
                  && (each.state() == ScrubFinding.State.REPAIRING
                      || each.millis() < now.startedMillis())
                  && (withArchive || each.kind() != ScrubFinding.Kind.ARCHIVE));
      context.store().verified().update(before -> before.after(now));
    }
    return now.ended(context.nowMillis());
  }
}
