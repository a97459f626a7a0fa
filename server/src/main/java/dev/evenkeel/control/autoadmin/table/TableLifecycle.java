package dev.evenkeel.control.autoadmin.table;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.DeletedTables;
import dev.evenkeel.data.model.RestoreState;
import dev.evenkeel.data.model.RestoreState.Phase;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.data.model.TableSettings;
import dev.evenkeel.platform.deletion.TrustedTime;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.task.TaskRunner;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The control loops that move tables through their lifecycle.
///
/// While a step runs, the table may be changed by a request, an index backfill or the same step on
/// another node. Each step therefore ends with a compare-and-set against the state it started from.
/// If that fails, the loop repeats the step on the new state.
public final class TableLifecycle {
  /// How long to keep trying to retire a table's partitions, which may have no leader or no disk
  /// space, before dropping them instead.
  private static final Duration RETIRE_TIMEOUT = Duration.ofSeconds(30);

  private final Supplier<TrustedTime> time;
  private final Catalogue catalogue;
  private final DeletedTables deleted;
  private final PartitionAdmin partitions;

  private final Predicate<Table> isBeingBackedUp;
  private final Predicate<Table> isHeld;

  /// @param time the region clock
  /// @param isBeingBackedUp whether the items of a table being deleted are still needed
  /// @param isHeld whether a test wants a table to keep its state for now
  public TableLifecycle(
      Supplier<TrustedTime> time,
      Catalogue catalogue,
      DeletedTables deleted,
      PartitionAdmin partitions,
      Predicate<Table> isBeingBackedUp,
      Predicate<Table> isHeld) {
    this.isHeld = isHeld;
    this.time = time;
    this.catalogue = catalogue;
    this.deleted = deleted;
    this.partitions = partitions;
    this.isBeingBackedUp = isBeingBackedUp;
  }

  /// Starts the loops, which first finish any work left over from a previous run.
  public void start(Environment environment, TaskRunner runner) {
    List.of(
            loop(environment, "create", TableLifecycle::needsCreating, this::create),
            loop(environment, "finish-restore", TableLifecycle::isRestored, this::finish),
            loop(
                environment,
                "update",
                table -> table.status() == Table.Status.UPDATING,
                this::update),
            loop(environment, "configure", TableLifecycle::needsConfiguring, this::configure),
            loop(
                environment,
                "delete",
                table -> table.status() == Table.Status.DELETING,
                this::delete))
        .forEach(loop -> loop.start(runner));
  }

  private Reconciler loop(
      Environment environment, String name, Predicate<Table> due, Reconciler.Step step) {
    return new Reconciler(
        environment,
        catalogue,
        "table-" + name,
        due,
        table -> {
          if (!isHeld.test(table)) {
            step.run(table);
          }
        });
  }

  private void create(Table table) throws IOException, InterruptedException {

    if (table.restoreState() == null) {
      // A restored table's partitions already exist, and their membership may have changed.
      partitions.create(table.schema().partitioning());
    }
    for (TableIndex index : table.derivedState().globalIndexes()) {
      partitions.create(index.definition().partitioning());
    }
    sendSchema(table);
    @Nullable RestoreState restore = table.restoreState();
    catalogue.replace(
        table,
        restore == null
            // The indexes of a new table have nothing to backfill.
            ? configured(table, TableIndex::backfilled).with(Table.Status.ACTIVE)
            : configured(table, TableIndex::startBackfill)
                .withRestoreState(restore.with(Phase.INDEXING)));
  }

  /// Whether the table's partitions should be created now. A table being restored must load its
  /// items first.
  private static boolean needsCreating(Table table) {
    return table.status() == Table.Status.CREATING
        && (table.restoreState() == null || table.restoreState().phase() == Phase.LOADED);
  }

  private static boolean isRestored(Table table) {
    return table.status() == Table.Status.CREATING
        && table.restoreState() != null
        && table.restoreState().phase() == Phase.INDEXING
        && table.derivedState().globalIndexes().stream().allMatch(TableIndex::serves);
  }

