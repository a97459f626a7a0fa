package dev.evenkeel.autoadmin;

import dev.evenkeel.catalogue.Catalogue;
import dev.evenkeel.catalogue.DeletedTables;
import dev.evenkeel.environment.Clock;
import dev.evenkeel.environment.Tasks;
import dev.evenkeel.model.Restoration;
import dev.evenkeel.model.Restoration.Phase;
import dev.evenkeel.model.Table;
import dev.evenkeel.model.TableIndex;
import dev.evenkeel.model.TableSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The loops that carry tables through their life.
///
/// A step takes time, in which others change the table as well: requests, an index that is filled,
/// the same step on another node. So it ends by replacing exactly the state that it began with;
/// where that is no more, the loop looks again and takes the step anew.
public final class TableLifecycle implements AutoCloseable {
  /// A table whose partition has no leader for so long, or no room, is deleted all the same.
  private static final Duration RETIRED_WITHIN = Duration.ofSeconds(30);

  private final Tasks tasks;
  private final Clock time;
  private final Catalogue catalogue;
  private final DeletedTables deleted;
  private final Partitions partitions;
  private final Problems problems;
  private final Predicate<Table> isSaved;
  private final List<Reconciler> loops;

  private TableLifecycle(
      Tasks tasks,
      Clock time,
      Catalogue catalogue,
      DeletedTables deleted,
      Partitions partitions,
      Problems problems,
      Predicate<Table> isSaved) {
    this.isSaved = isSaved;
    this.tasks = tasks;
    this.time = time;
    this.catalogue = catalogue;
    this.deleted = deleted;
    this.partitions = partitions;
    this.problems = problems;
    this.loops =
        List.of(
            loop("CREATING", TableLifecycle::isToBeMade, this::create),
            loop("restored", TableLifecycle::isRestored, this::finish),
            loop("UPDATING", table -> table.status() == Table.Status.UPDATING, this::update),
            loop("configuring", TableLifecycle::isToBeConfigured, this::configure),
            loop("DELETING", table -> table.status() == Table.Status.DELETING, this::delete));
  }

  /// Starts the loops, which first finish what a former run left undone.
  ///
  /// @param time the region's
  /// @param isSaved whether somebody still needs the items of a table that is to be deleted
  public static TableLifecycle start(
      Tasks tasks,
      Clock time,
      Catalogue catalogue,
      DeletedTables deleted,
      Partitions partitions,
      Problems problems,
      Predicate<Table> isSaved) {
    TableLifecycle lifecycle =
        new TableLifecycle(tasks, time, catalogue, deleted, partitions, problems, isSaved);
    lifecycle.loops.forEach(Reconciler::start);
    return lifecycle;
  }

  /// Ends the loops after the steps that they are in.
  @Override
  public void close() {
    loops.forEach(Reconciler::stop);
  }

  private Reconciler loop(String name, Predicate<Table> due, Reconciler.Step step) {
    return new Reconciler(tasks, catalogue, name, due, step, problems);
  }

  private void create(Table table) throws IOException, InterruptedException {
    if (table.restoration() == null) {
      // Those of a restored table are there, and may have other members by now.
      partitions.create(table.schema().partitioning());
    }
    for (TableIndex index : table.derivation().globalIndexes()) {
      partitions.create(index.definition().partitioning());
    }
    tell(table);
    @Nullable Restoration restoration = table.restoration();
    catalogue.replace(
        table,
        restoration == null
            // Its indexes have nothing to be filled with.
            ? configured(table, TableIndex::filled).with(Table.Status.ACTIVE)
            : configured(table, TableIndex::toBeFilled)
                .withRestoration(restoration.with(Phase.INDEXING)));
  }

  /// One that is restored gets its items first: `archive` sees to that.
  private static boolean isToBeMade(Table table) {
    return table.status() == Table.Status.CREATING
        && (table.restoration() == null || table.restoration().phase() == Phase.LOADED);
  }

  private static boolean isRestored(Table table) {
    return table.status() == Table.Status.CREATING
        && table.restoration() != null
        && table.restoration().phase() == Phase.INDEXING
        && table.derivation().globalIndexes().stream().allMatch(TableIndex::serves);
  }

  /// No time can be restored at which it had only a part of its items.
  private void finish(Table table) {
    TableSettings.@Nullable Recovery before = table.settings().recovery();
    TableSettings.@Nullable Recovery recovery =
        before == null ? null : new TableSettings.Recovery(before.days(), time.wallMillis());
    catalogue.replace(
        table,
        table
            .withSettings(settings -> settings.withRecovery(recovery))
            .withRestoration(null)
            .with(Table.Status.ACTIVE));
  }

  private void update(Table table) throws IOException, InterruptedException {
    List<TableIndex> indexes = table.derivation().globalIndexes();
    for (TableIndex index : indexes) {
      if (index.status() == TableIndex.Status.CREATING && !index.backfilling()) {
        partitions.create(index.definition().partitioning());
      }
    }
    tell(table);
    // Nothing is written to an index that its table does not know of any more.
    for (TableIndex index : indexes) {
      if (index.status() == TableIndex.Status.DELETING) {
        partitions.drop(index.definition().partitioning());
      }
    }
    catalogue.replace(table, updated(table, time.wallMillis()));
  }

  /// After all that was to be carried out.
  private static Table updated(Table table, long millis) {
    Table next =
        configured(
            table,
            index ->
                (index.status() == TableIndex.Status.CREATING ? index.toBeFilled() : index)
                    .applied(millis));
    for (TableIndex index : table.derivation().globalIndexes()) {
      if (index.status() == TableIndex.Status.DELETING) {
        next = next.withDerivation(derivation -> derivation.without(index.id()));
      }
    }
    return next.withSettings(settings -> settings.applied(millis))
        .withOnlyUsedDefinitions()
        .with(Table.Status.ACTIVE);
  }

  /// Other statuses have it done on their way.
  private static boolean isToBeConfigured(Table table) {
    return table.status() == Table.Status.ACTIVE && !table.derivation().isConfigured();
  }

  private void configure(Table table) throws IOException {
    tell(table);
    catalogue.replace(table, configured(table, UnaryOperator.identity()));
  }

  /// After the partitions were told, and with each index changed.
  private static Table configured(Table table, UnaryOperator<TableIndex> change) {
    return table.withDerivation(told -> told.configured(told.generation()).each(change));
  }

  /// Has the table's partition do what the catalogue wants of it.
  private void tell(Table table) throws IOException {
    if (!table.derivation().isConfigured()) {
      partitions.configure(table.schema().partitioning(), table.partitionSchema());
    }
  }

  private void delete(Table table) throws IOException {
    if (isSaved.test(table)) {
      throw new IOException("a backup of it is being made");
    }
    long since = deleted.keep(table, time.wallMillis());
    if (since == DeletedTables.NOTHING) {
      partitions.drop(table.schema().partitioning());
    } else {
      retire(table, since);
    }
    for (TableIndex index : table.derivation().globalIndexes()) {
      partitions.drop(index.definition().partitioning());
    }
    catalogue.remove(table);
  }

  /// Leaves what streams show to those who read them; [RetiredPartitions] ends that.
  ///
  /// @param since when this was tried first, wall-clock milliseconds since 1970
  private void retire(Table table, long since) throws IOException {
    try {
      partitions.retire(table.schema().partitioning());
    } catch (IOException e) {
      if (time.wallMillis() - since < RETIRED_WITHIN.toMillis()) {
        throw e;
      }
      partitions.drop(table.schema().partitioning());
      deleted.forget(table);
    }
  }
}
