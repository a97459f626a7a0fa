package dev.evenkeel.control.autoadmin.table;

import dev.evenkeel.cluster.catalogue.DeletedTables;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.task.Routine;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/// Drops the partitions of deleted tables once their streams are no longer readable. This happens a
/// day after the deletion, or sooner if many tables are deleted, as in tests.
public final class DeletedTableCleaner implements AutoCloseable {
  /// Maximum number of deleted tables whose streams are retained.
  static final int RETAINED_MAX = 100;

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(30);

  private final Clock clock;
  private final DeletedTables deleted;
  private final PartitionAdmin partitions;
  private final Routine routine;

  /// Creates the cleaner.
  ///
  /// @param clock the region clock, because a single node's clock could be a day ahead
  public DeletedTableCleaner(
      Tasks tasks, Clock clock, DeletedTables deleted, PartitionAdmin partitions) {
    this.clock = clock;
    this.deleted = deleted;
    this.partitions = partitions;
    this.routine = new Routine(tasks, "retired-partitions", POLL_INTERVAL, this::runOnce);
  }

  public void start() {
    routine.start();
  }

  @Override
  public void close() {
    routine.close();
  }

  /// Runs one cleanup pass. Work that fails is retried on the next pass.
  void runOnce() {
    try {
      long now = clock.wallMillis();
      List<Table> newestFirst =
          deleted.all().stream()
              .sorted(Comparator.comparingLong(DeletedTables::deletedMillis).reversed())
              .toList();
      for (int i = 0; i < newestFirst.size() && !routine.isClosed(); i++) {
        Table table = newestFirst.get(i);
        if (i >= RETAINED_MAX || table.derivedState().streams().all(now).isEmpty()) {
          partitions.drop(table.schema().partitioning());
          deleted.remove(table);
        }
      }
    } catch (ApiException | IOException _) {
      // The system table is temporarily unavailable.
    }
  }
}
