package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.cluster.catalogue.SystemRecord.Stored;
import dev.evenkeel.data.model.BackupPositions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Stores the [BackupPositions] of each backup in progress as the system item
/// `backup-positions/<id>`. Earlier releases ignore these items, so only a cut needs a cluster
/// version. All methods block.
public final class BackupPositionStore {
  static final String PREFIX = "backup-positions/";

  private final PagedRecords<BackupPositions> records;
  private final PrefixCache<BackupPositions> cache;
  private final Runnable onChange;

  BackupPositionStore(SystemTable items, Runnable onChange) {
    this.records = new PagedRecords<>(items, BackupPositionsItem.CODEC);
    this.cache = new PrefixCache<>(items, List.of(PREFIX), records::decode, records::forget);
    this.onChange = onChange;
  }

  /// Returns the records by backup ID.
  public Map<String, BackupPositions> all() {
    Map<String, BackupPositions> all = new TreeMap<>();
    cache.all().forEach(each -> all.put(each.key().substring(PREFIX.length()), each.value()));
    return all;
  }

  public BackupPositions of(String id) {
    return all().getOrDefault(id, BackupPositions.NONE);
  }

  /// Creates or updates a record, retrying on concurrent changes.
  public void change(String id, UnaryOperator<BackupPositions> change) {
    while (true) {
      @Nullable Stored<BackupPositions> seen = records.read(PREFIX + id);
      BackupPositions next = change.apply(seen == null ? BackupPositions.NONE : seen.value());
      if (records.replace(PREFIX + id, seen, next) != null) {
        onChange.run();
        return;
      }
    }
  }

  public void remove(String id) {
    @Nullable Stored<BackupPositions> seen = records.read(PREFIX + id);
    if (seen != null) {
      records.delete(seen);
    }
  }
}
