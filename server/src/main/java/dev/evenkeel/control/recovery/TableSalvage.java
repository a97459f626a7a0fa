package dev.evenkeel.control.recovery;

import dev.evenkeel.cluster.catalogue.BackupStore;
import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.DeletedTables;
import dev.evenkeel.cluster.catalogue.LedgerRecord;
import dev.evenkeel.cluster.catalogue.ReservedGroups;
import dev.evenkeel.cluster.catalogue.ScalingStore;
import dev.evenkeel.cluster.catalogue.SystemRecord;
import dev.evenkeel.cluster.catalogue.SystemTable;
import dev.evenkeel.cluster.catalogue.Tombstones;
import dev.evenkeel.control.autoadmin.table.Placement;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.DerivedState;
import dev.evenkeel.data.model.Expiry;
import dev.evenkeel.data.model.PartitionSchema;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.ProvisionedUnits;
import dev.evenkeel.data.model.RestoreState;
import dev.evenkeel.data.model.Split;
import dev.evenkeel.data.model.StreamSettings;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.data.model.TableStreams;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Salvages the groups of all tables and indexes, and makes the catalogue agree with them. Methods
/// block.
final class TableSalvage {
  /// More IDs than the lost nodes can have allocated without any survivor noticing.
  private static final int SKIPPED_IDS = 100_000;

  /// The indexes that are backfilled again, as `TABLE/INDEX`.
  final List<String> rebuiltIndexes = new ArrayList<>();

  private final Workspace work;
  private final SystemTable system;
  private final Catalogue catalogue;
  private final Tombstones tombstones;
  private final List<Salvaged> all = new ArrayList<>();

  /// A table or an index.
  ///
  /// @param schema what its active partitions must be given, or null if they stay as they are
  /// @param table null unless it is a table whose partitions may have lost something
  record Salvaged(
      String name,
      SalvagedPartitions partitions,
      @Nullable PartitionSchema schema,
      @Nullable Table table) {
    Salvaged(String name, SalvagedPartitions partitions) {
      this(name, partitions, null, null);
    }
  }

  TableSalvage(Workspace work, SystemTable system) {
    this.work = work;
    this.system = system;
    this.catalogue = Catalogue.open(system);
    this.tombstones = new Tombstones(system);
  }

  /// The ledger's splits follow a fixed sequence, and its parents have nothing that is still
  /// needed.
  SalvagedPartitions ledger() throws IOException {
    Partitioning listed = catalogue.ledger();
    long first = ReservedGroups.LEDGER + Partitioning.numbers(listed.initialCount());
    while (true) {
      List<Split> splits =
          listed.splits().stream()
              .map(split ->
                  split.state() == Split.State.DONE ? split.with(Split.State.SETTLED) : split)
              .toList();
      listed = new Partitioning(listed.table(), listed.initialCount(), splits);
      SalvagedPartitions found = new SalvagedPartitions(work, listed);
      Partitioning actual = found.partitioning();
      if (actual.equals(listed)) {
        LedgerRecord.in(system).update(actual, _ -> actual);
        return found;
      }
      int count = Math.toIntExact((Collections.max(actual.numbers()) + 1 - first) / Split.CHILDREN);
      listed = count == splits.size() ? actual : LedgerRecord.after(listed.initialCount(), count);
    }
  }

  List<Salvaged> tables() throws IOException {
    long highest =
        work.survivors().groups().stream()
            .filter(group -> !ReservedGroups.has(group))
            .reduce(0L, Math::max);
    catalogue.newNumbers(
        Math.toIntExact(Math.max(0, highest - catalogue.newNumbers(0)) + SKIPPED_IDS));
    DeletedTables deleted = new DeletedTables(system);
    for (Table table : deleted.all()) {
      if (catalogue.owner(table.id()) == null && exists(table.schema().partitioning())) {
        salvageStreams(table, deleted);
      }
    }
    for (Table table : catalogue.tables()) {
      if (table.isLoading()) {
        restartLoading(table);
      } else if (table.servesItems() || exists(table.schema().partitioning())) {
        catalogue.replace(table, salvage(table));
      }
    }
    noteUnlisted();
    return all;
  }

