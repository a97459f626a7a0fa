package dev.evenkeel.node.dump;

import dev.evenkeel.cluster.catalogue.RegionId;
import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.cluster.catalogue.SystemTableSnapshot;
import dev.evenkeel.config.CommandException;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.engine.storage.ClosedStore;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.storage.KeyRange;
import dev.evenkeel.engine.storage.RocksItemStore;
import dev.evenkeel.engine.storage.RocksSettings;
import dev.evenkeel.engine.storage.StoreMemory;
import dev.evenkeel.node.directory.DataDirectory;
import dev.evenkeel.node.directory.StoreDirectory;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.platform.task.Lifecycle;
import dev.evenkeel.replication.replica.OfflineReplay;
import dev.evenkeel.replication.replica.ReplicaState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The replicas in the directories of stopped nodes, which are only read. Each store is opened as a
/// temporary copy, whose sorted files are symbolic links to the originals.
final class DumpedReplicas {
  private final Lifecycle lifecycle;
  private final StoreMemory memory;

  /// The replicas of each table, by ID.
  private final SortedMap<Long, List<Replica>> tables = new TreeMap<>();

  private @Nullable String cluster;

  record Replica(ItemStore store, ReplicaState state) {}

  /// Receives items in key order.
  @FunctionalInterface
  interface Sink {
    void accept(BinaryItem item) throws IOException;
  }

  /// @param lifecycle takes ownership of the stores
  DumpedReplicas(Lifecycle lifecycle) {
    this.lifecycle = lifecycle;
    this.memory = lifecycle.add(StoreDirectory.memory());
  }

  /// Adds the replicas of a node.
  ///
  /// @param copy an empty directory
  /// @param onLogDamage see [OfflineReplay#run]
  void add(Path home, Path copy, Consumer<IOException> onLogDamage)
      throws IOException, CommandException {
    new ClosedStore(home.resolve(StoreDirectory.NAME)).linkInto(copy);
    ItemStore store = lifecycle.add(RocksItemStore.openLeniently(RocksSettings.of(copy), memory));
    try (RealEnvironment environment = RealEnvironment.open(home, _ -> {})) {
      for (ReplicaState state : OfflineReplay.run(environment.disk(), store, onLogDamage)) {
        tables
            .computeIfAbsent(state.partition().table(), _ -> new ArrayList<>())
            .add(new Replica(store, state));
      }
    }
    byte @Nullable [] region = store.get(RegionId.storedKey());
    String id = region == null ? DataDirectory.readCluster(home).id() : RegionId.decode(region);
    if (!id.isEmpty()) {
      if (cluster != null && !cluster.equals(id)) {
        throw CommandException.failure(
            home + " belongs to cluster " + id + ", not to cluster " + cluster);
      }
      cluster = id;
    }
  }

  Set<Long> tables() {
    return tables.keySet();
  }

  /// Returns the most recent complete replicas first. The children of a split continue at their
  /// parent's slot.
  List<Replica> of(long table) {
    return tables.getOrDefault(table, List.of()).stream()
        .sorted(
            Comparator.comparing((Replica replica) -> !replica.state.hasItems())
                .thenComparingLong(replica -> -replica.state.appliedSlot()))
        .toList();
  }

  /// Reads each part of a range from the most recent replica in which it is readable.
  ///
  /// @param problems receives the reasons why items are missing or may be outdated
  /// @throws IOException only if the sink fails
  void read(long table, StoredKeys.Range range, Sink sink, Set<String> problems)
      throws IOException {
    List<Replica> replicas = of(table);
    NavigableSet<byte[]> bounds = new TreeSet<>(Arrays::compareUnsigned);
    bounds.add(range.to());
    for (Replica replica : replicas) {
      StoredKeys.Range items = PartitionKeys.items(replica.state.partition());
      bounds.add(items.from());
      bounds.add(items.to());
    }
    byte[] from = range.from();
    for (byte[] to : bounds.subSet(from, false, range.to(), true)) {
      KeyRange part = new KeyRange(from, to);
      List<Replica> holders = replicas.stream().filter(replica -> holds(replica, part)).toList();
      if (holders.isEmpty()) {
        problems.add("some partitions are on other nodes");
      } else {
        new RangeReader(holders, sink, problems).read(part, 0);
      }
      from = to;
    }
  }

  /// Fails if two catalogues have different tables under one ID, because their items would be
  /// mixed.
  void requireOneHistory() throws IOException, CommandException {
    Map<Long, Table> known = new HashMap<>();
    for (Replica replica : of(SystemPartition.ID)) {
      List<BinaryItem> items = new ArrayList<>();
      Set<String> problems = new TreeSet<>();
      StoredKeys.Range all = PartitionKeys.items(replica.state.partition());
      new RangeReader(List.of(replica), items::add, problems)
          .read(new KeyRange(all.from(), all.to()), 0);
      for (Table table :
          problems.isEmpty() ? new SystemTableSnapshot(items).tables() : List.<Table>of()) {
        Table other = known.computeIfAbsent(table.id(), _ -> table);
        if (!other.identity().uuid().equals(table.identity().uuid())) {
          throw CommandException.failure(
              "the directories come from copies of a cluster that have run separately: one has the table "
                  + table.name()
                  + " in place of "
                  + other.name()
                  + "; dump each copy on its own");
        }
      }
    }
  }

  private static boolean holds(Replica replica, KeyRange part) {
    StoredKeys.Range items = PartitionKeys.items(replica.state.partition());
    return part.overlaps(items.from(), items.to());
  }
}
