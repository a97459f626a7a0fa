package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import dev.evenkeel.cluster.catalogue.SystemRecord.Stored;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Table;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/// The region's tables, as an in-memory view of items in the [SystemTable]. Requests read the view
/// without locking. Changes are conditional writes.
///
/// Changes block, so call them on a virtual thread. A change appears in the view once it is
/// durable. A lock serializes changes within a node, and the write condition protects against other
/// nodes.
public final class Catalogue {
  private static final String NOT_FOUND = "Requested resource not found: Table: ";
  private static final String IDS = "next-table-id";
  private static final Codec<Long> NEXT_ID = Codec.number("next");

  /// Table 0 does not exist, table 1 is the system table.
  private static final long FIRST_ID = 2;

  /// The partitioning of a table or global index.
  ///
  /// @param owner the table itself, or the table that the index belongs to
  private record OwnedPartitioning(Partitioning partitioning, Table owner) {}

  private final SystemTable items;

  /// A fair lock, so that back-to-back refreshes cannot starve a change.
  private final ReentrantLock writeLock = new ReentrantLock(true);

  /// The system table position that the view reflects, or 0 before the first refresh. Written only
  /// while holding `writeLock`.
  private volatile long position;

  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

  /// Each table, keyed by both its name and its ARN. The two cannot collide because names contain
  /// no colon.
  private final Map<String, Stored<Table>> entries = new ConcurrentHashMap<>();

  /// The partitioning of each table and global index, by ID.
  private final Map<Long, OwnedPartitioning> partitionings = new ConcurrentHashMap<>();

  private Catalogue(SystemTable items) {
    this.items = items;
  }

  /// Reads the whole catalogue. Blocks.
  public static Catalogue open(SystemTable items) {
    Catalogue catalogue = new Catalogue(items);
    for (BinaryItem item : items.all()) {
      if (isTable(item)) {
        catalogue.cache(TableItem.CODEC.decode(item));
      }
    }
    return catalogue;
  }

  /// Returns the allocated IDs that are not used by any table or index in the given system items,
  /// or by a deleted table whose streams are retained.
  public static List<Long> unusedIds(List<BinaryItem> items) {
    NavigableSet<Long> free = new TreeSet<>();
    for (BinaryItem item : items) {
      if (SystemTable.key(item).equals(IDS)) {
        LongStream.range(FIRST_ID, NEXT_ID.decode(item).value()).forEach(free::add);
      }
    }
    for (BinaryItem item : items) {
      if (isTable(item) || DeletedTables.isKey(SystemTable.key(item))) {
        Table table = TableItem.CODEC.decode(item).value();
        table.partitionings().forEach(each -> free.removeAll(each.numbers()));
      }
    }
    return List.copyOf(free);
  }

  private static boolean isTable(BinaryItem item) {
    return SystemTable.key(item).startsWith(TableItem.PREFIX);
  }

  /// Updates the view with changes made by other nodes. Blocks. Reads incrementally, and falls back
  /// to a full read if the changes since the last refresh are no longer available.
  public void refresh() {
    boolean hasUpdates;
    writeLock.lock();
    try {
      SystemTable.Updates updates = items.updates(position);
      boolean isChanged = updates.isComplete() ? applyUpdates(updates) : readAll();
      hasUpdates = isChanged || position != updates.position();
      position = updates.position();
    } finally {
      writeLock.unlock();
    }
    if (hasUpdates) {
      listeners.forEach(Runnable::run);
    }
  }

  private boolean applyUpdates(SystemTable.Updates updates) {
    List<Table> gone =
        tables().stream()
            .filter(table -> updates.isDeleted().test(TableItem.key(table.name())))
            .toList();
    gone.forEach(this::evict);
    boolean isChanged = !gone.isEmpty();
    for (BinaryItem item : updates.changed()) {
      isChanged |= isTable(item) && cacheIfChanged(TableItem.CODEC.decode(item));
    }
    return isChanged;
  }

  private boolean readAll() {
    Map<String, Table> gone = new HashMap<>();
    tables().forEach(table -> gone.put(table.name(), table));
    boolean isChanged = false;
    for (BinaryItem item : items.all()) {
      if (isTable(item)) {
        Stored<Table> entry = TableItem.CODEC.decode(item);
        gone.remove(entry.value().name());
        isChanged |= cacheIfChanged(entry);
      }
    }
    gone.values().forEach(this::evict);
    return isChanged || !gone.isEmpty();
  }

  /// Puts the table into the view and returns whether the view changed.
  private boolean cacheIfChanged(Stored<Table> entry) {
    Table table = entry.value();
    @Nullable Table before = find(table.name());
    if (table.equals(before)) {
      return false;
    }
    if (before != null && before.id() != table.id()) {
      evict(before);
    }
    cache(entry);
    return true;
  }

  /// Returns the system table position that the view reflects, or 0 if unknown.
  long position() {
    return position;
  }

  /// Returns the table for a data-plane request.
  ///
  /// @throws ApiException ResourceNotFoundException if the table does not exist or is being created
  ///   or deleted
  public Table table(String nameOrArn) {
    @Nullable Stored<Table> entry = entries.get(nameOrArn);
    if (entry == null || !entry.value().servesItems()) {
      throw ApiException.resourceNotFound();
    }
    return entry.value();
  }

  /// Returns the table for a control-plane request.
  ///
  /// @throws ApiException ResourceNotFoundException naming the table if it does not exist
  public Table named(String nameOrArn) {
    @Nullable Table table = find(nameOrArn);
    if (table == null) {
      throw notFound(nameOrArn);
    }
    return table;
  }

  public @Nullable Table find(String nameOrArn) {
    @Nullable Stored<Table> entry = entries.get(nameOrArn);
    return entry == null ? null : entry.value();
  }

