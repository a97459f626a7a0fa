package dev.evenkeel.control.autoadmin.table;

import dev.evenkeel.cluster.catalogue.DeletedTables;
import dev.evenkeel.data.model.RetentionLimits;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.deletion.TrustedTime;
import dev.evenkeel.platform.task.BackgroundTask;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;

/// Drops the partitions of deleted tables once their streams are no longer readable. This happens a
/// day after the deletion, or sooner if many tables are deleted, as in tests.
public final class DeletedTableCleaner {
  /// Maximum number of deleted tables whose streams are retained.
  static final int RETAINED_MAX = 100;

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(30);

  private final Supplier<TrustedTime> time;
  private final DeletedTables deleted;
  private final PartitionAdmin partitions;
  private final Duration streamRetention;
  private final BackgroundTask task;

  public DeletedTableCleaner(
      Supplier<TrustedTime> time,
      DeletedTables deleted,
      PartitionAdmin partitions,
      RetentionLimits retention) {
    this.time = time;
    this.deleted = deleted;
    this.partitions = partitions;
    this.streamRetention = retention.streams();
    this.task =
        BackgroundTask.every(
            "deleted-table-cleaner", retention.interval(POLL_INTERVAL), this::runOnce);
  }

  public BackgroundTask task() {
    return task;
  }

  void runOnce() throws IOException {
    long now = time.get().wallMillis();
    List<Table> newestFirst =
        deleted.all().stream()
            .sorted(Comparator.comparingLong(DeletedTables::deletedMillis).reversed())
            .toList();
    for (int i = 0; i < newestFirst.size() && !task.isStopped(); i++) {
      Table table = newestFirst.get(i);
      if (i >= RETAINED_MAX
          || table.derivedState().streams().retained(now, streamRetention).isEmpty()) {
        partitions.drop(table.schema().partitioning());
        deleted.remove(table);
      }
    }
  }
}
