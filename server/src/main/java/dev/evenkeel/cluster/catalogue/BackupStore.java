package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.B;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.AttributeValue.L;
import dev.evenkeel.data.model.AttributeValue.M;
import dev.evenkeel.data.model.AttributeValue.N;
import dev.evenkeel.data.model.AttributeValue.S;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Table;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Stores the region's backup records in the system table. Each record holds the table's
/// description at backup time and the location of its items. The key is `backup/<id>`, or
/// `recovery/<id>` for a backup built from the archived log. All methods block.
///
/// Attributes: `key`, `version`, `id`, `name`, `created`, `type` (USER if absent), `moment`
/// [region, ledger, time]?, `state`, `table` {as in the catalogue entry}, `parts` [[group, from,
/// to, folder, pieces, items, bytes]…], `problem`?.
///
/// The item `last-backup/<table ID>` holds the `created` time of a deleted table's final backup.
public final class BackupStore {
  private static final String PREFIX = "backup/";
  private static final String RECOVERY_PREFIX = "recovery/";
  private static final String FINAL_BACKUP_PREFIX = "last-backup/";

  private final SystemTable items;
  private final List<PrefixCache> caches;
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

  public BackupStore(SystemTable items) {
    this.items = items;
    this.caches = List.of(new PrefixCache(items, PREFIX), new PrefixCache(items, RECOVERY_PREFIX));
  }

  /// Registers a listener that is called after each change made through this instance. It must not
  /// block.
  public void onChange(Runnable listener) {
    listeners.add(listener);
  }

  public void add(Backup backup) {
    items.putIf(item(backup, 1), null);
    listeners.forEach(Runnable::run);
  }

  /// Adds the final backup of a table being deleted, unless it exists. All nodes call this at about
  /// the same time. The first caller's timestamp wins, so they all add the same backup.
  public void addFinalBackup(Table table, long nowMillis) {
    String key = FINAL_BACKUP_PREFIX + table.id();
    if (items.get(key) == null) {
      Map<String, AttributeValue> first = new LinkedHashMap<>();
      first.put(SystemTable.KEY, new S(key));
      first.put(SystemTable.VERSION, N.of(1));
      first.put("created", N.of(nowMillis));
      items.putIf(BinaryItem.of(first), null);
    }
    long created = created(Objects.requireNonNull(items.get(key)));
    String id = Backup.newId(created, table.id());
    if (item(id) == null) {
      add(
          Backup.started(
              id, table.name() + "$DeletedTableBackup", table, created, Backup.Type.SYSTEM));
    }
  }

  private static long created(BinaryItem item) {
    return TableItem.number(TableItem.value(item.toMap(), "created"));
  }

  /// Returns the backup with the given ID, or null. A DELETED backup remains until its objects have
  /// been removed.
  public @Nullable Backup find(String id) {
    @Nullable BinaryItem item = item(id);
    return item == null ? null : backup(item);
  }

  private @Nullable BinaryItem item(String id) {
    @Nullable BinaryItem item = items.get(PREFIX + id);
    return item == null ? items.get(RECOVERY_PREFIX + id) : item;
  }

  /// Returns all backups, oldest first.
  public List<Backup> all() {
    return caches.stream()
        .flatMap(each -> each.all().stream())
        .map(BackupStore::backup)
        .sorted(Comparator.comparingLong(Backup::createdMillis).thenComparing(Backup::id))
        .toList();
  }

  /// Updates a backup, retrying on concurrent changes.
  ///
  /// @return the updated backup, or null if it does not exist
  public @Nullable Backup change(String id, UnaryOperator<Backup> change) {
    while (true) {
      @Nullable BinaryItem item = item(id);
      if (item == null) {
        return null;
      }
      Backup before = backup(item);
      Backup next = change.apply(before);
      if (next.equals(before) || items.putIf(item(next, SystemTable.version(item) + 1), item)) {
        listeners.forEach(Runnable::run);
        return next;
      }
    }
  }

  /// Removes a backup's record after its objects have been deleted.
  public void remove(String id) {
    @Nullable BinaryItem item = item(id);
    if (item == null) {
      return;
    }
    @Nullable BinaryItem first = items.get(FINAL_BACKUP_PREFIX + backup(item).table().id());
    if (first != null && backup(item).isFinal() && created(first) == created(item)) {
      items.deleteIf(first);
    }
    items.deleteIf(item);
  }

  private static BinaryItem item(Backup backup, long version) {
    Map<String, AttributeValue> item = new LinkedHashMap<>();
    item.put(
        SystemTable.KEY, new S((backup.moment() == null ? PREFIX : RECOVERY_PREFIX) + backup.id()));
    item.put(SystemTable.VERSION, N.of(version));
    item.put("id", new S(backup.id()));
    item.put("name", new S(backup.name()));
    item.put("created", N.of(backup.createdMillis()));
    item.put("type", new S(backup.type().name()));
    Backup.@Nullable Moment moment = backup.moment();
    if (moment != null) {
      item.put(
          "moment",
          new L(List.of(new S(moment.region()), N.of(moment.ledger()), N.of(moment.micros()))));
    }
    item.put("state", new S(backup.state().name()));
    item.put("table", M.of(TableItem.of(backup.table(), 1).toMap()));
    if (backup.isStalled()) {
      item.put("problem", new S(backup.problem()));
    }
    item.put("parts", new L(backup.parts().stream().map(BackupStore::part).toList()));
    return BinaryItem.of(item);
  }

  private static AttributeValue part(Backup.Part part) {
    Partition partition = part.partition();
    return new L(
        List.of(
            N.of(partition.group()),
            new B(partition.from()),
            new B(partition.to()),
            new S(part.prefix()),
            N.of(part.chunks()),
            N.of(part.items()),
            N.of(part.bytes())));
  }

  private static Backup backup(BinaryItem stored) {
    Map<String, AttributeValue> item = stored.toMap();
    Table table = TableItem.table(BinaryItem.of(TableItem.map(TableItem.value(item, "table"))));
    return new Backup(
        TableItem.text(TableItem.value(item, "id")),
        TableItem.text(TableItem.value(item, "name")),
        table,
        TableItem.number(TableItem.value(item, "created")),
        item.containsKey("type")
            ? Backup.Type.valueOf(TableItem.text(TableItem.value(item, "type")))
            : Backup.Type.USER,
        moment(item.get("moment")),
        Backup.State.valueOf(TableItem.text(TableItem.value(item, "state"))),
        TableItem.list(TableItem.value(item, "parts")).stream()
            .map(part -> part(table.id(), TableItem.list(part)))
            .toList(),
        item.get("problem") instanceof S(var problem) ? problem : "");
  }

  private static Backup.@Nullable Moment moment(@Nullable AttributeValue stored) {
    if (stored == null) {
      return null;
    }
    List<AttributeValue> moment = TableItem.list(stored);
    return new Backup.Moment(
        TableItem.text(moment.get(0)),
        (int) TableItem.number(moment.get(1)),
        TableItem.number(moment.get(2)));
  }

  private static Backup.Part part(long table, List<AttributeValue> part) {
    return new Backup.Part(
        new Partition(TableItem.number(part.get(0)), table, bytes(part.get(1)), bytes(part.get(2))),
        TableItem.text(part.get(3)),
        (int) TableItem.number(part.get(4)),
        TableItem.number(part.get(5)),
        TableItem.number(part.get(6)));
  }

  private static Bytes bytes(AttributeValue value) {
    if (value instanceof B(var bytes)) {
      return bytes;
    }
    throw new IllegalStateException("partition bound is not a binary value");
  }
}
