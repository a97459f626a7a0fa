package dev.evenkeel.control.autoadmin;

import dev.evenkeel.cluster.catalogue.BackupStore;
import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.DeletedTables;
import dev.evenkeel.cluster.catalogue.JobStore;
import dev.evenkeel.cluster.catalogue.ScalingStore;
import dev.evenkeel.cluster.catalogue.ScrubStore;
import dev.evenkeel.cluster.catalogue.SystemTable;
import dev.evenkeel.cluster.catalogue.Tombstones;
import dev.evenkeel.cluster.catalogue.UnusedPages;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.control.autoadmin.balance.Rebalancer;
import dev.evenkeel.control.autoadmin.scaling.ScalingLoop;
import dev.evenkeel.control.autoadmin.scaling.WarmThroughputRecorder;
import dev.evenkeel.control.autoadmin.split.LedgerSplitter;
import dev.evenkeel.control.autoadmin.split.LoadSplitter;
import dev.evenkeel.control.autoadmin.split.PreSplitter;
import dev.evenkeel.control.autoadmin.split.SizeSplitter;
import dev.evenkeel.control.autoadmin.split.SplitCoordinator;
import dev.evenkeel.control.autoadmin.split.SplitParentCleaner;
import dev.evenkeel.control.autoadmin.table.DeletedTableCleaner;
import dev.evenkeel.control.autoadmin.table.LedgerBootstrap;
import dev.evenkeel.control.autoadmin.table.OrphanReplicaCleaner;
import dev.evenkeel.control.autoadmin.table.RegionPartitionAdmin;
import dev.evenkeel.control.autoadmin.table.TableLifecycle;
import dev.evenkeel.control.membership.NodeRegistry;
import dev.evenkeel.control.membership.RegionView;
import dev.evenkeel.control.membership.Surveyor;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.RetentionLimits;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.task.Backoff;
import dev.evenkeel.platform.task.TaskRunner;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.LocalNodes;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Assembles and starts the autoadmin loops. They run only in processes that store replicas.
public final class Autoadmin {
  /// A deletion waits this long for a small backup, because the step's next attempt is a second
  /// away.
  private static final Duration SHORT_BACKUP = Duration.ofMillis(200);

  private static final Backoff BACKUP_POLLS = Backoff.ofMillis(1, 20);

  private final Setup setup;
  private final DeletedTables deleted;
  private final BackupStore backups;
  private final ScalingStore scalingStore;
  private final RegionPartitionAdmin partitions;
  private final SplitCoordinator splits;
  private final JobStore jobs;
  private final Surveyor surveyor;

  /// The dependencies of the loops.
  ///
  /// @param partitionBytesMax the size above which a partition is split; 0 for no limit
  /// @param rebalances whether to rebalance across nodes; false if all nodes share one process
  /// @param archive waits briefly for a table that is being deleted to be fully archived, and
  ///   returns false while the deletion must wait for more of its log; null if there is no archive
  /// @param isHeld whether a test wants a table to keep its state for now
  public record Setup(
      Environment environment,
      RegionView region,
      RequestRouter router,
      SystemTable items,
      Tombstones tombstones,
      ScrubStore scrubs,
      Supplier<Long> partitionBytesMax,
      RetentionLimits retention,
      boolean rebalances,
      @Nullable BiPredicate<Table, Long> archive,
      Predicate<Table> isHeld) {}

  public Autoadmin(Setup setup) {
    this.setup = setup;
    this.deleted = new DeletedTables(setup.items);
    this.backups = new BackupStore(setup.items);
    this.scalingStore = new ScalingStore(setup.items);
    this.partitions =
        new RegionPartitionAdmin(
            setup.region.localNodes(),
            setup.router,
            setup.items,
            setup.tombstones,
            setup.region.zones(),
            setup.environment.tasks());
    this.splits =
        new SplitCoordinator(
            setup.region.peers().time(), setup.region.catalogue(), partitions, setup.tombstones);
    this.jobs =
        new JobStore(setup.items, setup.environment.clock(), setup.retention.counts().endedJobs());
    this.surveyor = new Surveyor(setup.region, deleted, setup.tombstones);
  }

