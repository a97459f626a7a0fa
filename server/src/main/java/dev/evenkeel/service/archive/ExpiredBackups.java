package dev.evenkeel.service.archive;

import dev.evenkeel.cluster.catalogue.DeletionMarks;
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
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Finds the backups whose retention has ended: those of schedules, the final backups of deleted
/// tables, and the records of failed ones. Methods block.
///
/// @param schedules supplies the backup schedules that may delete their backups
record ExpiredBackups(ArchiveContext context, Supplier<List<BackupSchedule>> schedules) {
  /// Grace period for a point-in-time backup, whose target table is created right after it.
  private static final Duration TARGET_TABLE_GRACE = Duration.ofMinutes(1);

  /// Deletes the hidden backups through which restores and transfers have passed their items. They
  /// are copies of data that exists elsewhere, so they need no wait.
  void deleteTemporary() {
    for (Backup backup : context.backups().all()) {
      if (backup.moment() != null
          && !backup.hasFailed()
          && context.trustedTime().hasLasted(backup.createdMillis(), TARGET_TABLE_GRACE)
          && !isInUse(backup)) {
        delete(backup);
      }
    }
  }

  void sweep(DeferredDeletion deletion) throws IOException {
    List<BackupSchedule> active = schedules.get();
    List<Backup> all = context.backups().all();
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
                _ -> delete(backup)));
      }
    }
    for (BackupSchedule schedule : active) {
      candidates.addAll(candidates(schedule, all, now));
    }
    Set<String> existing = all.stream().map(DeletionMarks::id).collect(Collectors.toSet());
    deletion.sweep(DeletionMarks::isBackup, candidates, existing::contains);
  }

  private List<Candidate> candidates(BackupSchedule schedule, List<Backup> all, long now) {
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
                  delete(backup);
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

  /// Does nothing while a job uses the backup. A restore creates its table and then touches the
  /// backup's record, so either this check sees the table or the restore sees the deletion.
  private void delete(Backup backup) {
    context
        .backups()
        .change(
            backup.id(),
            now -> {
              context.catalogue().refresh();
              return isInUse(now) ? now : now.with(Backup.State.DELETED);
            });
  }

  private boolean isInUse(Backup backup) {
    return context.catalogue().tables().stream()
            .map(Table::restoreState)
            .anyMatch(each -> each != null && each.backup().equals(backup.id()))
        || context.transfers().all().stream()
            .anyMatch(each -> each.isRunning() && backup.id().startsWith(each.id()));
  }
}
