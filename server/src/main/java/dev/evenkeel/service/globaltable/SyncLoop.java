package dev.evenkeel.service.globaltable;

import dev.evenkeel.cluster.catalogue.TableSelection;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.GlobalTable;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.task.TaskRunner;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Runs a [SyncRound] for each global table on the system leader. Each round has its own thread, so
/// a table that waits for an unreachable region delays no other.
final class SyncLoop {
  /// The delay after a round in which the table has changed. It grows with the time since that
  /// change.
  private static final Duration DELAY_MIN = Duration.ofMillis(20);

  private static final int DELAY_DIVISOR = 32;

  private final RegionContext region;
  private final Duration interval;
  private final Function<Table, SyncRound> rounds;
  private final TableSelection tables;
  private final BackgroundTask task;

  /// The schedule of each table, by ID.
  private final Map<Long, Schedule> schedules = new ConcurrentHashMap<>();

  /// The timing of one table's rounds.
  private static final class Schedule {
    private volatile boolean isRunning;
    private volatile boolean isDue = true;
    private volatile @Nullable Exception failure;
    private volatile Tasks.@Nullable Timer timer;

    /// The state that the latest round started from. Accessed only by the task.
    private @Nullable GlobalTable seen;

    /// When the table last had no change in progress, or that state changed, on the monotonic
    /// clock.
    private volatile long busySince;
  }

  /// @param interval the delay between the rounds of a table that is not being changed
  SyncLoop(RegionContext region, Duration interval, Function<Table, SyncRound> rounds) {
    this.region = region;
    this.interval = interval;
    this.rounds = rounds;
    this.tables = region.catalogue().select(SyncLoop::needsRounds);
    this.task = BackgroundTask.onDemand("global-sync", this::runOnce).onSystemLeader(this::standBy);
  }

  private static boolean needsRounds(Table table) {
    @Nullable GlobalTable global = table.derivedState().global();
    return global != null
        && table.status() != Table.Status.DELETING
        && !global.isOutdated()
        && !(global.isRegional() && global.isSettled());
  }

  void start(TaskRunner runner) {
    tables.onChange(task::wake);
    runner.start(task);
  }

  private void standBy() {
    if (!tables.isEmpty()) {
      task.wakeAfter(Duration.ofSeconds(1));
    }
  }

  private void runOnce() {
    List<Table> all = tables.tables();
    schedules.keySet().retainAll(all.stream().map(Table::id).collect(Collectors.toSet()));
    for (Table table : all) {
      Schedule schedule = schedules.computeIfAbsent(table.id(), _ -> new Schedule());
      @Nullable Exception failure = schedule.failure;
      if (failure != null) {
        task.deferred("cannot manage the replicas of table " + table.name(), failure);
      }
      boolean hasChanged = !Objects.equals(schedule.seen, table.derivedState().global());
      if (!schedule.isRunning && (schedule.isDue || hasChanged)) {
        schedule.isRunning = true;
        schedule.isDue = false;
        schedule.seen = table.derivedState().global();
        schedule.busySince = hasChanged ? now() : schedule.busySince;
        region.environment().tasks().fork("global-round", () -> run(table, schedule));
      }
    }
  }

  private void run(Table table, Schedule schedule) {
    boolean isBusy = true;
    try {
      isBusy = rounds.apply(table).run();
      schedule.failure = null;
    } catch (IOException | ApiException e) {
      schedule.failure = e;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return;
    }
    long delay =
        isBusy
            ? Math.clamp(
                (now() - schedule.busySince) / DELAY_DIVISOR,
                DELAY_MIN.toNanos(),
                interval.toNanos())
            : interval.toNanos();
    schedule.busySince = isBusy ? schedule.busySince : now();
    Optional.ofNullable(schedule.timer).ifPresent(Tasks.Timer::cancel);
    schedule.timer =
        region
            .environment()
            .tasks()
            .after(
                Duration.ofNanos(delay),
                () -> {
                  schedule.isDue = true;
                  task.wake();
                });
    schedule.isRunning = false;
    if (schedule.isDue || !table.equals(region.catalogue().find(table.name()))) {
      task.wake();
    }
  }

  private long now() {
    return region.environment().clock().monotonicNanos();
  }
}
