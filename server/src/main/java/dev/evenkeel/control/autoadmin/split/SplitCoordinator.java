package dev.evenkeel.control.autoadmin.split;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.Job.Subject;
import dev.evenkeel.cluster.catalogue.JobSource;
import dev.evenkeel.cluster.catalogue.JobStatus;
import dev.evenkeel.cluster.catalogue.TableSelection;
import dev.evenkeel.cluster.catalogue.Tombstones;
import dev.evenkeel.control.autoadmin.table.PartitionAdmin;
import dev.evenkeel.control.autoadmin.table.Reconciler;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Split;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.task.TaskRunner;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// Coordinates partition splits of tables and global indexes.
///
/// A split is first planned in the catalogue, including the children's group numbers. This lets a
/// table deletion find every partition that may exist, and prevents a second split of the same
/// partition. A background loop executes the planned splits.
public final class SplitCoordinator implements JobSource {
  private final Catalogue catalogue;
  private final PartitionAdmin partitions;
  private final Tombstones tombstones;
  private final Clock clock;
  private final TableSelection splitting;

  public SplitCoordinator(
      Clock clock, Catalogue catalogue, PartitionAdmin partitions, Tombstones tombstones) {
    this.catalogue = catalogue;
    this.partitions = partitions;
    this.tombstones = tombstones;
    this.clock = clock;
    this.splitting = catalogue.select(SplitCoordinator::isDue);
  }

  public void start(Environment environment, TaskRunner runner) {
    new Reconciler(
            environment, catalogue, "split-coordinator", SplitCoordinator::isDue, this::execute)
        .start(runner);
  }

  @Override
  public List<JobStatus> cachedJobs() {
    List<JobStatus> jobs = new ArrayList<>();
    for (Table table : splitting.tables()) {
      for (Partitioning each : table.partitionings()) {
        each.planned().forEach(split -> jobs.add(status(table, split)));
      }
    }
    return jobs;
  }

  private static JobStatus status(Table table, Split split) {
    Subject subject = new Subject(table.name(), split.parent(), 0, 0);
    return JobStatus.running(
        split.first(), "split", subject, split.millis(), "splitting into two partitions");
  }

  /// Plans a split of the given group's partition. Blocks.
  ///
  /// @param number the ID of the table or index
  /// @return the planned split, or null if the partition does not exist or is already being split
  /// @throws ApiException if the table has reached the split limit or the catalogue cannot be
  ///   updated
  public @Nullable Split plan(Table table, long number, long group, Bytes at) {
    catalogue.checkRoomForSplit(table);
    long first = catalogue.newNumbers(Split.CHILDREN);
    Split split = new Split(group, at, first, clock.wallMillis(), Split.State.PLANNED);
    Table next =
        catalogue.change(
            table.name(),
            now ->
                now.id() == table.id() && now.servesItems()
                    ? now.withPartitioning(number, before -> with(before, split))
                    : now);
    boolean isPlanned =
        next.partitionings().stream().anyMatch(each -> each.splits().contains(split));
    return isPlanned ? split : null;
  }

  private static Partitioning with(Partitioning before, Split split) {
    if (!before.has(split.parent()) || before.end(split.parent()) != null) {
      return before;
    }
    if (before.splits().size() >= Partitioning.SPLITS_MAX) {
      throw ApiException.of(
          ApiException.Kind.LIMIT_EXCEEDED,
          "The partitions of one table or index can be split "
              + Partitioning.SPLITS_MAX
              + " times");
    }
    return before.plus(split);
  }

  private static boolean isDue(Table table) {
    return table.status() != Table.Status.CREATING
        && table.partitionings().stream().anyMatch(each -> !each.planned().isEmpty());
  }

  /// A partition may be unable to split for minutes, while a replica is copied. Its failure is
  /// therefore reported only after the table's other splits have had their turn.
  private void execute(Table table) throws IOException {
    @Nullable IOException failure = null;
    for (Partitioning each : table.partitionings()) {
      for (Split split : each.planned()) {
        boolean isDone;
        try {
          isDone = partitions.split(split);
        } catch (IOException e) {
          failure = e;
          continue;
        }
        change(
            table,
            each,
            split,
            (now, known) ->
                // Another node may already have recorded the result, with its own timestamp.
                !known.equals(split) ? known : isDone ? split.doneAt(doneMillis(now)) : null);
        if (!isDone) {
          tombstones.add(split.children());
        }
      }
    }
    if (failure != null) {
      throw failure;
    }
  }

  /// Updates a split in the catalogue.
  ///
  /// @param change computes the new split from the current table and split; returning null removes
  ///   it
  private void change(
      Table table,
      Partitioning partitioning,
      Split split,
      BiFunction<Table, Split, @Nullable Split> change) {
    catalogue.change(
        table.name(),
        now ->
            now.withPartitioning(
                partitioning.table(),
                before -> before.change(split.first(), known -> change.apply(now, known))));
  }

  /// Returns the split's completion time. It is always later than the start of the current stream,
  /// regardless of the clock, so that the children's shards have parents.
  private long doneMillis(Table table) {
    long streamStart = table.derivedState().streams().latestStartMillis();
    return Math.max(clock.wallMillis(), streamStart + 1);
  }

  /// Drops a split parent whose change records are no longer needed. Blocks. Idempotent.
  void settle(Partition parent) throws IOException {
    @Nullable Table table = catalogue.owner(parent.table());
    @Nullable Partitioning partitioning = catalogue.partitioning(parent.table());
    @Nullable Split split = partitioning == null ? null : partitioning.end(parent.group());
    if (table != null
        && partitioning != null
        && split != null
        && split.state() != Split.State.PLANNED) {
      change(table, partitioning, split, (_, known) -> known.with(Split.State.SETTLED));
      partitions.dropSplitParent(partitioning, parent.group());
    }
  }
}