  /// Returns the partitioning of the table or global index with the given ID, or null if it is not
  /// in this view.
  public @Nullable Partitioning partitioning(long number) {
    @Nullable OwnedPartitioning found = partitionings.get(number);
    return found == null ? null : found.partitioning;
  }

  /// Returns the table that has the given ID or owns the global index with that ID, or null if it
  /// is not in this view.
  public @Nullable Table owner(long number) {
    @Nullable OwnedPartitioning found = partitionings.get(number);
    return found == null ? null : found.owner;
  }

  /// Whether the group belongs to a table in this view.
  boolean hasGroup(long group) {
    return entries.values().stream()
        .anyMatch(entry -> entry.value().schema().partitioning().mayHave(group));
  }

  /// Returns all tables, sorted by name.
  public List<Table> tables() {
    return entries.entrySet().stream()
        .filter(entry -> entry.getKey().equals(entry.getValue().value().name()))
        .map(entry -> entry.getValue().value())
        .sorted(Comparator.comparing(Table::name))
        .toList();
  }

  /// Registers a listener that is called after each system table change, on the thread that made or
  /// detected it. It must not block.
  public void onChange(Runnable listener) {
    listeners.add(listener);
  }

  /// Whether no table has ever been created. Blocks.
  public boolean isUnused() {
    return items.get(IDS) == null;
  }

  /// Allocates a new ID for a table or global index.
  public long newTableId() {
    return newTableId(1);
  }

  /// Allocates a new ID for a table or global index with the given partition count. The IDs that
  /// follow are reserved for its groups.
  public long newTableId(int partitions) {
    return newNumbers(Partitioning.numbers(partitions));
  }

  /// Allocates `count` consecutive IDs and returns the first.
  public long newNumbers(int count) {
    SystemRecord<Long> nextId = new SystemRecord<>(items, IDS, NEXT_ID);
    return exclusively(() -> nextId.update(FIRST_ID, id -> id + count) - count);
  }

  /// Adds a table.
  ///
  /// @return false if a table with that name already exists
  public boolean create(Table table) {
    return exclusively(() -> put(table, null));
  }

  /// Updates a table, retrying on concurrent changes.
  ///
  /// @param change computes the new state from the latest one; its exceptions propagate to the
  ///   caller
  /// @return the updated table
  /// @throws ApiException ResourceNotFoundException if the table does not exist
  public Table change(String nameOrArn, UnaryOperator<Table> change) {
    return exclusively(() -> {
      while (true) {
        @Nullable Stored<Table> entry = entries.get(nameOrArn);
        if (entry == null) {
          throw notFound(nameOrArn);
        }
        Table next = change.apply(entry.value());
        if (next.equals(entry.value())) {
          return next;
        }
        if (put(next, entry)) {
          return next;
        }
      }
    });
  }

  /// Replaces a table's state only if it is unchanged since it was read. Long-running steps use
  /// this so that they never overwrite a concurrent change. On failure, the caller must re-evaluate
  /// its step.
  ///
  /// @param seen the state previously read from this view
  /// @return whether the table was replaced
  public boolean replace(Table seen, Table next) {
    return exclusively(() -> {
      @Nullable Stored<Table> entry = entries.get(seen.name());
      return entry != null && entry.value().equals(seen) && put(next, entry);
    });
  }

  /// Writes a table conditionally. If its item changed concurrently, reloads it into the view and
  /// returns false.
  private boolean put(Table next, @Nullable Stored<Table> before) {
    @Nullable Stored<Table> stored = record(next.name()).replace(before, next);
    if (stored != null) {
      cache(stored);
    } else {
      reload(next.name());
    }
    return stored != null;
  }

  /// Removes a table if it still equals the given state.
  public void remove(Table table) {
    exclusively(() -> {
      @Nullable Stored<Table> entry = entries.get(table.name());
      if (entry == null || !entry.value().equals(table)) {
        return false;
      }
      if (record(table.name()).delete(entry)) {
        evict(table);
        return true;
      }
      reload(table.name());
      return false;
    });
  }

  private SystemRecord<Table> record(String name) {
    return new SystemRecord<>(items, TableItem.key(name), TableItem.CODEC);
  }

  private void reload(String name) {
    @Nullable Stored<Table> entry = record(name).read();
    @Nullable Table cached = find(name);
    if (cached != null && (entry == null || entry.value().id() != cached.id())) {
      evict(cached);
    }
    if (entry != null) {
      cache(entry);
    }
  }

  private void cache(Stored<Table> entry) {
    Stored<Table> before = entries.put(entry.value().name(), entry);
    entries.put(entry.value().arn(), entry);
    Set<Long> gone = new HashSet<>();
    if (before != null) {
      before.value().partitionings().forEach(each -> gone.add(each.table()));
    }
    entry
        .value()
        .partitionings()
        .forEach(each -> {
          partitionings.put(each.table(), new OwnedPartitioning(each, entry.value()));
          gone.remove(each.table());
        });
    partitionings.keySet().removeAll(gone);
  }

  private void evict(Table table) {
    entries.remove(table.name());
    entries.remove(table.arn());
    table.partitionings().forEach(each -> partitionings.remove(each.table()));
  }

  private <T> T exclusively(Supplier<T> work) {
    T result;
    writeLock.lock();
    try {
      result = work.get();
    } finally {
      writeLock.unlock();
    }
    listeners.forEach(Runnable::run);
    return result;
  }

  /// Returns a ResourceNotFoundException that names the table.
  public static ApiException notFound(String nameOrArn) {
    String name = nameOrArn.substring(nameOrArn.lastIndexOf('/') + 1);
    return ApiException.of(ApiException.Kind.RESOURCE_NOT_FOUND, NOT_FOUND + name + " not found");
  }
}
