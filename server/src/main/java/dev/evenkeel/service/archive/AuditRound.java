package dev.evenkeel.service.archive;

import dev.evenkeel.cluster.message.ArchiveMessage;
import dev.evenkeel.cluster.message.MessageHandler;
import dev.evenkeel.cluster.message.Route;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableSettings;
import dev.evenkeel.platform.environment.DamagedObjectException;
import dev.evenkeel.platform.task.Parallel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One round of the audit: some tables and backups, each checked a second time before a finding
/// counts, because the archive changes during the first check. Methods block.
final class AuditRound {
  private static final int CONCURRENCY = 4;
  private static final int FINDINGS_KEPT = 20;

  /// For this multiple of the takeover delay after a split, its last entries may still be on their
  /// way to the archive.
  private static final int SETTLE_FACTOR = 10;

  private final ArchiveContext context;
  private final ArchiveFaults faults;
  private final MessageHandler<ArchiveMessage> archiver;
  private final TableAudit.Sample sample;

  /// The tables, by ID, and the backups that still need a check in the current pass.
  private final Set<Long> tables = new ConcurrentSkipListSet<>();

  private final Set<String> backups = new ConcurrentSkipListSet<>();

  /// Those that the current pass has found damaged.
  private final Set<Long> suspectTables = new ConcurrentSkipListSet<>();

  private final Set<String> suspectBackups = new ConcurrentSkipListSet<>();

  private final AtomicLong objects = new AtomicLong();
  private final Queue<String> findings = new ConcurrentLinkedQueue<>();
  private final AtomicLong findingCount = new AtomicLong();
  private final long startNanos;
  private int passes;

  /// @param archiver receives the repair requests for groups that this process leads
  /// @param isIncluded selects tables by their ID, and backups by the hash of their ID
  AuditRound(
      ArchiveContext context,
      ArchiveFaults faults,
      MessageHandler<ArchiveMessage> archiver,
      LongPredicate isIncluded,
      TableAudit.Sample sample) {
    this.context = context;
    this.faults = faults;
    this.archiver = archiver;
    this.sample = sample;
    this.startNanos = context.time().monotonicNanos();
    promises().keySet().stream().filter(isIncluded::test).forEach(tables::add);
    for (Backup backup : context.backups().inState(Backup.State.AVAILABLE)) {
      if (backup.moment() == null
          && ((backup.isDamaged() && !backup.isSuspect())
              || isIncluded.test(backup.id().hashCode()))) {
        backups.add(backup.id());
      }
    }
  }

  /// A table, and the earliest time to which it must be restorable.
  ///
  /// @param deletedMicros 0 while its partitions exist
  private record Promise(String name, Partitioning table, long sinceMicros, long deletedMicros) {
    boolean isLive() {
      return deletedMicros == 0;
    }
  }

  private Map<Long, Promise> promises() {
    long now = context.time().wallMillis();
    long cutoff =
        context.options().archivesAll()
            ? now - context.options().timing().retention().toMillis()
            : now;
    List<Promise> all = new ArrayList<>();
    context.covered().tables().stream()
        .filter(table -> table.restoreState() == null)
        .forEach(table -> all.add(promise(table, now, cutoff, 0)));
    for (Backup backup : context.backups().all()) {
      if (backup.hasLog() && context.catalogue().owner(backup.table().id()) == null) {
        Promise promise =
            promise(
                backup.table(), now, now, TimeUnit.MILLISECONDS.toMicros(backup.createdMillis()));
        if (promise.sinceMicros < promise.deletedMicros) {
          all.add(promise);
        }
      }
    }
    if (context.options().archivesAll()) {
      all.add(
          new Promise(
              "the catalogue", ArchiveContext.SYSTEM, TimeUnit.MILLISECONDS.toMicros(cutoff), 0));
    }
    all.stream()
        .mapToLong(Promise::sinceMicros)
        .min()
        .ifPresent(
            since -> all.add(new Promise("the transaction ledger", context.ledger(), since, 0)));
    return all.stream()
        .collect(Collectors.toMap(each -> each.table.table(), each -> each, (one, _) -> one));
  }

  private Promise promise(Table table, long now, long cutoff, long deletedMicros) {
    TableSettings.@Nullable Recovery recovery = table.settings().recovery();
    long since =
        recovery == null
            ? cutoff
            : Math.min(cutoff, recovery.earliestMillis(now, context.retention()));
    return new Promise(
        "table " + table.name(),
        table.schema().partitioning(),
        TimeUnit.MILLISECONDS.toMicros(since),
        deletedMicros);
  }

  /// Whether everything has been checked, and every finding reported.
  boolean hasResult() {
    return passes > 1 || isDone();
  }

  /// Whether every finding has also been repaired.
  boolean isDone() {
    return tables.isEmpty() && backups.isEmpty();
  }

  long objects() {
    return objects.get();
  }

  List<String> findings() {
    long more = findingCount.get() - findings.size();
    return Stream.concat(
            findings.stream(), more > 0 ? Stream.of("and " + more + " more") : Stream.empty())
        .toList();
  }