  /// A restore from the timeline that ends now may be waiting for log that will never be archived.
  private void restartLoading(Table table) {
    forgetPlacement(table.schema().partitioning());
    @Nullable Backup backup =
        new BackupStore(system).find(Objects.requireNonNull(table.restoreState()).backup());
    Backup.@Nullable Moment moment = backup == null ? null : backup.moment();
    if (moment != null && moment.region().equals(Recovery.timeline(system))) {
      catalogue.replace(table, table.with(Table.Status.DELETING));
      work.notes().add("The point-in-time restore into table " + table.name() + " is cancelled.");
    } else if (table.status() != Table.Status.DELETING) {
      work.notes().add("The restore or import of table " + table.name() + " starts again.");
    }
  }

  /// The table's own ID proves nothing, because a dropped split parent may have had the same one.
  private boolean exists(Partitioning table) {
    return Placement.record(table, system).get() != null
        && tombstones.among(table.groups()).isEmpty();
  }

  boolean isDropped(long number) {
    return !tombstones.among(List.of(number)).isEmpty();
  }

  private void salvageStreams(Table table, DeletedTables deleted) throws IOException {
    SalvagedPartitions found = new SalvagedPartitions(work, table.schema().partitioning());
    if (found.partitioning().equals(table.schema().partitioning())
        && found.active().allMatch(each -> each.schema().isRetired())) {
      all.add(new Salvaged(table.name() + " (deleted)", found));
    } else {
      drop(found);
      deleted.remove(table);
      work.notes().add("The streams of the deleted table " + table.name() + " are lost.");
    }
  }

  private Table salvage(Table listed) throws IOException {
    // Salvaged items have no versions, so a global table could not tell how old they are.
    SalvagedPartitions found =
        new SalvagedPartitions(
            work,
            listed.schema().partitioning(),
            listed.global() == null && listed.servesItems() && !listed.isInternal());
    Table table = listed.withPartitioning(listed.id(), _ -> found.partitioning());
    long generation =
        found.active().mapToLong(each -> each.schema().generation()).max().orElseThrow();
    if (table.status() == Table.Status.DELETING
        || generation == PartitionSchema.RETIRED.generation()) {
      all.add(new Salvaged(table.name() + " (deleted)", found));
      table
          .derivedState()
          .globalIndexes()
          .forEach(index -> drop(index.definition().partitioning()));
      return table.with(Table.Status.DELETING);
    }
    DerivedState derived = table.derivedState();
    boolean isIntact =
        found.isComplete() && generation <= derived.generation() && table.servesItems();
    int position = all.size();
    List<TableIndex> kept = new ArrayList<>();
    List<TableIndex> indexes = new ArrayList<>();
    for (TableIndex index : derived.globalIndexes()) {
      @Nullable TableIndex intact = isIntact ? salvageIndex(table, index) : null;
      Optional.ofNullable(intact).ifPresent(kept::add);
      indexes.add(intact == null ? replace(table, index) : intact);
    }
    if (isIntact && kept.equals(indexes)) {
      all.add(position, new Salvaged(table.name(), found));
      return table.withDerivedState(
          _ -> with(derived, derived.generation(), kept, derived.streams()));
    }
    // Autoadmin adds the new indexes to the schema once their partitions exist.
    long next = Math.max(generation, derived.generation()) + 2;
    TableStreams streams = streams(table, found);
    all.add(
        position,
        new Salvaged(table.name(), found, with(derived, next, kept, streams).schema(), table));
    return resumed(table.withDerivedState(_ -> with(derived, next + 1, indexes, streams)));
  }

  private static DerivedState with(
      DerivedState before, long generation, List<TableIndex> indexes, TableStreams streams) {
    return new DerivedState(
        generation, before.configured(), indexes, streams, before.expiry(), before.global());
  }

