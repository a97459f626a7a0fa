package dev.evenkeel.autoadmin;

import dev.evenkeel.catalogue.DeletedTables;
import dev.evenkeel.environment.Clock;
import dev.evenkeel.environment.Routine;
import dev.evenkeel.environment.Tasks;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.Table;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/// Drops the partitions of deleted tables once their streams are no longer readable. This happens a
/// day after the deletion, or sooner if many tables are deleted, as in tests.
public final class RetiredPartitions implements AutoCloseable {
  /// Maximum number of deleted tables whose streams are retained.
  static final int KEPT_MAX = 100;

  private static final Duration LOOK = Duration.ofSeconds(30);

  private final Clock clock;
  private final DeletedTables deleted;
  private final Partitions partitions;
  private final Routine routine;

  /// Creates the cleaner.
  ///
  /// @param clock the region clock, because a single node's clock could be a day ahead
  public RetiredPartitions(Tasks tasks, Clock clock, DeletedTables deleted, Partitions partitions) {
    this.clock = clock;
    this.deleted = deleted;
    this.partitions = partitions;
    this.routine = new Routine(tasks, "retired-partitions", LOOK, this::look);
  }

  public void start() {
    routine.start();
  }

  @Override
  public void close() {
    routine.close();
  }

  /// Runs one cleanup pass. Work that fails is retried on the next pass.
  void look() {
    try {
      long now = clock.wallMillis();
      List<Table> newestFirst =
          deleted.all().stream()
              .sorted(Comparator.comparingLong(DeletedTables::deletedMillis).reversed())
              .toList();
      for (int i = 0; i < newestFirst.size() && !routine.isClosed(); i++) {
        Table table = newestFirst.get(i);
        if (i >= KEPT_MAX || table.derivation().streams().all(now).isEmpty()) {
          partitions.drop(table.schema().partitioning());
          deleted.forget(table);
        }
      }
    } catch (ApiException | IOException _) {
      // The system table is temporarily unavailable.
    }
  }
}
