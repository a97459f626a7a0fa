package dev.evenkeel.node.wiring;

import dev.evenkeel.cluster.catalogue.IamStore;
import dev.evenkeel.cluster.catalogue.TransferStore;
import dev.evenkeel.cluster.message.ArchiveProgress;
import dev.evenkeel.cluster.message.ArchiveReport;
import dev.evenkeel.control.autoadmin.Autoadmin;
import dev.evenkeel.control.backups.ExpiredDataOperations;
import dev.evenkeel.control.backups.RestoreFromSource;
import dev.evenkeel.control.backups.ScheduleOperations;
import dev.evenkeel.control.backups.ScheduleRunner;
import dev.evenkeel.control.backups.TimelineDeletion;
import dev.evenkeel.control.fleet.RegionRestorer;
import dev.evenkeel.control.fleet.RestoredKeys;
import dev.evenkeel.control.status.ArchiveStatus;
import dev.evenkeel.control.status.BackupAges;
import dev.evenkeel.control.status.DisasterStatus;
import dev.evenkeel.control.status.RecoveryPoint;
import dev.evenkeel.control.trigger.Triggers;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.admin.AdminOperation;
import dev.evenkeel.frontend.api.backup.BackupActions;
import dev.evenkeel.frontend.api.backup.BackupOperations;
import dev.evenkeel.frontend.api.backup.DeletedTableRecovery;
import dev.evenkeel.frontend.api.capacity.TableAdmission;
import dev.evenkeel.frontend.api.table.PolicyRules;
import dev.evenkeel.frontend.api.table.TableService;
import dev.evenkeel.frontend.auth.KeyEscrow;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.service.archive.ArchiveGuard;
import dev.evenkeel.service.archive.ArchiveOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Connects backups, restores, exports and imports to the archive. Without an archive, their
/// operations still exist, and return an error.
final class BackupWiring {
  private final Foundation base;
  private final @Nullable ArchiveWiring archiving;
  private final Autoadmin autoadmin;
  private final Triggers triggers;
  private final TransferWiring transfers;

  BackupWiring(
      Foundation base, @Nullable ArchiveWiring archiving, Autoadmin autoadmin, Triggers triggers) {
    this.base = base;
    this.archiving = archiving;
    this.autoadmin = autoadmin;
    this.triggers = triggers;
    this.transfers = new TransferWiring(base.transfers);
  }

  TransferStore transfers() {
    return transfers.store();
  }

  @Nullable ArchiveGuard guard() {
    return archived(ArchiveWiring::guard);
  }

  ScheduleRunner startSchedules(TableService tables) {
    ScheduleRunner schedules =
        new ScheduleRunner(
            base.region,
            base.system,
            new BackupActions(tables, backupArchive()),
            tables.ids()::next);
    base.runner.start(schedules.task());
    return schedules;
  }

  DisasterStatus startArchive(ScheduleRunner schedules, TableAdmission admission) {
    @Nullable ArchiveOptions log =
        base.options.archive() == null ? null : base.options.archive().log();
    Clock time = base.nodes.peers().time();
    Duration interval =
        Objects.requireNonNullElse(log, ArchiveOptions.DEFAULT).timing().archiveInterval();
    RecoveryPoint point = new RecoveryPoint(base.catalogue, time, interval);
    base.nodes.first().dispatcher().register(ArchiveProgress.class, point);
    BackupAges backups =
        new BackupAges(base.catalogue, autoadmin.backups(), schedules::known, time);
    base.runner.start(backups.task());
    Supplier<@Nullable ArchiveReport> report =
        archiving == null
            ? () -> null
            : !base.storesReplicas()
                ? archiving::routerReport
                : archiving.start(
                    autoadmin,
                    transfers.store(),
                    transfers.worker(base.runner, archiving.buckets(), base.router, admission),
                    schedules,
                    point);
    if (archiving != null) {
      base.runner.start(archiving.guard().task());
      if (base.storesReplicas()
          && Objects.requireNonNull(base.options.archive()).log().archivesAll()) {
        startKeyEscrow(escrow(archiving));
      }
    }
    Supplier<@Nullable ArchiveReport> sent = () -> base.isMultiProcess ? report.get() : null;
    base.nodes.forEach(node -> node.peers().setArchiveReportSource(sent));
    return new DisasterStatus(
        new ArchiveStatus(base.nodes, report), point, backups, base.zones, log);
  }

  @Nullable RegionRestorer restorer(IamStore identities, ScheduleRunner schedules) {
    return archived(archive ->
        archive.restorer(
            autoadmin,
            base.arns,
            identities,
            new RestoredKeys(escrow(archive), base.options.iam().issuer(), !base.storesReplicas()),
            triggers,
            schedules));
  }

  List<Operation> operations(TableService tables, PolicyRules policies) {
    List<Operation> all = new ArrayList<>(BackupOperations.of(tables, backupArchive()));
    all.addAll(transfers.operations(tables, policies, archiving, backupArchive()));
    return all;
  }

  List<? extends AdminOperation> adminOperations(TableService tables, ScheduleRunner schedules) {

    Clock time = base.nodes.peers().time();
    return Stream.of(
            new ScheduleOperations(schedules, base.catalogue, time).all(),
            new ExpiredDataOperations(archived(ArchiveWiring::marks)).all(),
            List.of(
                TimelineDeletion.operation(archived(this::newTimelineDeletion)),
                new RestoreFromSource(
                    archived(ArchiveWiring::regions),
                    tables,
                    base.system,
                    autoadmin.backups(),
                    time)))
        .flatMap(List::stream)
        .toList();
  }

  private TimelineDeletion newTimelineDeletion(ArchiveWiring archive) {
    return new TimelineDeletion(
        archive.objects(),
        archive.regions(),
        base.startupState.archiveRecords(),
        base.catalogue,
        base.system,
        escrow(archive),
        base.nodes::trustedTime);
  }

  private KeyEscrow escrow(ArchiveWiring archive) {
    return new KeyEscrow(base.options.iam().keys(), archive.objects());
  }

  private void startKeyEscrow(KeyEscrow escrow) {
    base.runner.start(
        BackgroundTask.every(
            "access-key-escrow",
            Duration.ofSeconds(1),
            () ->
                escrow.save(
                    () -> RestoredKeys.region(base.system),
                    NodeIdentity.node(base.nodes.self()),
                    base.options.encryption().writingKey())));
  }

  DeletedTableRecovery deletedTables() {
    return new DeletedTableRecovery(backupArchive());
  }

  private BackupOperations.@Nullable Archive backupArchive() {
    return archived(archive -> archive.forBackups(autoadmin));
  }

  /// Returns a part of the archive's wiring, or null if the process has no archive.
  private <T> @Nullable T archived(Function<ArchiveWiring, @Nullable T> part) {
    return archiving == null ? null : part.apply(archiving);
  }
}
