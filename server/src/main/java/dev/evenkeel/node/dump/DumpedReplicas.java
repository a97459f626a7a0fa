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
import dev.evenkeel.engine.storage.UnlistedFiles;
import dev.evenkeel.node.directory.DataDirectory;
import dev.evenkeel.node.directory.StoreDirectory;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.platform.task.Lifecycle;
import dev.evenkeel.replication.replica.OfflineReplay;
import dev.evenkeel.replication.replica.ReplicaState;
import java.io.IOException;
import java.nio.file.Files;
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
  private static final int OMITTED_RECORDS_MAX = 16;

  private final Lifecycle lifecycle;
  private final StoreMemory memory;

  /// The replicas of each table, by ID.
  private final SortedMap<Long, List<Replica>> tables = new TreeMap<>();

  private @Nullable String cluster;

  /// @param mayLackWrites whether damage has kept a part of its node's files from being applied
  record Replica(ItemStore store, ReplicaState state, boolean mayLackWrites) {}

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
  /// @param onDamage receives the reasons why writes may be missing
  void add(Path home, Path copy, Consumer<IOException> onDamage)
      throws IOException, CommandException {
    try {
      addVersion(home, copy, 0, onDamage);
    } catch (IOException damage) {
      // The state of the replicas is in the newest sorted file. Without it, an earlier state and
      // the log may still have most writes, or all.
      for (int omitted = 1; omitted <= OMITTED_RECORDS_MAX; omitted++) {
        try {
          addVersion(home, Files.createTempDirectory(copy, ""), omitted, onDamage);
          onDamage.accept(damage);
          return;
        } catch (IOException e) {
          damage.addSuppressed(e);
        }
      }
      throw damage;
    }
  }

  /// @param omittedRecords see [ClosedStore#linkInto(Path, int)]
  private void addVersion(Path home, Path copy, int omittedRecords, Consumer<IOException> onDamage)
      throws IOException, CommandException {
    new ClosedStore(home.resolve(StoreDirectory.NAME)).linkInto(copy, omittedRecords);
    ItemStore store = RocksItemStore.openLeniently(RocksSettings.of(copy), memory);
    List<IOException> damage = new ArrayList<>();
    List<ReplicaState> states;
    try (RealEnvironment environment = RealEnvironment.open(home, _ -> {})) {
      states = OfflineReplay.run(environment.disk(), store, damage::add);
      requireOneCluster(home, store);
    } catch (IOException | CommandException | RuntimeException e) {
      store.close();
      throw e;
    }
    lifecycle.add(store);
    damage.forEach(onDamage);
    for (ReplicaState state : states) {
      tables
          .computeIfAbsent(state.partition().table(), _ -> new ArrayList<>())
          .add(new Replica(store, state, omittedRecords > 0 || !damage.isEmpty()));
    }
    List<String> unlisted = new ClosedStore(copy).unlisted().stream().map(Path::toString).toList();
    if (!unlisted.isEmpty()) {
      addUnlisted(home, Files.createTempDirectory(copy, ""), omittedRecords, unlisted, states);
    }
  }

  /// Adds the partitions whose items are only in files that the manifest does not list. Items that
  /// were imported or restored were never in the log, so nothing else has them.
  ///
  /// @param known the replicas that the listed files and the log provide
  private void addUnlisted(
      Path home, Path copy, int omittedRecords, List<String> files, List<ReplicaState> known)
      throws IOException {
    new ClosedStore(home.resolve(StoreDirectory.NAME)).linkInto(copy, omittedRecords);
    ItemStore store = lifecycle.add(RocksItemStore.openLeniently(RocksSettings.of(copy), memory));
    UnlistedFiles.copyInto(store, files);
    try (RealEnvironment environment = RealEnvironment.open(home, _ -> {})) {
      for (ReplicaState state : OfflineReplay.run(environment.disk(), store, _ -> {})) {
        if (known.stream()
            .noneMatch(each ->
                each.hasItems() && PartitionKeys.overlap(each.partition(), state.partition()))) {
          tables
              .computeIfAbsent(state.partition().table(), _ -> new ArrayList<>())
              .add(new Replica(store, state, true));
        }
      }
    }
  }

  /// Whether a partition of the table has no intact replica among its most recent ones.
  boolean mayLackWrites(long table) {
    Map<Long, Boolean> byGroup = new HashMap<>();
    of(table)
        .forEach(each -> byGroup.putIfAbsent(each.state.partition().group(), each.mayLackWrites));
    return byGroup.containsValue(true);
  }

  private void requireOneCluster(Path home, ItemStore store) throws IOException, CommandException {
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
                .thenComparingLong(replica -> -replica.state.appliedSlot())
                .thenComparing(Replica::mayLackWrites))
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