  /// Activates a restored table. Restarts its recovery window, so that it cannot be restored to a
  /// time when it was only partly loaded.
  private void finish(Table table) {
    TableSettings.@Nullable Recovery before = table.settings().recovery();
    TableSettings.@Nullable Recovery recovery =
        before == null ? null : new TableSettings.Recovery(before.days(), nowMillis());
    catalogue.replace(
        table,
        table
            .withSettings(settings -> settings.withRecovery(recovery))
            .withRestoreState(null)
            .with(Table.Status.ACTIVE));
  }

  private void update(Table table) throws IOException, InterruptedException {
    List<TableIndex> indexes = table.derivedState().globalIndexes();
    for (TableIndex index : indexes) {
      if (index.isAllocating()) {
        partitions.create(index.definition().partitioning());
      }
    }
    sendSchema(table);
    // The table's partitions have the new schema, so nothing writes to the deleted indexes any
    // more.
    for (TableIndex index : indexes) {
      if (index.status() == TableIndex.Status.DELETING) {
        partitions.drop(index.definition().partitioning());
      }
    }
    long trustedMillis = time.get().wallMillis();
    catalogue.replace(
        table,
        updated(table, nowMillis())
            .withDerivedState(state -> state.withoutExpiredStreams(trustedMillis)));
  }

  private long nowMillis() {
    return time.get().wall().wallMillis();
  }

  /// Returns the table's state after all pending updates have been applied.
  private static Table updated(Table table, long millis) {
    Table next =
        configured(
            table,
            index ->
                (index.status() == TableIndex.Status.CREATING ? index.startBackfill() : index)
                    .applied(millis));
    for (TableIndex index : table.derivedState().globalIndexes()) {
      if (index.status() == TableIndex.Status.DELETING) {
        next = next.withDerivedState(derivation -> derivation.without(index.id()));
      }
    }
    return next.withSettings(settings -> settings.applied(millis))
        .withOnlyUsedDefinitions()
        .with(Table.Status.ACTIVE);
  }

  /// Whether an active table needs its schema sent to its partitions. In other statuses, the
  /// regular step does this.
  private static boolean needsConfiguring(Table table) {
    return table.status() == Table.Status.ACTIVE && !table.derivedState().isConfigured();
  }

  private void configure(Table table) throws IOException {
    sendSchema(table);
    catalogue.replace(table, configured(table, UnaryOperator.identity()));
  }

  /// Returns the table marked as configured, with `change` applied to each index.
  private static Table configured(Table table, UnaryOperator<TableIndex> change) {
    return table.withDerivedState(
        derived -> derived.configured(derived.generation()).mapIndexes(change));
  }

  /// Sends the current schema to the table's partitions unless they already have it.
  private void sendSchema(Table table) throws IOException {
    if (!table.derivedState().isConfigured()) {
      partitions.configure(table.schema().partitioning(), table.partitionSchema());
    }
  }

  private void delete(Table table) throws IOException {
    if (isBeingBackedUp.test(table)) {
      throw new IOException(
          "a backup or restore of the table is in progress, such as its SYSTEM backup");
    }
    long since = deleted.retain(table, nowMillis(), time.get().wallMillis());
    if (since == DeletedTables.NO_STREAMS) {
      partitions.drop(table.schema().partitioning());
    } else {
      retire(table, since);
    }
    for (TableIndex index : table.derivedState().globalIndexes()) {
      partitions.drop(index.definition().partitioning());
    }
    catalogue.remove(table);
  }

  /// Deletes the items but keeps the streams readable. [DeletedTableCleaner] drops the partitions
  /// later.
  ///
  /// @param since the time of the first attempt, in wall-clock milliseconds since the epoch
  private void retire(Table table, long since) throws IOException {
    try {
      partitions.retire(table.schema().partitioning());
    } catch (IOException e) {
      if (!time.get().hasLasted(since, RETIRE_TIMEOUT)) {
        throw e;
      }
      partitions.drop(table.schema().partitioning());
      deleted.remove(table);
    }
  }
}
