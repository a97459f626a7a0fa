package dev.evenkeel.control.fleet;

import dev.evenkeel.cluster.catalogue.BackupStore;
import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.DeletionMarks;
import dev.evenkeel.cluster.catalogue.IamEntity;
import dev.evenkeel.cluster.catalogue.IamStore;
import dev.evenkeel.cluster.catalogue.RemovedKeys;
import dev.evenkeel.cluster.catalogue.RestoreReceipts;
import dev.evenkeel.cluster.catalogue.ScheduleStore;
import dev.evenkeel.cluster.catalogue.SystemTableSnapshot;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.BackupSchedule;
import dev.evenkeel.data.model.GlobalDefinition;
import dev.evenkeel.data.model.GlobalTable;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.deletion.Mark;
import dev.evenkeel.service.archive.ArchivedRegions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Creates the resources of one region restore, except those that exist in this cluster or were
/// deleted in it; see [RestoreReceipts]. Methods block.
final class RestoredResources {
  private final Catalogue catalogue;
  private final IamStore identities;
  private final BackupStore backups;
  private final DeletionMarks marks;
  private final RestoreReceipts receipts;
  private final @Nullable Long atMillis;
  private final boolean isDryRun;

  /// The keys of the resources that an earlier release has restored without receipts.
  private final Set<String> unrecorded = new HashSet<>();

  private final List<String> deleted = new ArrayList<>();
  private final List<String> gone = new ArrayList<>();
  private final List<String> regional = new ArrayList<>();
  private final List<String> schedules = new ArrayList<>();
  private int entityCount;

  /// @param atMillis the time that the operator has chosen, if any
  RestoredResources(
      Catalogue catalogue,
      IamStore identities,
      BackupStore backups,
      DeletionMarks marks,
      @Nullable Long atMillis,
      boolean isDryRun) {
    this.catalogue = catalogue;
    this.identities = identities;
    this.backups = backups;
    this.marks = marks;
    this.receipts = catalogue.receipts();
    this.atMillis = atMillis;
    this.isDryRun = isDryRun;
  }

  /// Restores the IAM entities and backups. Call this first.
  ///
  /// @param newest the source's latest state
  /// @param access the latest state of the source's cluster, so that an earlier time or timeline
  ///   does not undo a revocation
  /// @param tables the source's tables at the restored time
  void restoreIamAndBackups(
      SystemTableSnapshot newest,
      SystemTableSnapshot access,
      List<Table> tables,
      ArchivedRegions archive)
      throws IOException {
    List<IamEntity> entities = IamStore.entities(access);
    List<Backup> available =
        new BackupStore(newest)
            .inState(Backup.State.AVAILABLE).stream()
                .filter(backup -> backup.moment() == null)
                .toList();
    identities.refresh();
    recordEarlierRestore(entities, available, tables);
    if (!isDryRun) {
      var _ = identities.addRemovedKeys(new RemovedKeys(access).all());
      Set<String> existing = new HashSet<>();
      entities.forEach(each -> existing.add(RestoreReceipts.key(each)));
      available.forEach(each -> existing.add(RestoreReceipts.key(each)));
      Stream.concat(newest.tables().stream(), tables.stream())
          .forEach(each -> existing.add(RestoreReceipts.key(each)));
      receipts.inherit(newest, existing);
    }
    for (IamEntity entity : entities) {
      String key = RestoreReceipts.key(entity);
      if (identities.view().find(entity.kind(), entity.name()) != null) {
        close(key);
      } else if (createOnce(key, null, () -> identities.create(entity))) {
        entityCount++;
      } else {
        deleted.add(entity.kind().resourceType() + " " + entity.name());
      }
    }
    for (Backup backup : available) {
      if (!receipts.has(RestoreReceipts.key(backup)) && archive.isGone(backup)) {
        // Its objects were deleted before the deletion reached the archived log.
        gone.add(backup.name());
      } else if (backups.find(backup.id()) == null
          && !createOnce(RestoreReceipts.key(backup), null, () -> inherit(backup, newest))) {
        deleted.add("backup " + backup.name());
      }
    }
  }

  /// A backup that the operator has kept in the source must not expire here.
  private void inherit(Backup backup, SystemTableSnapshot source) {
    @Nullable Mark mark = new DeletionMarks(source).find(DeletionMarks.id(backup));
    if (mark != null && mark.isKept()) {
      var _ = marks.replace(mark.id(), null, mark);
    }
    backups.add(backup.inherited());
  }

