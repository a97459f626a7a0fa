package dev.evenkeel.autoadmin;

import dev.evenkeel.catalogue.Backups;
import dev.evenkeel.catalogue.DeletedTables;
import dev.evenkeel.catalogue.Scalings;
import dev.evenkeel.catalogue.SystemTable;
import dev.evenkeel.environment.Environment;
import dev.evenkeel.model.Backup;
import dev.evenkeel.model.Partitioning;
import dev.evenkeel.model.Table;
import dev.evenkeel.replica.StorageReplica;
import dev.evenkeel.router.RequestRouter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Assembles and starts the autoadmin loops. They run only in processes that store replicas.
public final class Autoadmin implements AutoCloseable {
  private final Setup setup;
  private final DeletedTables deleted;
  private final Backups backups;
  private final Scalings scalings;
  private final RegionPartitions partitions;
  private final Splits splits;
  private final Jobs jobs;
  private final Surveyor surveyor;

  /// Actions that stop the started loops.
  private final List<Runnable> ends = new ArrayList<>();

  /// The dependencies of the loops.
  ///
  /// @param ledger the partitioning of the transaction ledger
  /// @param partitionBytesMax the size above which a partition is split; 0 for no limit
  /// @param evens whether to rebalance across nodes; false if all nodes share one process
  /// @param archive waits briefly for a table that is being deleted to be fully archived, and
  ///     returns false while a restore needs more of its log; null if there is no archive
  public record Setup(
      Environment environment,
      RegionView region,
      RequestRouter router,
      SystemTable items,
      DroppedNumbers dropped,
      Partitioning ledger,
      long partitionBytesMax,
      boolean evens,
      @Nullable BiPredicate<Table, Long> archive,
      Problems problems) {}

  public Autoadmin(Setup setup) {
    this.setup = setup;
    this.deleted = new DeletedTables(setup.items);
    this.backups = new Backups(setup.items);
    this.scalings = new Scalings(setup.items);
    this.partitions =
        new RegionPartitions(
            setup.region.here(),
            setup.router,
            setup.items,
            setup.dropped,
            setup.region.zones(),
            setup.environment.tasks());
    this.splits =
        new Splits(
            setup.environment.tasks(),
            setup.region.peers().time(),
            setup.region.catalogue(),
            partitions,
            setup.dropped,
            setup.problems);
    this.jobs = new Jobs(setup.items, setup.environment.clock());
    this.surveyor = new Surveyor(setup.region, deleted, setup.dropped, setup.ledger);
  }

  /// Whether deleting the table must wait for a backup or for the archive. Starts a final backup if
  /// the table has point-in-time recovery.
  private boolean isSaved(Table table) {
    @Nullable BiPredicate<Table, Long> archive = setup.archive;
    if (archive == null) {
      return false;
    }
    long neededMicros =
        backupsInProgress(table)
            .map(Backup::moment)
            .filter(Objects::nonNull)
            .mapToLong(Backup.Moment::micros)
            .max()
            .orElse(0);
    if (!archive.test(table, neededMicros)) {
      return true;
    }
    if (table.settings().recovery() != null && table.restoration() == null) {
      backups.addLast(table, setup.region.peers().time().wallMillis());
    }
    return backupsInProgress(table).anyMatch(each -> each.moment() == null);
  }

  /// Includes the backups that point-in-time restores build from the archived log.
  private Stream<Backup> backupsInProgress(Table table) {
    return backups.all().stream()
        .filter(each -> each.state() == Backup.State.CREATING)
        .filter(each -> each.table().identity().uuid().equals(table.identity().uuid()));
  }

  public Backups backups() {
    return backups;
  }

  /// Returns the store of auto scaling settings.
  public Scalings scalings() {
    return scalings;
  }

  public RegionPartitions partitions() {
    return partitions;
  }

  public DeletedTables deleted() {
    return deleted;
  }

  public Splits splits() {
    return splits;
  }

  public Surveyor surveyor() {
    return surveyor;
  }

  public Jobs jobs() {
    return jobs;
  }

  /// Starts the loops.
  ///
  /// @param unneeded conditions that must all hold before a split parent is dropped
  public void start(List<Predicate<StorageReplica>> unneeded) {
    Environment environment = setup.environment;
    RegionView region = setup.region;
    ends.add(
        TableLifecycle.start(
                environment.tasks(),
                region.peers().time(),
                region.catalogue(),
                deleted,
                partitions,
                setup.problems,
                this::isSaved)
            ::close);
    RetiredPartitions retired =
        new RetiredPartitions(environment.tasks(), region.peers().time(), deleted, partitions);
    ends.add(retired::close);
    retired.start();
    LedgerOpening ledger = new LedgerOpening(region, partitions, setup.ledger, environment.tasks());
    ends.add(ledger::close);
    ledger.start();
    Leftovers leftovers = new Leftovers(region.here(), setup.dropped, environment.tasks());
    ends.add(leftovers::close);
    leftovers.start();
    ends.add(splits::close);
    splits.start();
    SplitsForSize growth =
        new SplitsForSize(
            region.here(),
            region.catalogue(),
            setup.router,
            splits,
            setup.partitionBytesMax,
            environment.tasks());
    ends.add(growth::close);
    growth.start();
    SplitsForLoad relief =
        new SplitsForLoad(
            region.here(), region.catalogue(), splits, environment.clock(), environment.tasks());
    ends.add(relief::close);
    relief.start();
    SplitsAhead ahead = new SplitsAhead(region, splits, environment.tasks());
    ends.add(ahead::close);
    ahead.start();
    Warming warming = new Warming(region.here(), region.catalogue(), environment.tasks());
    ends.add(warming::close);
    warming.start();
    ScalingLoop scaling = new ScalingLoop(environment, region, scalings, setup.dropped);
    ends.add(scaling::close);
    scaling.start();
    FormerPartitions former =
        new FormerPartitions(region.here(), splits, unneeded, environment.tasks());
    ends.add(former::close);
    former.start();
    Upkeep upkeep = new Upkeep(environment, region, setup.router, jobs, surveyor, setup.evens);
    ends.add(upkeep::close);
    upkeep.start();
  }

  /// Stops the loops after their current steps.
  @Override
  public void close() {
    ends.forEach(Runnable::run);
  }
}