  /// Makes the next pass. After a failure, or while a recent split is incomplete in the archive,
  /// the next call continues with the remaining work.
  void pass(BooleanSupplier isStopped) throws IOException {
    if (isDone()) {
      return;
    }
    Map<Long, Promise> promises = promises();
    tables.retainAll(promises.keySet());
    RegionArchive archive = context.archive();
    if (WriterClaim.hasForeignClaim(archive, context.records())) {
      throw new IOException("timeline " + archive.region() + " holds another history");
    }
    TableAudit.Sample counted =
        (name, micros) -> {
          if (isStopped.getAsBoolean()) {
            throw new UncheckedIOException(new IOException("the node is shutting down"));
          }
          boolean isRead = sample.includes(name, micros);
          objects.addAndGet(isRead && passes == 0 ? 1 : 0);
          return isRead;
        };
    try (ArchiveReader reader = context.readers().open(archive.region())) {
      List<Parallel.Job> jobs = new ArrayList<>();
      tables.forEach(id ->
          jobs.add(() -> auditTable(reader, Objects.requireNonNull(promises.get(id)), counted)));
      backups.forEach(id -> jobs.add(() -> auditBackup(id, counted)));
      Parallel.run(
          context.environment().tasks(), context.telemetry().bugs(), "audit", CONCURRENCY, jobs);
    }
    if (!tables.isEmpty()) {
      return;
    }
    tables.addAll(suspectTables);
    backups.addAll(suspectBackups);
    suspectTables.clear();
    suspectBackups.clear();
    passes++;
  }

  private void auditTable(ArchiveReader reader, Promise promise, TableAudit.Sample counted)
      throws IOException {
    Duration settling = context.options().timing().takeoverDelay().multipliedBy(SETTLE_FACTOR);
    long settled = context.time().wallMicros() - TimeUnit.MICROSECONDS.convert(settling);
    List<TableAudit.Damage> all =
        new TableAudit(reader, promise.table, promise.sinceMicros, Long.MAX_VALUE, counted).run();
    List<TableAudit.Damage> found =
        all.isEmpty()
            ? all
            : new TableAudit(reader, promise.table, promise.sinceMicros, settled, sample).run();
    if (found.size() < all.size()
        && context.time().monotonicNanos() - startNanos < 2 * settling.toNanos()) {
      // It is too early to tell whether the children of a split are damaged.
      return;
    }
    found = stillPromised(promise, found);
    for (TableAudit.Damage damage : passes == 0 ? List.<TableAudit.Damage>of() : found) {
      repair(reader.archive(), promise, damage);
    }
    if (passes == 0) {
      listKnownGaps(reader.coverage(), promise);
    }
    // A replaced snapshot stays damaged until it expires, but a later one repairs its partition.
    if (found.stream()
        .anyMatch(each -> passes == 0 || !each.isReplaced() || each.gap().to() == Gap.OPEN)) {
      suspectTables.add(promise.table.table());
    }
    if (!found.isEmpty() && passes == 1) {
      report(describe(promise, found));
    }
    tables.remove(promise.table.table());
    context.telemetry().probes().hit("archive.audited");
  }

  /// The retention period moves on during a long pass, and the cleaner deletes what has left it.
  private List<TableAudit.Damage> stillPromised(Promise promise, List<TableAudit.Damage> found) {
    @Nullable Promise now = found.isEmpty() ? null : promises().get(promise.table.table());
    return found.stream().filter(each -> now != null && each.gap().to() > now.sinceMicros).toList();
  }

  /// Lists the recorded gaps in a promised period. They raised the alarm when they arose.
  private void listKnownGaps(Coverage coverage, Promise promise) throws IOException {
    long since = Math.max(promise.sinceMicros, context.records().cached().timeline().sinceMicros());
    List<Gap> clockGaps = Gap.merged(coverage.gaps(Gap.CLOCK));
    for (long group : promise.table.numbers()) {
      long replaced =
          coverage.gaps(group).isEmpty()
              ? Gap.OPEN
              : coverage.archive().replacedFrom(promise.table, group);
      coverage.gaps(group).stream()
          // The snapshots of its children end the last gap of a split group.
          .map(gap -> gap.to() == Gap.OPEN ? new Gap(group, gap.slot(), gap.from(), replaced) : gap)
          .filter(
              gap -> gap.to() != Gap.OPEN && gap.from() >= since && gap.contains(gap.from() + 1))
          // A wrong clock can place the start of archiving in the period. No log is lost then.
          .filter(gap -> gap.slot() > 0 || coverage.hasParent(promise.table, group))
          .filter(gap -> gap.slot() > 0 || clockGaps.stream().noneMatch(gap::isWithin))
          .filter(gap -> promise.table.table() != context.ledger().table() || concernsATable(gap))
          .forEach(gap -> list("known gap in " + promise.name + ": " + gap.describe()));
    }
    // A clock that was ahead can date a deletion from an earlier timeline into this one.
    boolean isMisdated =
        clockGaps.stream().anyMatch(gap -> gap.contains(promise.deletedMicros))
            && promise.table.groups().stream().allMatch(group -> coverage.lastSlot(group) == 0);
    if (promise.deletedMicros > since
        && !isMisdated
        && !promise.table.groups().stream().map(coverage::gaps).allMatch(Gap::isIntactEnd)) {
      list(
          "known gap in the deleted "
              + promise.name
              + ": its last writes cannot be restored from the log");
    }
    if (promise.table.table() == context.ledger().table()) {
      clockGaps.stream()
          .filter(gap -> gap.to() > since)
          .forEach(gap -> list("known gap in all tables: " + gap.describe()));
    }
  }

