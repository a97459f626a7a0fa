package dev.evenkeel.catalogue;

import dev.evenkeel.codec.BinaryItem;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.AttributeValue;
import dev.evenkeel.model.Partitioning;
import dev.evenkeel.model.Table;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/// The tables of this region: a view in memory, which requests read without a lock, of items in the
/// [SystemTable], which are changed by conditional writes.
///
/// Changes block, so make them on a virtual thread; the view shows a change once it is durable.
/// Changes of one node are made one at a time; against other nodes the condition protects.
public final class Catalogue {
  private static final String NOT_FOUND = "Requested resource not found: Table: ";
  private static final String IDS = "next-table-id";
  private static final String NEXT_ID = "next";

  /// Table 0 does not exist, table 1 is the system table.
  private static final long FIRST_ID = 2;

  private record Entry(Table table, BinaryItem item) {}

  /// @param owner the table itself, or that of the index
  private record Divided(Partitioning partitioning, Table owner) {}

  private final SystemTable items;

  /// Fair: looks that follow one another without a rest keep no change waiting.
  private final ReentrantLock changing = new ReentrantLock(true);

  /// Up to where the view has what changed in the system table; 0 before it was asked. Changed with
  /// `changing` held.
  private volatile long position;

  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

  /// Each table under its name and its ARN; a name has no colon, so the two cannot meet.
  private final Map<String, Entry> entries = new ConcurrentHashMap<>();

  /// How tables and global indexes are divided, by their numbers.
  private final Map<Long, Divided> divided = new ConcurrentHashMap<>();

  private Catalogue(SystemTable items) {
    this.items = items;
  }

  /// Reads the whole catalogue; blocks.
  public static Catalogue open(SystemTable items) {
    Catalogue catalogue = new Catalogue(items);
    for (BinaryItem item : items.all()) {
      if (item.get(SystemTable.KEY) instanceof AttributeValue.S key
          && key.value().startsWith(TableItem.PREFIX)) {
        catalogue.show(new Entry(TableItem.table(item), item));
      }
    }
    return catalogue;
  }

  /// The numbers that were given away and belong to no table or index among the system table's
  /// items, nor to a deleted table whose streams are kept.
  public static List<Long> free(List<BinaryItem> items) {
    NavigableSet<Long> free = new TreeSet<>();
    for (BinaryItem item : items) {
      if (isOf(item, IDS::equals)) {
        LongStream.range(FIRST_ID, number(item, NEXT_ID)).forEach(free::add);
      }
    }
    for (BinaryItem item : items) {
      if (isOf(item, key -> key.startsWith(TableItem.PREFIX) || DeletedTables.isKey(key))) {
        Table table = TableItem.table(item);
        table.partitionings().forEach(each -> free.removeAll(each.numbers()));
      }
    }
    return List.copyOf(free);
  }

  private static boolean isOf(BinaryItem item, Predicate<String> keys) {
    return item.get(SystemTable.KEY) instanceof AttributeValue.S(var key) && keys.test(key);
  }

  /// Brings the view up to what the system table holds, for changes that other nodes have made;
  /// blocks. Reads what has changed since the last time, and all of it only where nobody knows that
  /// any more.
  public void refresh() {
    boolean isNews;
    changing.lock();
    try {
      SystemTable.News news = items.news(position);
      boolean isChanged = news.isWhole() ? take(news) : readAll();
      isNews = isChanged || position != news.position();
      position = news.position();
    } finally {
      changing.unlock();
    }
    if (isNews) {
      listeners.forEach(Runnable::run);
    }
  }

  private boolean take(SystemTable.News news) {
    List<Table> gone =
        tables().stream().filter(table -> news.isGone().test(TableItem.key(table.name()))).toList();
    gone.forEach(this::hide);
    boolean isChanged = !gone.isEmpty();
    for (BinaryItem item : news.changed()) {
      isChanged |= isOf(item, key -> key.startsWith(TableItem.PREFIX)) && isShownAnew(item);
    }
    return isChanged;
  }