  void restoreSchedules(SystemTableSnapshot newest, Consumer<BackupSchedule> add) {
    for (BackupSchedule schedule : new ScheduleStore(newest).all()) {
      if (createOnce(RestoreReceipts.key(schedule), null, () -> add.accept(schedule))) {
        schedules.add(schedule.name());
      }
    }
  }

  /// A resource of the source that is here without a receipt shows that an earlier release has
  /// restored the region. All that is missing then counts as deleted.
  private void recordEarlierRestore(
      List<IamEntity> entities, List<Backup> available, List<Table> tables) {
    Map<String, Boolean> isHere = new LinkedHashMap<>();
    for (IamEntity entity : entities) {
      @Nullable IamEntity own = identities.view().find(entity.kind(), entity.name());
      isHere.put(RestoreReceipts.key(entity), own != null && own.id().equals(entity.id()));
    }
    available.forEach(
        each -> isHere.put(RestoreReceipts.key(each), backups.find(each.id()) != null));
    tables.stream()
        .filter(Table::servesClients)
        .forEach(each -> isHere.put(RestoreReceipts.key(each), isHere(each)));
    isHere.keySet().removeIf(receipts::has);
    if (isHere.containsValue(true)) {
      unrecorded.addAll(isHere.keySet());
      // The missing ones come first, so that an interruption leaves the evidence.
      isHere.entrySet().stream()
          .sorted(Map.Entry.comparingByValue())
          .forEach(each -> close(each.getKey()));
    }
  }

  private boolean isHere(Table source) {
    @Nullable Table own = catalogue.find(source.name());
    return own != null && own.identity().uuid().equals(source.identity().uuid());
  }

  /// Restores a table unless it must be skipped.
  ///
  /// @return why the table is skipped, or null
  @Nullable String restore(Table source, Runnable begin) {
    String key = RestoreReceipts.key(source);
    @Nullable Table own = catalogue.find(source.name());
    if (own != null) {
      if (isHere(source)) {
        close(key);
        if (own.global() == null) {
          noteIfGlobal(source);
        }
      }
      return "exists";
    }
    if (!createOnce(key, atMillis, begin)) {
      return "deleted since it was restored, pass a new time with --at to restore it again";
    }
    noteIfGlobal(source);
    return null;
  }

  /// Whether a skipped table should be in this cluster, and is not.
  boolean isMissing(Table source) {
    return source.status() != Table.Status.DELETING && !source.isInternal() && !isHere(source);
  }

  private void noteIfGlobal(Table source) {
    @Nullable GlobalTable global = source.global();
    if (global != null) {
      regional.add(
          source.name()
              + global.peers().stream()
                  .map(GlobalDefinition.Replica::region)
                  .collect(Collectors.joining(", ", " (had replicas in ", ")")));
    }
  }

  /// Returns false if the resource has been deleted in this cluster.
  private boolean createOnce(String key, @Nullable Long time, Runnable create) {
    if (unrecorded.contains(key) || !receipts.allows(key, time)) {
      return false;
    }
    if (!isDryRun) {
      receipts.open(key, time);
      create.run();
      close(key);
    }
    return true;
  }

  private void close(String key) {
    if (!isDryRun) {
      receipts.close(key, atMillis);
    }
  }

  /// Returns the clauses that follow the tables in the summary of the restore.
  String summary() {
    return (entityCount == 0 ? "" : "; IAM users, roles, policies and providers: " + entityCount)
        + (schedules.isEmpty()
            ? ""
            : "; backup schedules, which start paused: "
                + String.join(", ", schedules)
                + " (see 'evenkeel backup resume')")
        + (deleted.isEmpty()
            ? ""
            : "; deleted since they were restored: " + String.join(", ", deleted))
        + (gone.isEmpty()
            ? ""
            : "; backups that are no longer in the archive: " + String.join(", ", gone))
        + (regional.isEmpty()
            ? ""
            : "; global tables that become regional: "
                + String.join(", ", regional)
                + ". They do not replicate. To rejoin a surviving replica, run 'evenkeel replicas remove-lost'"
                + " there, copy any items that it is missing, delete the restored table, pair the"
                + " regions again and run 'evenkeel replicas add'");
  }
}
