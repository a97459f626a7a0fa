package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import dev.evenkeel.cluster.catalogue.SystemRecord.Stored;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.InternalTable;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Split;
import dev.evenkeel.data.model.Table;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The region's tables, as an in-memory view of items in the [SystemTable]. Requests read the view
/// without locking. Changes are conditional writes.
///
/// Changes block, so call them on a virtual thread. A change appears in the view once it is
/// durable. A lock serializes changes within a node, and the write condition protects against other
/// nodes.
public final class Catalogue {
  /// The most bytes that lists may take in a record's item, which leaves room for its other
  /// attributes.
  static final int LIST_BYTES_MAX = 300_000;

  private static final String NOT_FOUND = "Requested resource not found: Table: ";
  private static final String IDS = "next-table-id";
  private static final Codec<Long> NEXT_ID = Codec.number("next");

  /// Table 0 does not exist, table 1 is the system table.
  private static final long FIRST_ID = 2;

  /// The partitioning of a table or global index.
  ///
  /// @param owner the table itself, or the table that the index belongs to
  private record OwnedPartitioning(Partitioning partitioning, Table owner) {}

  /// A listener for changes of other system items than tables.
  private record ItemListener(Predicate<String> keys, Runnable action) {}

  private final SystemTable items;
  private final PagedRecords<Table> records;

  /// A fair lock, so that back-to-back refreshes cannot starve a change.
  private final ReentrantLock writeLock = new ReentrantLock(true);

  /// The system table position that the view reflects, or 0 before the first refresh. Written only
  /// while holding `writeLock`.
  private volatile long position;

  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private final List<ItemListener> itemListeners = new CopyOnWriteArrayList<>();
  private final List<TableSelection> selections = new CopyOnWriteArrayList<>();

  private volatile BiConsumer<Long, List<Partition>> splitListener = (_, _) -> {};

  private final ConcurrentSkipListMap<String, Table> byName = new ConcurrentSkipListMap<>();

  /// The tables that have had a split, whose groups cannot be found by their ID alone.
  private final TableSelection splitTables;

  /// Each table, keyed by both its name and its ARN. The two cannot collide because names contain
  /// no colon.
  private final Map<String, Stored<Table>> entries = new ConcurrentHashMap<>();

  /// The partitioning of each table and global index, by ID.
  private final Map<Long, OwnedPartitioning> partitionings = new ConcurrentHashMap<>();

  /// The keys of `partitionings`, in order.
  private final NavigableSet<Long> numbers = new ConcurrentSkipListSet<>();

  private final IamView iam = new IamView();

  private volatile Partitioning ledger = new Partitioning(ReservedGroups.LEDGER, 1);

  /// The groups of all tables.
  private final AtomicLong groups = new AtomicLong();

  private volatile Room room = Room.UNLIMITED;

  private Catalogue(SystemTable items) {
    this.items = items;
    this.records = new PagedRecords<>(items, TableItem.CODEC);
    this.splitTables = select(table -> !table.schema().partitioning().splits().isEmpty());
  }

  /// Reads the whole catalogue. Blocks.
  public static Catalogue open(SystemTable items) {
    Catalogue catalogue = new Catalogue(items);
    catalogue.refresh();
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
    new SystemTableSnapshot(items)
        .tables(key -> key.startsWith(TableItem.PREFIX) || DeletedTables.isKey(key))
        .forEach(
            table -> table.partitionings().forEach(each -> each.numbers().forEach(free::remove)));
    return List.copyOf(free);
  }

  /// Updates the view with changes made by other nodes. Blocks. Reads incrementally, and falls back
  /// to a full read if the changes since the last refresh are no longer available.
  public void refresh() {
    boolean hasUpdates;
    writeLock.lock();
    try {
      SystemTable.Updates updates =
          items.updatesOrAll(
              position,
              () ->
                  Stream.concat(byName.keySet().stream().map(TableItem::key), iam.keys()).toList());
      hasUpdates = apply(updates) || position != updates.position();
      position = updates.position();
    } finally {
      writeLock.unlock();
    }
    if (hasUpdates) {
      listeners.forEach(Runnable::run);
    }
  }