  private boolean readAll() {
    Map<String, Table> gone = new HashMap<>();
    tables().forEach(table -> gone.put(table.name(), table));
    boolean isChanged = false;
    for (BinaryItem item : items.all()) {
      if (isOf(item, key -> key.startsWith(TableItem.PREFIX))) {
        gone.remove(TableItem.table(item).name());
        isChanged |= isShownAnew(item);
      }
    }
    gone.values().forEach(this::hide);
    return isChanged || !gone.isEmpty();
  }

  /// @return whether the view showed something else
  private boolean isShownAnew(BinaryItem item) {
    Table table = TableItem.table(item);
    @Nullable Table before = find(table.name());
    if (table.equals(before)) {
      return false;
    }
    if (before != null && before.id() != table.id()) {
      hide(before);
    }
    show(new Entry(table, item));
    return true;
  }

  /// Up to where the view shows what has changed; 0 where it does not know.
  long position() {
    return position;
  }

  /// The table for a request on its items.
  ///
  /// @throws ApiException a ResourceNotFoundException, also while it is created or deleted
  public Table table(String nameOrArn) {
    @Nullable Entry entry = entries.get(nameOrArn);
    if (entry == null || !entry.table().servesItems()) {
      throw ApiException.resourceNotFound();
    }
    return entry.table();
  }

  /// The table for a request on itself.
  ///
  /// @throws ApiException a ResourceNotFoundException that names it
  public Table named(String nameOrArn) {
    @Nullable Table table = find(nameOrArn);
    if (table == null) {
      throw notFound(nameOrArn);
    }
    return table;
  }

  public @Nullable Table find(String nameOrArn) {
    @Nullable Entry entry = entries.get(nameOrArn);
    return entry == null ? null : entry.table();
  }

  /// How a table or a global index is divided, by its number; null where this view does not have
  /// it.
  public @Nullable Partitioning partitioning(long number) {
    @Nullable Divided found = divided.get(number);
    return found == null ? null : found.partitioning;
  }

  /// The table of that number, or with a global index of it; null where this view does not have it.
  public @Nullable Table owner(long number) {
    @Nullable Divided found = divided.get(number);
    return found == null ? null : found.owner;
  }

  /// Whether that is the group of a table that this view has.
  boolean hasGroup(long group) {
    return entries.values().stream()
        .anyMatch(entry -> entry.table().schema().partitioning().mayHave(group));
  }

  /// All tables, by name.
  public List<Table> tables() {
    return entries.entrySet().stream()
        .filter(entry -> entry.getKey().equals(entry.getValue().table().name()))
        .map(entry -> entry.getValue().table())
        .sorted(Comparator.comparing(Table::name))
        .toList();
  }

  /// Calls `listener` after each change of the system table, on the thread that made it or heard of
  /// it; it must not block.
  public void onChange(Runnable listener) {
    listeners.add(listener);
  }

  /// A number that no table and no global index had before.
  public long newTableId() {
    return newTableId(1);
  }

  /// The same for one of so many partitions, whose groups have the numbers behind it.
  public long newTableId(int partitions) {
    return newNumbers(Partitioning.numbers(partitions));
  }

  /// So many numbers in a row that nothing had before.
  ///
  /// @return the first of them
  public long newNumbers(int count) {
    return exclusively(() -> {
      @Nullable BinaryItem counter = items.get(IDS);
      while (true) {
        long id = counter == null ? FIRST_ID : number(counter, NEXT_ID);
        if (items.putIf(counter(id + count, counter), counter)) {
          return id;
        }
        counter = items.get(IDS);
      }
    });
  }

  /// Adds a table.
  ///
  /// @return whether it was added: false when there is one of its name
  public boolean create(Table table) {
    return exclusively(() -> {
      BinaryItem item = TableItem.of(table, 1);
      boolean created = items.putIf(item, null);
      if (created) {
        show(new Entry(table, item));
      } else {
        reload(table.name());
      }
      return created;
    });
  }

