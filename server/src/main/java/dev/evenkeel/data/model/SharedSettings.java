package dev.evenkeel.data.model;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The settings that all replicas of a global table have in common. They contain no IDs, because
/// those are regional.
///
/// @param indexes the global indexes
/// @param expiryAttribute the TTL attribute, or null
/// @param keyed see [TableSettings]
public record SharedSettings(
    KeySchema keys,
    List<LocalIndex> localIndexes,
    List<Index> indexes,
    TableCapacity capacity,
    StreamSettings.View stream,
    @Nullable String expiryAttribute,
    boolean keyed,
    TableSettings.TableClass tableClass) {

  /// A global index.
  ///
  /// @param definition without its regional ID and partitioning
  public record Index(GlobalIndex definition, TableCapacity capacity) {
    public Index {
      definition = definition.numbered(1, 1);
    }

    public String name() {
      return definition.name();
    }

    /// Whether a region's index has the same name, keys and projection.
    public boolean matches(TableIndex index) {
      return equals(new Index(index.definition(), capacity));
    }
  }

  /// The settings in which one replica differs from the others.
  ///
  /// @param reads the read capacity by index name, or under [#TABLE] for the table
  /// @param tableClass null if the replica has the shared class
  public record Overrides(Map<String, Reads> reads, TableSettings.@Nullable TableClass tableClass) {
    public static final Overrides NONE = new Overrides(Map.of(), null);
    public static final String TABLE = "";

    public Overrides {
      reads = Collections.unmodifiableSortedMap(new TreeMap<>(reads));
    }

    /// Drops the overrides of indexes that no longer exist.
    Overrides within(SharedSettings shared) {
      Map<String, Reads> kept = new TreeMap<>(reads);
      kept.keySet().removeIf(name -> !name.equals(TABLE) && shared.index(name) == null);
      return new Overrides(kept, tableClass);
    }

    /// Returns the capacity of the table or an index in this replica.
    public TableCapacity applyTo(String name, TableCapacity shared) {
      Reads own = reads.getOrDefault(name, Reads.SHARED);
      if (!shared.onDemand()) {
        return own.provisioned == 0 ? shared : shared.provisioned(own.provisioned, false);
      }
      return own.maximum == 0
          ? shared
          : TableCapacity.onDemand(
              new TableCapacity.OnDemandMaximum(own.maximum, shared.maximum().writeUnits()),
              shared.warm());
    }
  }

  /// Read units for each billing mode; 0 stands for the shared value.
  public record Reads(long provisioned, long maximum) {
    public static final Reads SHARED = new Reads(0, 0);
  }

  public SharedSettings {
    localIndexes = List.copyOf(localIndexes);
    indexes = List.copyOf(indexes);
  }

  /// Returns a table's settings, including the changes that are still pending.
  public static SharedSettings of(Table table) {
    TableSettings settings = table.settings();
    @Nullable StreamSettings stream = table.derivedState().streams().current();
    return new SharedSettings(
        table.schema().keys(),
        table.schema().localIndexes(),
        table.derivedState().globalIndexes().stream()
            .filter(index -> index.status() != TableIndex.Status.DELETING)
            .map(index ->
                new Index(
                    index.definition(),
                    Objects.requireNonNullElse(index.pending(), index.capacity())))
            .toList(),
        Objects.requireNonNullElse(settings.pending(), settings.capacity()),
        stream == null ? StreamSettings.View.NEW_AND_OLD_IMAGES : stream.view(),
        table.derivedState().expiryAttribute(),
        settings.keyed(),
        settings.tableClass() == null
            ? TableSettings.TableClass.STANDARD
            : settings.tableClass().tableClass());
  }

  /// Applies a change that a client has requested for one replica. A capacity or table class that
  /// the change leaves alone keeps its shared value, because the replica's own may come from an
  /// override or from auto scaling.
  public SharedSettings changed(SharedSettings before, SharedSettings after) {
    List<Index> next =
        after.indexes.stream()
            .map(index ->
                before.indexes.contains(index)
                    ? Objects.requireNonNullElse(index(index.name()), index)
                    : index)
            .toList();
    return new SharedSettings(
        keys,
        localIndexes,
        next,
        before.capacity.equals(after.capacity) ? capacity : after.capacity,
        stream,
        after.expiryAttribute,
        after.keyed,
        before.tableClass == after.tableClass ? tableClass : after.tableClass);
  }

  /// Whether the table and the indexes that both settings have are equal in capacity.
  public boolean hasCapacityOf(SharedSettings other) {
    return capacity.equals(other.capacity)
        && indexes.stream()
            .allMatch(index ->
                index.equals(Objects.requireNonNullElse(other.index(index.name()), index)));
  }

  public @Nullable Index index(String name) {
    return indexes.stream().filter(each -> each.name().equals(name)).findFirst().orElse(null);
  }

  /// Returns the attributes of all keys.
  public List<KeySchema.KeyAttribute> definitions() {
    Set<KeySchema.KeyAttribute> all = new LinkedHashSet<>(keys.attributes());
    localIndexes.forEach(index -> all.addAll(index.keys().attributes()));
    indexes.forEach(index -> all.addAll(index.definition.definitions()));
    return List.copyOf(all);
  }
}
