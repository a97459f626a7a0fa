package dev.evenkeel.control.testing;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Leads a client through the runs that a [Search] chooses. Every run starts from the state in
/// which the sweep began, and has these steps:
///
/// ```
/// BEFORE ─▶ ACTION or ACTIONS ─┬─▶ CHECK
///                              ├─▶ REPEAT ─▶ CHECK     after a crash
///                              └─▶ AFTER_FAILURE       after a crash
/// ```
///
/// An error ends the run, unless a crash has caused it. Thread-safe.
final class Sweep {
  private static final int CALLS_MAX = 5_000;

  private final ReentrantLock lock = new ReentrantLock();
  private final long id;
  private final SavedState start;
  private final Search search;
  private final boolean hasBefore;
  private final TestSession session;
  private final Queue<RecordedCall> calls = new ConcurrentLinkedQueue<>();
  private final AtomicInteger callCount = new AtomicInteger();

  /// Null once the search has ended.
  private volatile @Nullable Run run;

  /// Null between runs.
  private volatile @Nullable Step step;

  /// Whether the current run's action has begun.
  private volatile boolean hasBegun;

  private final AtomicInteger runs = new AtomicInteger();

  /// Guarded by `lock`.
  private @Nullable String error;

  Sweep(long id, SavedState start, Search search, boolean hasBefore, TestSession session) {
    this.id = id;
    this.start = start;
    this.search = search;
    this.hasBefore = hasBefore;
    this.session = session;
    this.run = search.next();
  }

  long id() {
    return id;
  }

  SavedState start() {
    return start;
  }

  boolean isDone() {
    return run == null;
  }

  /// Call once the sweep is done.
  Search.Result result() {
    return search.result();
  }

  @Nullable Step step() {
    return step;
  }

  /// Call unless the sweep is done.
  Step firstStep() {
    return hasBefore ? Step.BEFORE : run().actionStep();
  }

  /// Only the first run has no interference, and shows what the test costs.
  boolean isFirstRun() {
    return runs.get() == 1;
  }

  Run run() {
    return Objects.requireNonNull(run);
  }

  /// Call when the database has the sweep's starting state. Blocks.
  void beginRun() {
    runs.incrementAndGet();
    calls.clear();
    callCount.set(0);
    if (hasBefore) {
      step = Step.BEFORE;
    } else {
      beginAction();
    }
  }

  private void beginAction() {
    Run current = run();
    ControlledDatabase database = session.database();
    List<WriteHistory.Entry> earlier = session.history().entries();
    ExpiredItems expired = new ExpiredItems(database, earlier);
    List<String> expiredTables = new ArrayList<>();
    for (Table table : database.tables()) {
      if (current.keepsExpired(table.name())) {
        expired.restore(table);
      } else if (session.expiresAtOnce(table) && expired.delete(table)) {
        expiredTables.add(table.name());
      }
    }
    current.begin(new Run.Start(database, earlier, expiredTables, session.functions()::isCalling));
    hasBegun = true;
    step = current.actionStep();
  }

  /// Whether the next run needs expired items that earlier runs have deleted.
  boolean needsExpired(Table table) {
    @Nullable Run upcoming = run;
    return upcoming != null && upcoming.keepsExpired(table.name());
  }

  boolean holdsExpiry(Table table) {
    @Nullable Run current = acting();
    return !hasBegun || (current != null && current.keepsExpired(table.name()));
  }

  /// Returns the run while it may interfere, and otherwise null.
  @Nullable Run acting() {
    @Nullable Step current = step;
    return current == Step.ACTION || current == Step.ACTIONS ? run : null;
  }

  void onArrival(RecordedCall call) {
    if (call.step() != null && callCount.incrementAndGet() <= CALLS_MAX) {
      calls.add(call);
    }
  }

  /// See [Run#admit].
  void admit(RecordedCall call, Consumer<List<Fault>> proceed) {
    @Nullable Run current = acting();
    if (current == null) {
      proceed.accept(List.of());
    } else {
      current.admit(call, proceed);
    }
  }

  /// Returns the next step, or null if the run has none. Blocks.
  ///
  /// @param failure why the current step has failed, or null
  @Nullable Step endStep(@Nullable String failure) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      @Nullable Step ended = step;
      if (ended == null) {
        throw ApiException.validation("The run has no step left; call ContinueSweep");
      }
      error = failure;
      switch (ended) {
        case BEFORE -> {
          step = null;
          if (failure == null) {
            beginAction();
          }
        }
        case ACTION, ACTIONS -> step = endAction();
        case REPEAT -> {
          session.functions().awaitDelivery(session.database());
          step = failure == null ? Step.CHECK : null;
        }
        case CHECK, AFTER_FAILURE -> step = null;
      }
      return step;
    } finally {
      lock.unlock();
    }
  }

  private @Nullable Step endAction() throws InterruptedException {
    Run current = run();
    ControlledDatabase database = session.database();
    @Nullable String problem = current.endAction();
    session.functions().awaitDelivery(database);
    for (Table table : database.tables()) {
      // The check must find the same items as in the other runs.
      if (current.keepsExpired(table.name())) {
        var _ = new ExpiredItems(database, List.of()).delete(table);
      }
    }
    @Nullable Step afterCrash = current.afterCrash();
    if (afterCrash != null) {
      error = null;
      return afterCrash;
    }
    error = error == null ? problem : error;
    return error == null ? Step.CHECK : null;
  }

  /// @param failure why the current step has failed, or null
  /// @param isVisible selects the requests that the report may show
  void endRun(@Nullable String failure, Predicate<RecordedCall> isVisible) {
    lock.lock();
    try {
      step = null;
      hasBegun = false;
      run().cancel();
      search.onEnd(
          new RunOutcome(
              failure == null ? error : failure,
              calls.stream().filter(call -> !call.isInternal()).toList(),
              callCount.get() <= CALLS_MAX,
              isVisible));
      error = null;
      run = search.next();
    } finally {
      lock.unlock();
    }
  }

  /// Does not wait for a step in progress.
  void cancel() {
    Stream.ofNullable(run).forEach(Run::cancel);
  }
}