  /// Changes a table, as often as it takes until no other change came between.
  ///
  /// @param change from the newest state to the next; what it throws is thrown here
  /// @return the table after the change
  /// @throws ApiException a ResourceNotFoundException when there is no such table
  public Table change(String nameOrArn, UnaryOperator<Table> change) {
    return exclusively(() -> {
      while (true) {
        @Nullable Entry entry = entries.get(nameOrArn);
        if (entry == null) {
          throw notFound(nameOrArn);
        }
        Table next = change.apply(entry.table());
        if (next.equals(entry.table())) {
          return next;
        }
        if (put(next, entry)) {
          return next;
        }
      }
    });
  }

  /// Puts a table's next state in the place of the one that it was made from. For steps that take
  /// their time: what came between is not undone, and the step is to be decided anew.
  ///
  /// @param seen as this view showed it
  /// @return whether the table was still so, and is changed
  public boolean replace(Table seen, Table next) {
    return exclusively(() -> {
      @Nullable Entry entry = entries.get(seen.name());
      return entry != null && entry.table().equals(seen) && put(next, entry);
    });
  }

  /// @return false where the item has changed meanwhile; then the view shows the newest
  private boolean put(Table next, Entry before) {
    BinaryItem item = TableItem.of(next, SystemTable.version(before.item()) + 1);
    boolean stored = items.putIf(item, before.item());
    if (stored) {
      show(new Entry(next, item));
    } else {
      reload(before.table().name());
    }
    return stored;
  }

  /// Removes a table, if it is still as given.
  public void remove(Table table) {
    exclusively(() -> {
      @Nullable Entry entry = entries.get(table.name());
      if (entry == null || !entry.table().equals(table)) {
        return false;
      }
      if (items.deleteIf(entry.item())) {
        hide(table);
        return true;
      }
      reload(table.name());
      return false;
    });
  }

  private void reload(String name) {
    @Nullable BinaryItem item = items.get(TableItem.key(name));
    @Nullable Table shown = find(name);
    if (shown != null && (item == null || TableItem.table(item).id() != shown.id())) {
      hide(shown);
    }
    if (item != null) {
      show(new Entry(TableItem.table(item), item));
    }
  }

  private void show(Entry entry) {
    Entry before = entries.put(entry.table().name(), entry);
    entries.put(entry.table().arn(), entry);
    Set<Long> gone = new HashSet<>();
    if (before != null) {
      before.table().partitionings().forEach(each -> gone.add(each.table()));
    }
    entry
        .table()
        .partitionings()
        .forEach(each -> {
          divided.put(each.table(), new Divided(each, entry.table()));
          gone.remove(each.table());
        });
    divided.keySet().removeAll(gone);
  }

  private void hide(Table table) {
    entries.remove(table.name());
    entries.remove(table.arn());
    table.partitionings().forEach(each -> divided.remove(each.table()));
  }

  private <T> T exclusively(Supplier<T> work) {
    T result;
    changing.lock();
    try {
      result = work.get();
    } finally {
      changing.unlock();
    }
    listeners.forEach(Runnable::run);
    return result;
  }

  /// The ResourceNotFoundException that names a table.
  public static ApiException notFound(String nameOrArn) {
    String name = nameOrArn.substring(nameOrArn.lastIndexOf('/') + 1);
    return ApiException.of(ApiException.Kind.RESOURCE_NOT_FOUND, NOT_FOUND + name + " not found");
  }

  private static BinaryItem counter(long next, @Nullable BinaryItem before) {
    long version = before == null ? 1 : SystemTable.version(before) + 1;
    Map<String, AttributeValue> counter = new LinkedHashMap<>();
    counter.put(SystemTable.KEY, new AttributeValue.S(IDS));
    counter.put(SystemTable.VERSION, AttributeValue.N.of(version));
    counter.put(NEXT_ID, AttributeValue.N.of(next));
    return BinaryItem.of(counter);
  }

  private static long number(BinaryItem item, String name) {
    if (item.get(name) instanceof AttributeValue.N number) {
      return number.value().longValueExact();
    }
    throw new IllegalStateException("a catalogue entry has no number " + name);
  }
}