  /// Returns whether a table has changed.
  private boolean apply(SystemTable.Updates updates) {
    boolean isChanged = false;
    List<String> keys = new ArrayList<>(updates.deleted());
    for (String key : updates.deleted()) {
      iam.apply(key, null);
      @Nullable Stored<Table> entry = cached(key);
      if (entry != null) {
        evict(entry.value());
        isChanged = true;
      }
    }
    Map<String, BinaryItem> changed = new LinkedHashMap<>();
    updates.changed().forEach(item -> changed.put(SystemTable.key(item), item));
    for (Map.Entry<String, BinaryItem> each : changed.entrySet()) {
      String key = each.getKey();
      BinaryItem item = each.getValue();
      keys.add(key);
      iam.apply(key, item);
      @Nullable Stored<Table> before = cached(key);
      if (key.startsWith(TableItem.PREFIX) && (before == null || !before.item().equals(item))) {
        cache(records.decode(item, changed));
        isChanged = true;
      } else if (key.equals(LedgerRecord.KEY)) {
        Partitioning next = LedgerRecord.CODEC.decode(item).value();
        next.splitsSince(ledger).forEach(splitListener);
        ledger = next;
      }
    }
    for (ItemListener listener : itemListeners) {
      if (!updates.isComplete() || keys.stream().anyMatch(listener.keys)) {
        listener.action.run();
      }
    }
    return isChanged;
  }

  private @Nullable Stored<Table> cached(String key) {
    return key.startsWith(TableItem.PREFIX)
        ? entries.get(key.substring(TableItem.PREFIX.length()))
        : null;
  }

  /// Returns the system table position that the view reflects, or 0 if unknown.
  long position() {
    return position;
  }

  public RestoreReceipts receipts() {
    return new RestoreReceipts(items);
  }

  public IamView iam() {
    return iam;
  }

  /// Returns the partitioning of the transaction ledger; see [LedgerRecord].
  public Partitioning ledger() {
    return ledger;
  }