  /// Returns the table in a state from which its new indexes are created and backfilled. So are the
  /// TTL entries of the partitions that had missed that setting.
  private static Table resumed(Table salvaged) {
    @Nullable Expiry expiry = salvaged.derivedState().expiry();
    Table table =
        expiry == null || expiry.status() != Expiry.Status.ENABLED
            ? salvaged
            : salvaged.withDerivedState(it -> it.withExpiry(expiry.with(Expiry.Status.ENABLING)));
    @Nullable RestoreState restore = table.restoreState();
    return restore == null
        ? table.with(Table.Status.UPDATING)
        : table.withRestoreState(restore.with(RestoreState.Phase.LOADED));
  }

  /// A stream cannot continue in a partition that has ended it.
  private TableStreams streams(Table table, SalvagedPartitions found) {
    DerivedState derived = table.derivedState();
    @Nullable StreamSettings stream = derived.streams().current();
    if (stream == null
        || found
            .active()
            .noneMatch(each ->
                each.schema().generation() > derived.generation()
                    && !stream.equals(each.schema().stream()))) {
      return derived.streams();
    }
    work.notes().add("Table " + table.name() + " gets a new stream.");
    long micros = found.active().mapToLong(each -> each.state().newestCommit()).max().orElseThrow();
    return derived.streams().with(stream.view(), TimeUnit.MICROSECONDS.toMillis(micros) + 1);
  }

  /// Returns null unless the index has lost nothing.
  private @Nullable TableIndex salvageIndex(Table table, TableIndex index) throws IOException {
    if (!index.serves() && !index.backfilling()) {
      return null;
    }
    SalvagedPartitions found = new SalvagedPartitions(work, index.definition().partitioning());
    if (!found.isComplete()) {
      drop(found);
      return null;
    }
    all.add(new Salvaged(table.name() + "/" + index.name(), found));
    return index.withPartitioning(_ -> found.partitioning());
  }

  /// Replaces an index that may be ahead of its table, or behind the table's change records.
  private TableIndex replace(Table table, TableIndex index) {
    Partitioning old = index.definition().partitioning();
    drop(old);
    if (index.status() == TableIndex.Status.DELETING) {
      return index;
    }
    int count = Math.min(old.count(), Partitioning.COUNT_MAX);
    TableIndex next =
        new TableIndex(
            index.definition().numbered(catalogue.newTableId(count), count),
            TableIndex.Status.CREATING,
            false,
            index.capacity(),
            index.pending(),
            index.history());
    ScalingStore scalings = new ScalingStore(system);
    for (boolean writes : List.of(false, true)) {
      scalings.change(
          new ProvisionedUnits(table, next, writes),
          _ -> scalings.find(new ProvisionedUnits(table, index, writes)));
    }
    if (!table.isInternal()) {
      rebuiltIndexes.add(table.name() + "/" + index.name());
    }
    return next;
  }

  private void drop(SalvagedPartitions found) throws IOException {
    for (SalvagedGroup group : found.groups) {
      work.discard(group);
    }
    drop(found.partitioning());
  }

  private void drop(Partitioning table) {
    tombstones.add(table);
    forgetPlacement(table);
  }

  private void forgetPlacement(Partitioning table) {
    SystemRecord<Placement> record = Placement.record(table, system);
    Optional.ofNullable(record.read()).ifPresent(record::delete);
  }

  private void noteUnlisted() {
    Set<Long> unlisted = new TreeSet<>(work.survivors().groups());
    all.forEach(each -> unlisted.removeAll(each.partitions.successors.keySet()));
    tombstones.among(unlisted).forEach(unlisted::remove);
    unlisted.removeIf(
        group -> ReservedGroups.has(group) || work.survivors().copies(group).isEmpty());
    if (!unlisted.isEmpty()) {
      work.notes()
          .add(
              "These partitions are left out, because no active table in the surviving catalogue has them: "
                  + Recovery.listed(unlisted)
                  + ".");
    }
  }
}