  /// Whether deleting the table must wait for a backup or for the archive. Starts a final backup if
  /// the table has point-in-time recovery.
  private boolean isBeingBackedUp(Table table) {
    @Nullable BiPredicate<Table, Long> archive = setup.archive;
    if (archive == null) {
      return false;
    }
    long neededMicros =
        backupsInProgress(table)
            .map(Backup::moment)
            .filter(Objects::nonNull)
            .mapToLong(moment -> moment.cut() == null ? moment.micros() : Long.MAX_VALUE)
            .max()
            .orElse(0);
    if (!archive.test(table, neededMicros)) {
      return true;
    }
    if (table.settings().recovery() != null && table.restoreState() == null) {
      backups.addFinalBackup(table, setup.region.peers().time().wallMillis());
    }
    try {
      return !BACKUP_POLLS.await(
          setup.environment.tasks(),
          SHORT_BACKUP,
          () -> backupsInProgress(table).allMatch(each -> each.moment() != null));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return true;
    }
  }

  /// Includes the backups that point-in-time restores build from the archived log.
  private Stream<Backup> backupsInProgress(Table table) {
    return backups.inState(Backup.State.CREATING).stream()
        .filter(each -> each.table().identity().uuid().equals(table.identity().uuid()));
  }

  public BackupStore backups() {
    return backups;
  }

  /// Returns the store of auto scaling settings.
  public ScalingStore scalingStore() {
    return scalingStore;
  }

  public RegionPartitionAdmin partitions() {
    return partitions;
  }

  public DeletedTables deleted() {
    return deleted;
  }

  public SplitCoordinator splits() {
    return splits;
  }

  public ScrubStore scrubs() {
    return setup.scrubs;
  }

  public Surveyor surveyor() {
    return surveyor;
  }

  public JobStore jobs() {
    return jobs;
  }

  /// Starts the loops.
  ///
  /// @param dropConditions conditions that must all hold before a split parent is dropped
  public void start(
      TaskRunner runner,
      NodeRegistry nodeRegistry,
      List<Predicate<StorageReplica>> dropConditions) {
    RegionView region = setup.region;
    LocalNodes nodes = region.localNodes();
    Catalogue catalogue = region.catalogue();
    Clock clock = setup.environment.clock();
    new TableLifecycle(
            nodes::trustedTime, catalogue, deleted, partitions, this::isBeingBackedUp, setup.isHeld)
        .start(setup.environment, runner);
    runner.start(
        new DeletedTableCleaner(nodes::trustedTime, deleted, partitions, setup.retention).task());
    runner.start(new UnusedPages(setup.items, clock::monotonicNanos, setup.retention).task());
    runner.start(new LedgerBootstrap(region, partitions).task());
    runner.start(new OrphanReplicaCleaner(nodes, catalogue, setup.tombstones).task());
    splits.start(setup.environment, runner);
    runner.start(
        new SizeSplitter(nodes, catalogue, setup.router, splits, setup.partitionBytesMax).task());
    runner.start(new LoadSplitter(nodes, catalogue, splits, clock).task());
    runner.start(new PreSplitter(region, splits).task());
    runner.start(new WarmThroughputRecorder(nodes, catalogue).task());
    runner.start(new ScalingLoop(clock, region, scalingStore, setup.tombstones).task());
    LedgerSplitter ledgerSplitter =
        new LedgerSplitter(
            setup.environment.tasks(), region, setup.items, partitions, setup.rebalances);
    runner.start(ledgerSplitter.task());
    runner.start(
        new SplitParentCleaner(nodes, region.catalogue(), splits, ledgerSplitter, dropConditions)
            .task());
    runner.start(
        new Rebalancer(
                clock,
                region,
                setup.router,
                jobs,
                surveyor,
                nodeRegistry,
                setup.scrubs,
                setup.rebalances)
            .task());
  }
}
