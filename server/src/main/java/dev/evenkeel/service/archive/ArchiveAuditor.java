package dev.evenkeel.service.archive;

import dev.evenkeel.cluster.catalogue.ReservedGroups;
import dev.evenkeel.cluster.message.ArchiveMessage;
import dev.evenkeel.cluster.message.MessageHandler;
import dev.evenkeel.platform.task.BackgroundTask;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// Audits the archive at a constant rate, and as a whole on request. Runs on the system leader.
///
/// Each round covers the catalogue, the ledger and a share of the tables and backups. The clock
/// determines the share, so the audit needs no stored position.
public final class ArchiveAuditor {
  private static final int ROUNDS_PER_CYCLE = 24;

  /// Every cycle checks all names and reads the recent objects. An older object is read once in
  /// this many cycles.
  private static final int CYCLES_PER_READ = 7;

  private final ArchiveContext context;
  private final ArchiveFaults faults;
  private final MessageHandler<ArchiveMessage> archiver;
  private final long roundMicros;
  private final BackgroundTask task;

  private @Nullable AuditRound round;

  /// The request that `round` fulfills, or 0.
  private long request;

  private long lastRound;

  /// When the next pass of `round` is due, on the monotonic clock.
  private long dueAt;

  private volatile String problem = "";

  /// @param archiver receives the repair requests for groups that this process leads
  public ArchiveAuditor(ArchiveContext context, MessageHandler<ArchiveMessage> archiver) {
    this.context = context;
    this.faults = new ArchiveFaults(context);
    this.archiver = archiver;
    this.roundMicros =
        TimeUnit.MICROSECONDS.convert(context.options().timing().compactionInterval());
    this.task =
        BackgroundTask.every(
                "archive-auditor", context.options().timing().pollInterval(), this::runOnce)
            .onSystemLeader(this::standBy);
    standBy();
  }

  public BackgroundTask task() {
    return task;
  }

  /// Returns why a requested audit cannot continue, or an empty string. Thread-safe.
  public String problem() {
    return problem;
  }

  private long currentRound() {
    return context.time().wallMicros() / roundMicros;
  }

  private void standBy() {
    round = null;
    request = 0;
    problem = "";
    lastRound = currentRound();
  }

  private void runOnce() throws IOException {
    faults.raisePending();
    ArchiveRecords.Audit audit = context.records().audit();
    if (request == 0 && audit.requested() > audit.completed()) {
      begin(_ -> true, (_, _) -> true);
      request = audit.requested();
    } else if (round == null && currentRound() != lastRound) {
      beginScheduledRound();
    }
    @Nullable AuditRound current = round;
    long startedAt = context.time().monotonicNanos();
    if (current == null || startedAt - dueAt < 0) {
      return;
    }
    try {
      current.pass(task::isStopped);
    } catch (IOException e) {
      problem = request == 0 ? "" : "the audit cannot continue: " + e.getMessage();
      throw e;
    }
    problem = "";
    if (request > 0 && current.hasResult()) {
      context.records().completeAudit(request, current.objects(), current.findings());
      request = 0;
    }
    long now = context.time().monotonicNanos();
    dueAt = now + Math.max(now - startedAt, context.options().timing().takeoverDelay().toNanos());
    // A table that is still damaged is checked again in its next scheduled round.
    round =
        current.isDone() || (current.hasResult() && currentRound() > lastRound + 1)
            ? null
            : current;
  }

  private void beginScheduledRound() {
    long number = currentRound();
    long cycle = number / ROUNDS_PER_CYCLE;
    long recent = (number - 2 * ROUNDS_PER_CYCLE) * roundMicros;
    begin(
        id -> ReservedGroups.has(id) || share(id) == number % ROUNDS_PER_CYCLE,
        (name, micros) ->
            micros >= recent || Math.floorMod(name.hashCode() + cycle, CYCLES_PER_READ) == 0);
  }

  /// Table IDs are often evenly spaced, so they are mixed first.
  private static int share(long id) {
    return Math.floorMod((id * 0x9e3779b97f4a7c15L) >> Integer.SIZE, ROUNDS_PER_CYCLE);
  }

  private void begin(LongPredicate isIncluded, TableAudit.Sample sample) {
    round = new AuditRound(context, faults, archiver, isIncluded, sample);
    lastRound = currentRound();
    dueAt = context.time().monotonicNanos();
  }
}