  /// Returns the table for a data-plane request.
  ///
  /// @throws ApiException ResourceNotFoundException if the table does not exist or is being created
  ///   or deleted
  public Table table(String nameOrArn) {
    @Nullable Stored<Table> entry = entries.get(nameOrArn);
    if (entry == null || !entry.value().servesClients()) {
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

  /// Returns the distinct [#owner]s of the given IDs that are in this view, sorted by name.
  public List<Table> owners(Stream<Long> ids) {
    Map<String, Table> owners = new TreeMap<>();
    ids.flatMap(id -> Stream.ofNullable(owner(id)))
        .forEach(table -> owners.put(table.name(), table));
    return List.copyOf(owners.values());
  }

  /// Whether the group belongs to a table in this view.
  boolean hasGroup(long group) {
    @Nullable Long number = numbers.floor(group);
    @Nullable Table initial = number == null ? null : owner(number);
    return Stream.concat(Stream.ofNullable(initial), splitTables.tables().stream())
        .anyMatch(table -> table.schema().partitioning().mayHave(group));
  }

  /// Returns all tables, sorted by name. A task that runs often should [#select] its tables
  /// instead.
  public List<Table> tables() {
    return List.copyOf(byName.values());
  }

  /// Returns the tables whose names follow the given one, sorted by name.
  public Stream<Table> tablesAfter(String name) {
    return byName.tailMap(name, false).values().stream();
  }

  /// Returns the number of tables, without the internal ones.
  public int tableCount() {
    return byName.size()
        - (int)
            Stream.of(InternalTable.values())
                .map(each -> find(each.tableName()))
                .filter(table -> table != null && table.isInternal())
                .count();
  }

  /// Returns all tables, or about `count` of them if there are more. The result is stable while the
  /// tables do not change.
  public List<Table> sample(int count) {
    if (tableCount() <= count) {
      return tables();
    }
    long first = Objects.requireNonNullElse(numbers.ceiling(0L), 0L);
    long last = Objects.requireNonNullElse(numbers.floor(Long.MAX_VALUE), 0L);
    return LongStream.range(0, count)
        .mapToObj(i -> numbers.ceiling(first + (last - first) * i / count))
        .flatMap(number -> Stream.ofNullable(number == null ? null : owner(number)))
        .distinct()
        .toList();
  }

  /// Returns a view of the matching tables that is kept up to date from now on.
  public TableSelection select(Predicate<Table> filter) {
    TableSelection selection = new TableSelection(filter);
    writeLock.lock();
    try {
      byName.forEach(selection::update);
      selections.add(selection);
    } finally {
      writeLock.unlock();
    }
    return selection;
  }

  /// Registers a listener that is called when a refresh finds that a system item with a matching
  /// key may have changed. It must not block.
  public void onItemChange(Predicate<String> keys, Runnable listener) {
    itemListeners.add(new ItemListener(keys, listener));
  }

  /// Makes every later change that adds partitions depend on the room for them.
  public void limit(Room limit) {
    room = limit;
  }

  /// @throws ApiException a LimitExceededException if that many more partitions would not fit
  public void requireRoomFor(long partitions) {
    if (partitions > 0) {
      room.requireForPartitions(partitions);
    }
  }

  /// Returns the number of groups that the tables and the ledger have, or are about to get.
  public long groups() {
    return groups.get() + ledger.count();
  }

  private static long groups(@Nullable Stored<Table> entry) {
    return entry == null ? 0 : groups(entry.value());
  }

  private static long groups(Table table) {
    return table.partitionings().stream()
        .mapToLong(each ->
            each.count() + each.retained().size() + (long) Split.CHILDREN * each.planned().size())
        .sum();
  }

  /// @throws ApiException if the table's record or the nodes have no room for another split. May
  ///   block.
  public void checkRoomForSplit(Table table) {
    requireRoomFor(Split.CHILDREN);
    if (PartitioningItem.bytes(table) > LIST_BYTES_MAX) {
      throw ApiException.of(
          ApiException.Kind.LIMIT_EXCEEDED,
          "Table "
              + table.name()
              + " has too many recent or unfinished splits; see 'evenkeel jobs'");
    }
  }

  /// Registers a listener that is called after each system table change, on the thread that made or
  /// detected it. It must not block.
  public void onChange(Runnable listener) {
    listeners.add(listener);
  }

  /// Sets the listener that receives the parent's group and the children of each split that
  /// completes in this view. It must not block.
  public void onSplit(BiConsumer<Long, List<Partition>> listener) {
    splitListener = listener;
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
    if (!next.isInternal()) {
      requireRoomFor(groups(next) - groups(before));
    }
    @Nullable Stored<Table> stored = records.replace(TableItem.key(next.name()), before, next);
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
      receipts().beforeRemoval(RestoreReceipts.key(table));
      if (records.delete(entry)) {
        evict(table);
        return true;
      }
      reload(table.name());
      return false;
    });
  }

  private void reload(String name) {
    @Nullable Stored<Table> entry = records.read(TableItem.key(name));
    @Nullable Table cached = find(name);
    if (entry != null) {
      cache(entry);
    } else if (cached != null) {
      evict(cached);
    }
  }

  private void cache(Stored<Table> entry) {
    Table table = entry.value();
    @Nullable Stored<Table> before = entries.put(table.name(), entry);
    groups.addAndGet(groups(entry) - groups(before));
    entries.put(table.arn(), entry);
    byName.put(table.name(), table);
    Set<Long> gone = new HashSet<>();
    if (before != null) {
      before.value().partitionings().forEach(each -> gone.add(each.table()));
    }
    for (Partitioning each : table.partitionings()) {
      @Nullable OwnedPartitioning old =
          partitionings.put(each.table(), new OwnedPartitioning(each, table));
      if (old != null) {
        each.splitsSince(old.partitioning).forEach(splitListener);
      }
      numbers.add(each.table());
      gone.remove(each.table());
    }
    gone.forEach(this::forget);
    selections.forEach(selection -> selection.update(table.name(), table));
  }

  private void evict(Table table) {
    groups.addAndGet(-groups(entries.remove(table.name())));
    entries.remove(table.arn());
    byName.remove(table.name());
    table.partitionings().forEach(each -> forget(each.table()));
    records.forget(TableItem.key(table.name()));
    selections.forEach(selection -> selection.update(table.name(), null));
  }

  private void forget(long number) {
    partitionings.remove(number);
    numbers.remove(number);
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
