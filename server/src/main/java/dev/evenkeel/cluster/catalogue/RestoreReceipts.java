package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.BackupSchedule;
import dev.evenkeel.data.model.Table;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Records which tables, backups and IAM entities a region restore has brought into this cluster,
/// so that a repeated restore does not bring them back after their deletion. All methods block.
///
/// A receipt is opened before its resource is created, and closed afterwards. A crash may leave it
/// open, so deleting the resource also closes it. A missing resource with an open receipt has
/// therefore never existed.
///
/// Receipts are the system items `restored/<kind>/<ID or name>`. Earlier releases ignore them.
public final class RestoreReceipts {
  private static final String PREFIX = "restored/";

  private static final Codec<Receipt> CODEC =
      new Codec<>(
          receipt ->
              new ItemFields()
                  .put("open", receipt.isOpen)
                  .putList("times", receipt.times, time -> AttributeValue.N.of(time.longValue())),
          item -> new Receipt(item.bool("open"), item.list("times", ItemFields::asNumber)));

  /// @param times the restore times that operators have chosen explicitly, in epoch milliseconds
  private record Receipt(boolean isOpen, List<Long> times) {
    Receipt with(boolean open, @Nullable Long time) {
      return new Receipt(
          open, Stream.concat(times.stream(), Stream.ofNullable(time)).distinct().toList());
    }
  }

  private final SystemTable items;

  public RestoreReceipts(SystemTable items) {
    this.items = items;
  }

  public static String key(Table table) {
    return PREFIX + "table/" + table.identity().uuid();
  }

  public static String key(Backup backup) {
    return PREFIX + "backup/" + backup.id();
  }

  public static String key(BackupSchedule schedule) {
    return PREFIX + "schedule/" + Long.toHexString(schedule.token());
  }

  public static String key(IamEntity entity) {
    return PREFIX + IamItem.key(entity.kind(), entity.name()).substring(IamItem.PREFIX.length());
  }

  public boolean has(String key) {
    return record(key).get() != null;
  }

  /// Whether a missing resource may be created: it has never existed here, or the operator has
  /// chosen a new time for it.
  public boolean allows(String key, @Nullable Long atMillis) {
    @Nullable Receipt receipt = record(key).get();
    return receipt == null
        || receipt.isOpen
        || (atMillis != null && !receipt.times.contains(atMillis));
  }

  public void open(String key, @Nullable Long atMillis) {
    record(key).update(new Receipt(false, List.of()), receipt -> receipt.with(true, atMillis));
  }

  public void close(String key, @Nullable Long atMillis) {
    record(key).update(new Receipt(true, List.of()), receipt -> receipt.with(false, atMillis));
  }

  /// Takes over another region's receipts of the resources that were deleted there.
  ///
  /// @param existing the keys of that region's resources
  public void inherit(SystemTable other, Set<String> existing) {
    for (BinaryItem item : other.all()) {
      String key = SystemTable.key(item);
      if (key.startsWith(PREFIX) && !existing.contains(key) && !CODEC.decode(item).value().isOpen) {
        record(key).createIfAbsent(() -> new Receipt(false, List.of()));
      }
    }
  }

  /// Must be called before the record of a table, backup or IAM entity is removed.
  void beforeRemoval(String key) {
    if (has(key)) {
      close(key, null);
    }
  }

  private SystemRecord<Receipt> record(String key) {
    return new SystemRecord<>(items, key, CODEC);
  }
}