  /// The ledger is not archived while no table is, and nothing needs it for those times. A restore
  /// reads the ledger at a later time than the table.
  private boolean concernsATable(Gap ofLedger) {
    return promises().values().stream()
        .filter(each -> each.table.table() != context.ledger().table())
        .anyMatch(each ->
            each.sinceMicros + Coverage.LEDGER_LOOKAHEAD < ofLedger.to()
                && (each.isLive()
                    || ofLedger.from() < each.deletedMicros + Coverage.LEDGER_LOOKAHEAD));
  }

  private static String describe(Promise promise, List<TableAudit.Damage> all) {
    List<TableAudit.Damage> found = all.stream().filter(each -> !each.isReplaced()).toList();
    if (found.isEmpty()) {
      return promise.name
          + " can still be restored, but from an earlier snapshot; partition "
          + all.getFirst().gap().group()
          + ": "
          + all.getFirst().cause();
    }
    TableAudit.Damage first = found.getFirst();
    long from =
        Math.max(
            promise.sinceMicros,
            found.stream().mapToLong(each -> each.gap().from()).min().orElseThrow());
    long to = found.stream().mapToLong(each -> each.gap().to()).max().orElseThrow();
    return promise.name
        + " cannot be restored to times from "
        + time(from)
        + (to != Gap.OPEN ? " to " + time(to) : promise.isLive() ? " to its next snapshot" : " on")
        + "; partition "
        + first.gap().group()
        + ": "
        + first.cause();
  }

  private static Instant time(long micros) {
    return Instant.ofEpochSecond(TimeUnit.MICROSECONDS.toSeconds(micros));
  }

  /// Records the gap, or has the group's leader record it and end it with a snapshot. A snapshot
  /// that an earlier one replaces leaves no gap.
  private void repair(RegionArchive archive, Promise promise, TableAudit.Damage damage)
      throws IOException {
    Gap gap = damage.gap();
    if (gap.to() != Gap.OPEN || !promise.isLive() || !promise.table.has(gap.group())) {
      if (!damage.isReplaced()) {
        gap.write(archive);
      }
      return;
    }
    ArchiveMessage request =
        new ArchiveMessage.Repair(
            archive.region(), gap.group(), gap.slot(), damage.isReplaced() ? Gap.OPEN : gap.from());
    @Nullable Route route = context.localNodes().routes().find(gap.group());
    if (context.localNodes().leader(gap.group()) != null) {
      archiver.onMessage(context.localNodes().self(), request);
    } else if (route != null && route.leader() != context.localNodes().self()) {
      context.localNodes().messenger().send(route.leader(), request);
    }
  }

  private void auditBackup(String id, TableAudit.Sample counted) throws IOException {
    @Nullable Backup backup = context.backups().find(id);
    if (backup != null && backup.state() == Backup.State.AVAILABLE) {
      String problem = damage(backup, counted);
      if (!problem.isEmpty() && passes == 0) {
        suspectBackups.add(id);
      } else {
        @Nullable Backup marked = context.backups().change(id, now -> now.withDamage(problem));
        if (marked != null && marked.isDamaged() && !problem.isEmpty()) {
          report(
              "backup "
                  + backup.name()
                  + " of table "
                  + backup.table().name()
                  + " ("
                  + id
                  + ") is damaged: "
                  + problem);
        }
      }
    }
    backups.remove(id);
  }

  /// Returns an empty string if the backup is intact.
  private String damage(Backup backup, TableAudit.Sample counted) throws IOException {
    long micros =
        backup.isDamaged()
            ? Long.MAX_VALUE
            : TimeUnit.MILLISECONDS.toMicros(backup.createdMillis());
    try {
      for (Backup.Part part : backup.parts()) {
        ChunkedObject.check(
            context.objects(),
            part.prefix(),
            part.chunks(),
            name -> counted.includes(name, micros));
      }
      return "";
    } catch (DamagedObjectException e) {
      return String.valueOf(e.getMessage());
    }
  }

  private void list(String finding) {
    if (findingCount.incrementAndGet() <= FINDINGS_KEPT) {
      findings.add(finding);
    }
  }

  private void report(String finding) {
    list(finding);
    faults.alarm(ArchiveFaults.Kind.AUDIT, finding);
  }
}
