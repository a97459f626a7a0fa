package dev.evenkeel.service.archive;

import dev.evenkeel.cluster.catalogue.DeletionMarks;
import dev.evenkeel.cluster.catalogue.SystemRecord.Stored;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.BackupSchedule;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.deletion.Candidate;
import dev.evenkeel.platform.deletion.DeferredDeletion;
import dev.evenkeel.platform.environment.DamagedObjectException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Finds the backups whose retention has ended: those of schedules, the final backups of deleted
/// tables, and the records of failed ones. Methods block.
///
/// @param schedules supplies the backup schedules that may delete their backups
record ExpiredBackups(ArchiveContext context, Supplier<List<BackupSchedule>> schedules) {
  /// Grace period for a point-in-time backup, whose target table is created right after it.
  private static final Duration TARGET_TABLE_GRACE = Duration.ofMinutes(1);

  private interface Deleter {
    void delete(Backup backup) throws IOException;
  }

  /// Deletes the hidden backups through which restores and transfers have passed their items. They
  /// are copies of data that exists elsewhere, so they need no wait.
  void deleteTemporary() {
    for (Stored<Backup> seen : context.backups().records()) {
      Backup backup = seen.value();
      if (backup.moment() != null
          && backup.state() != Backup.State.DELETED
          && context.trustedTime().hasLasted(backup.createdMillis(), TARGET_TABLE_GRACE)
          && !isInUse(backup)) {
        var _ = tryDelete(seen);
      }
    }
  }

  void sweep(DeferredDeletion deletion) throws IOException {
    List<BackupSchedule> active = schedules.get();
    // The records are the fencing tokens, so they are read before any mark is claimed.
    Map<String, Stored<Backup>> records =
        context.backups().records().stream()
            .collect(Collectors.toMap(each -> each.value().id(), Function.identity()));
    List<Backup> all =
        records.values().stream()
            .map(Stored::value)
            .sorted(Comparator.comparing(Backup::id))
            .toList();
    Deleter deleter = backup -> delete(Objects.requireNonNull(records.get(backup.id())));
    long now = context.trustedTime().wallMillis();
    List<Candidate> candidates = new ArrayList<>();
    for (Backup backup : all) {
      boolean isFinal = backup.isFinal() && backup.state() != Backup.State.DELETED;
      if ((isFinal || backup.hasFailed()) && now > backup.expiresMillis(context.retention())) {
        String what = backup.hasFailed() ? "the record of a failed job" : "the final backup";
        candidates.add(
            new Candidate(
                DeletionMarks.id(backup),
                what + " of table " + backup.table().name() + ", from " + time(backup),
                Candidate.WHOLE,
                _ -> deleter.delete(backup)));
      }
    }
    for (BackupSchedule schedule : active) {
      candidates.addAll(candidates(schedule, all, now, deleter));
    }
    Set<String> existing = all.stream().map(DeletionMarks::id).collect(Collectors.toSet());
    deletion.sweep(DeletionMarks::isBackup, candidates, existing::contains);
  }

  private List<Candidate> candidates(
      BackupSchedule schedule, List<Backup> all, long now, Deleter deleter) {
    List<Backup> expired = schedule.expired(all, now);
    Set<String> expiredIds = expired.stream().map(Backup::id).collect(Collectors.toSet());
    Map<Long, List<Backup>> remaining =
        all.stream()
            .filter(
                each -> schedule.owns(each) && !each.isDamaged() && !expiredIds.contains(each.id()))
            .collect(Collectors.groupingBy(each -> each.table().id()));
    Set<String> verified = new HashSet<>();
    List<Candidate> candidates = new ArrayList<>();
    for (Backup backup : expired) {
      List<Backup> others = remaining.getOrDefault(backup.table().id(), List.of());
      candidates.add(
          new Candidate(
              DeletionMarks.id(backup),
              "backup "
                  + backup.name()
                  + " of table "
                  + backup.table().name()
                  + ", from "
                  + time(backup),
              Candidate.WHOLE,
              _ -> {
                // The audit may not have found the damage of the only backup that would remain.
                if (others.size() == 1 && !verified.contains(others.getFirst().id())) {
                  readBack(others.getFirst());
                  verified.add(others.getFirst().id());
                }
                if (hasStillExpired(backup)) {
                  deleter.delete(backup);
                }
              }));
    }
    return candidates;
  }

  /// A sweep can take long, and an operator may meanwhile have changed the schedule or deleted the
  /// newer backups.
  private boolean hasStillExpired(Backup backup) {
    return schedules.get().stream()
        .filter(schedule -> schedule.owns(backup))
        .flatMap(schedule ->
            schedule.expired(context.backups().all(), context.trustedTime().wallMillis()).stream())
        .anyMatch(each -> each.id().equals(backup.id()));
  }

  private void readBack(Backup backup) throws IOException {
    try {
      for (Backup.Part part : backup.parts()) {
        ChunkedObject.check(context.objects(), part.prefix(), part.chunks(), _ -> true);
      }
    } catch (DamagedObjectException e) {
      // The audit marks the backup, and an older one then counts as the newest good one.
      context.records().requestAudit();
      throw e;
    }
  }

  private static Instant time(Backup backup) {
    return Instant.ofEpochSecond(backup.createdMillis() / 1_000);
  }

  private void delete(Stored<Backup> seen) throws IOException {
    if (!tryDelete(seen)) {
      throw new IOException(
          "backup "
              + seen.value().name()
              + " or its schedule changed during the cleanup; the next cleanup checks it again");
    }
  }

  /// Does nothing while a job uses the backup. A restore creates its table and then touches the
  /// backup's record, so either this check sees the table or the deletion fails.
  ///
  /// @return false if the record has been written since it was read
  private boolean tryDelete(Stored<Backup> seen) {
    context.catalogue().refresh();
    return isInUse(seen.value()) || context.backups().expire(seen);
  }

  private boolean isInUse(Backup backup) {
    return context.catalogue().tables().stream()
            .map(Table::restoreState)
            .anyMatch(each -> each != null && each.backup().equals(backup.id()))
        || context.transfers().all().stream()
            .anyMatch(each -> each.isRunning() && backup.id().startsWith(each.id()));
  }
}
