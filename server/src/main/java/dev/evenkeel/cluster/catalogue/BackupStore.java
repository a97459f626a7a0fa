package dev.evenkeel.cluster.catalogue;

import static dev.evenkeel.cluster.catalogue.ItemFields.asBytes;
import static dev.evenkeel.cluster.catalogue.ItemFields.asList;
import static dev.evenkeel.cluster.catalogue.ItemFields.asNumber;
import static dev.evenkeel.cluster.catalogue.ItemFields.asText;
import static dev.evenkeel.cluster.catalogue.ItemFields.tuple;

import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import dev.evenkeel.cluster.catalogue.SystemRecord.Stored;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.B;
import dev.evenkeel.data.model.AttributeValue.N;
import dev.evenkeel.data.model.AttributeValue.S;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Table;
import java.util.Comparator;
import java.util.List;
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
public final class BackupStore implements JobSource {
  private static final String PREFIX = "backup/";
  private static final String RECOVERY_PREFIX = "recovery/";
  private static final String FINAL_BACKUP_PREFIX = "last-backup/";
  private static final Codec<Backup> CODEC = new Codec<>(BackupStore::encode, BackupStore::decode);
  private static final Codec<Long> FINAL_BACKUP_TIME = Codec.number("created");

  private final SystemTable items;
  private final List<PrefixCache<Backup>> caches;
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

  public BackupStore(SystemTable items) {
    this.items = items;
    this.caches =
        List.of(
            new PrefixCache<>(items, PREFIX, CODEC),
            new PrefixCache<>(items, RECOVERY_PREFIX, CODEC));
  }

  /// Registers a listener that is called after each change made through this instance. It must not
  /// block.
  public void onChange(Runnable listener) {
    listeners.add(listener);
  }

  public void add(Backup backup) {
    record(backup).create(backup);
    listeners.forEach(Runnable::run);
  }

  /// Adds the final backup of a table being deleted, unless it exists. All nodes call this at about
  /// the same time. The first caller's timestamp wins, so they all add the same backup.
  public void addFinalBackup(Table table, long nowMillis) {
    SystemRecord<Long> time = finalBackupTime(table);
    if (time.get() == null) {
      time.create(nowMillis);
    }
    long created = Objects.requireNonNull(time.get());
    String id = Backup.newId(created, table.id());
    if (read(id) == null) {
      add(
          Backup.started(
              id, table.name() + "$DeletedTableBackup", table, created, Backup.Type.SYSTEM));
    }
  }

  /// Returns the backup with the given ID, or null. A DELETED backup remains until its objects have
  /// been removed.
  public @Nullable Backup find(String id) {
    @Nullable Stored<Backup> stored = read(id);
    return stored == null ? null : stored.value();
  }

  /// Returns all backups, oldest first.
  public List<Backup> all() {
    return caches.stream()
        .flatMap(each -> each.all().stream())
        .map(Stored::value)
        .sorted(Comparator.comparingLong(Backup::createdMillis).thenComparing(Backup::id))
        .toList();
  }

  /// Returns nothing, because listing backups blocks.
  @Override
  public List<JobStatus> cachedJobs() {
    return List.of();
  }

  /// Returns the backups in progress, except those that a point-in-time restore builds for itself.
  @Override
  public List<JobStatus> jobs() {
    return all().stream()
        .filter(backup -> backup.moment() == null && backup.state() == Backup.State.CREATING)
        .map(BackupStore::status)
        .toList();
  }

  private static JobStatus status(Backup backup) {
    Table table = backup.table();
    Job.Subject subject = Job.Subject.table(table.name());
    return JobStatus.running(table.id(), "backup", subject, backup.createdMillis(), backup.name())
        .withProgress(backup.parts().size(), table.schema().partitioning().count())
        .withProblem(backup.problem());
  }

  /// Updates a backup, retrying on concurrent changes.
  ///
  /// @return the updated backup, or null if it does not exist
  public @Nullable Backup change(String id, UnaryOperator<Backup> change) {
    while (true) {
      @Nullable Stored<Backup> seen = read(id);
      if (seen == null) {
        return null;
      }
      Backup next = change.apply(seen.value());
      if (next.equals(seen.value()) || record(next).replace(seen, next) != null) {
        listeners.forEach(Runnable::run);
        return next;
      }
    }
  }

  /// Removes a backup's record after its objects have been deleted.
  public void remove(String id) {
    @Nullable Stored<Backup> seen = read(id);
    if (seen == null) {
      return;
    }
    Backup backup = seen.value();
    SystemRecord<Long> time = finalBackupTime(backup.table());
    @Nullable Stored<Long> created = time.read();
    if (created != null && backup.isFinal() && created.value() == backup.createdMillis()) {
      time.delete(created);
    }
    record(backup).delete(seen);
  }

  private @Nullable Stored<Backup> read(String id) {
    @Nullable Stored<Backup> stored = record(PREFIX + id).read();
    return stored == null ? record(RECOVERY_PREFIX + id).read() : stored;
  }

  private SystemRecord<Backup> record(Backup backup) {
    return record((backup.moment() == null ? PREFIX : RECOVERY_PREFIX) + backup.id());
  }

  private SystemRecord<Backup> record(String key) {
    return new SystemRecord<>(items, key, CODEC);
  }

  private SystemRecord<Long> finalBackupTime(Table table) {
    return new SystemRecord<>(items, FINAL_BACKUP_PREFIX + table.id(), FINAL_BACKUP_TIME);
  }

  private static ItemFields encode(Backup backup) {
    Table table = backup.table();
    return new ItemFields()
        .put("id", backup.id())
        .put("name", backup.name())
        .put("created", backup.createdMillis())
        .put("type", backup.type().name())
        .put(
            "moment",
            backup.moment(),
            it -> tuple(new S(it.region()), N.of(it.ledger()), N.of(it.micros())))
        .put("state", backup.state().name())
        .put("table", TableItem.CODEC.encode(TableItem.key(table.name()), 1, table).toValue())
        .put("problem", backup.isStalled() ? backup.problem() : null)
        .putList("parts", backup.parts(), BackupStore::part);
  }

  private static AttributeValue part(Backup.Part part) {
    Partition partition = part.partition();
    return tuple(
        N.of(partition.group()),
        new B(partition.from()),
        new B(partition.to()),
        new S(part.prefix()),
        N.of(part.chunks()),
        N.of(part.items()),
        N.of(part.bytes()));
  }

  private static Backup decode(ItemFields item) {
    Table table = TableItem.CODEC.decoder().apply(ItemFields.of(item.value("table")));
    return new Backup(
        item.text("id"),
        item.text("name"),
        table,
        item.number("created"),
        item.has("type") ? Backup.Type.valueOf(item.text("type")) : Backup.Type.USER,
        item.optional("moment", BackupStore::moment),
        Backup.State.valueOf(item.text("state")),
        item.list("parts", part -> part(table.id(), asList(part))),
        item.has("problem") ? item.text("problem") : "");
  }

  private static Backup.Moment moment(AttributeValue stored) {
    List<AttributeValue> moment = asList(stored);
    return new Backup.Moment(
        asText(moment.get(0)), (int) asNumber(moment.get(1)), asNumber(moment.get(2)));
  }

  private static Backup.Part part(long table, List<AttributeValue> part) {
    return new Backup.Part(
        new Partition(asNumber(part.get(0)), table, asBytes(part.get(1)), asBytes(part.get(2))),
        asText(part.get(3)),
        (int) asNumber(part.get(4)),
        asNumber(part.get(5)),
        asNumber(part.get(6)));
  }
}
