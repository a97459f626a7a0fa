package dev.evenkeel.control.testing;

import dev.evenkeel.data.model.ApiException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Executes the requests of a race's actions one at a time: first in the order of a plan, and then
/// each action as far as it can go.
///
/// After each response, the run waits for that action's next request or its end, so the order does
/// not depend on how fast an action is. Only two things cannot be seen from a server:
///
/// - Whether more parallel requests will follow. A new wave stays open until it has been quiet for
///   a moment. Later runs wait for exactly that number of requests; see [ActionProfile].
/// - Whether a silent action is slow, or waits for a lock that a held action has. After much longer
///   than its longest pause, the run continues with another action.
///
/// One virtual thread schedules the requests. It holds `lock`, except while it waits.
final class RaceRun implements Run {
  private static final Duration QUIET = Duration.ofMillis(30);
  private static final Duration LONG_QUIET = Duration.ofMillis(300);
  private static final Duration LONG_PATIENCE = Duration.ofSeconds(10);
  private static final Duration STUCK = Duration.ofSeconds(30);
  private static final int REQUESTS_MAX = 2_000;

  /// How a run chooses its order.
  enum Mode {
    /// One action after another, to learn how each behaves alone.
    FORWARD,
    BACKWARD,
    PLANNED,

    /// Repeats a plan that the actions did not follow, and waits longer for parallel requests.
    RETRIED
  }

  /// How far the actions have followed the plan.
  enum Course {
    FOLLOWED,

    /// An action waited for another one.
    BLOCKED,

    /// An action sent another request than in the run from which the plan comes.
    DIVERGED
  }

  /// @param calls the requests of the order
  /// @param isRevised whether the run has found parallel requests that earlier runs have missed
  /// @param problem why the race cannot continue, or null
  record Trace(
      List<RaceEvent> order,
      List<RecordedCall> calls,
      Course course,
      boolean isRevised,
      @Nullable String problem) {}

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final String tagPrefix;
  private final Mode mode;
  private final Deque<Turn> plan;
  private final List<RaceLane> lanes = new ArrayList<>();
  private final List<RaceEvent> order = new ArrayList<>();
  private final List<RecordedCall> calls = new ArrayList<>();
  private @Nullable Start start;
  private Course course = Course.FOLLOWED;
  private boolean isRevised;
  private @Nullable String problem;
  private boolean isOver;

  /// The faults of all requests once the run is over. They end actions that would wait forever.
  private List<Fault> finalFaults = List.of();

  /// @param tagPrefix differs from that of every other run, so that late requests are recognized
  RaceRun(String tagPrefix, List<ActionProfile> actions, Mode mode, List<Turn> plan) {
    this.tagPrefix = tagPrefix;
    this.mode = mode;
    this.plan = new ArrayDeque<>(plan);
    actions.forEach(action -> lanes.add(new RaceLane(lanes.size() + 1, action)));
  }

  @Override
  public Step actionStep() {
    return Step.ACTIONS;
  }

  @Override
  public void begin(Start begun) {
    update(() -> start = begun);
    begun.database().environment().tasks().fork("race", this::schedule);
  }

  private void update(Runnable change) {
    lock.lock();
    try {
      change.run();
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  private RaceLane lane(int action) {
    if (action > lanes.size()) {
      throw ApiException.validation("The race has only " + lanes.size() + " actions");
    }
    return lanes.get(action - 1);
  }

  /// Waits until an action may start. Which action starts first decides who gets a lock.
  ///
  /// @return the tag that the action's requests must have
  String beginAction(int action) throws InterruptedException {
    RaceLane lane = lane(action);
    update(() -> lane.isReady = true);
    awaitOrEnd(() -> lane.isStarted);
    return tagPrefix + action;
  }

  /// @param error why the action has failed, or null
  void endAction(int action, @Nullable String error) {
    RaceLane lane = lane(action);
    update(() -> {
      lane.hasEnded = true;
      lane.error = error == null ? null : lane.profile.name() + " failed: " + error;
    });
  }

  @Override
  public @Nullable String endAction() throws InterruptedException {
    awaitOrEnd(() -> lanes.stream().anyMatch(lane -> !lane.hasEnded));
    lock.lock();
    try {
      if (lanes.stream().anyMatch(lane -> !lane.hasEnded)) {
        throw ApiException.validation("Call EndAction for each action of the race first");
      }
      return Stream.concat(
              Stream.ofNullable(problem),
              lanes.stream().flatMap(lane -> Stream.ofNullable(lane.error)))
          .findFirst()
          .orElse(null);
    } finally {
      lock.unlock();
    }
  }

  private void awaitOrEnd(BooleanSupplier condition) throws InterruptedException {
    lock.lock();
    try {
      while (!isOver && !condition.getAsBoolean()) {
        changed.await();
      }
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void admit(RecordedCall call, Consumer<List<Fault>> proceed) {
    update(() -> {
      Optional<RaceLane> sender =
          lanes.stream().filter(lane -> (tagPrefix + lane.number).equals(call.raceTag())).findAny();
      if (sender.isPresent() && !isOver) {
        hold(sender.get(), new RaceLane.Held(call, proceed, started().database().catalogue()));
        return;
      }
      if (!isOver && problem == null && !started().isInTrigger().getAsBoolean()) {
        problem =
            "A "
                + call.operation()
                + " request belongs to no action, so its order cannot be controlled. It has no current X-Evenkeel-Action header. Send it from the action, or from a thread that the action starts.";
      }
      proceed.accept(sender.isPresent() ? finalFaults : List.of());
    });
  }

  private void hold(RaceLane lane, RaceLane.Held held) {
    lane.arrived.add(held);
    if (!lane.wave.isEmpty()) {
      // The action has not received the wave's responses, so this request is parallel to it.
      isRevised |= lane.profile.onWave(lane.responses, lane.wave.size() + lane.arrived.size());
    }
  }

  @Override
  public void cancel() {
    update(() -> {
      if (!isOver) {
        finalFaults = List.of(Fault.crash(Integer.MAX_VALUE));
        end();
      }
    });
  }

  private void end() {
    isOver = true;
    lanes.forEach(lane -> lane.release(finalFaults));
  }

  /// Call once the run is over.
  Trace trace() {
    lock.lock();
    try {
      return new Trace(List.copyOf(order), List.copyOf(calls), course, isRevised, problem);
    } finally {
      lock.unlock();
    }
  }

  private Start started() {
    return Objects.requireNonNull(start);
  }

  private long now() {
    return started().database().environment().clock().monotonicNanos();
  }

  private boolean isSerial() {
    return mode == Mode.FORWARD || mode == Mode.BACKWARD;
  }

  private void schedule() {
    update(() -> {
      try {
        while (!plan.isEmpty() && course == Course.FOLLOWED) {
          course = follow(plan.getFirst());
        }
        plan.clear();
        finish();
      } catch (InterruptedException | CancellationException _) {
        // The run was cancelled, or the database is closing.
      } finally {
        end();
      }
    });
  }

  private Course follow(Turn turn) throws InterruptedException {
    RaceLane lane = lane(turn.action());
    if (!collect(lane)) {
      return lane.hasEnded ? Course.DIVERGED : Course.BLOCKED;
    }
    if (lane.wave.size() != turn.size()) {
      return Course.DIVERGED;
    }
    RaceLane.Held held = lane.wave.get(turn.slot() - 1);
    if (held.isStarted
        || (turn.target() != null && !turn.target().equals(Trial.Target.of(held.call)))) {
      return Course.DIVERGED;
    }
    plan.removeFirst();
    execute(lane, turn.slot());
    return Course.FOLLOWED;
  }

  /// Runs the actions to their ends. An action that polls lets the others go first.
  private void finish() throws InterruptedException {
    List<RaceLane> turns = new ArrayList<>(mode == Mode.BACKWARD ? lanes.reversed() : lanes);
    long progressNanos = now();
    while (!lanes.stream().allMatch(RaceLane::isDone)) {
      if (order.size() >= REQUESTS_MAX || now() - progressNanos > STUCK.toNanos()) {
        problem =
            "The actions do not end. They may wait for each other, or for a lock that is never released.";
        finalFaults = List.of(Fault.crash(Integer.MAX_VALUE));
        return;
      }
      List<RaceLane> able = turns.stream().filter(it -> !it.isStarted || it.hasRequests()).toList();
      if (able.isEmpty()) {
        await(
            () ->
                lanes.stream().anyMatch(RaceLane::hasRequests)
                    || lanes.stream().allMatch(RaceLane::isDone),
            STUCK);
        continue;
      }
      RaceLane lane =
          able.stream().filter(it -> !isPolling(it)).findFirst().orElse(able.getFirst());
      turns.remove(lane);
      if (isPolling(lane)) {
        turns.addLast(lane);
      } else {
        turns.addFirst(lane);
        progressNanos = now();
      }
      if (collect(lane)) {
        execute(lane, lane.nextSlot());
      }
    }
  }

  private boolean isPolling(RaceLane lane) {
    return lane.last != null
        && lane.last.repeatsIn(order)
            >= (isSerial() ? ActionProfile.POLLING_REPEATS : lane.profile.repeatsMax());
  }

  /// Waits for an action's next wave, and returns false if the action has ended or stays silent.
  private boolean collect(RaceLane lane) throws InterruptedException {
    if (!lane.wave.isEmpty()) {
      return true;
    }
    if (!lane.isStarted) {
      while (!lane.isReady) {
        await(() -> lane.isReady, STUCK);
      }
      lane.isStarted = true;
      changed.signalAll();
    }
    Duration patience = isSerial() || lane.hadError ? LONG_PATIENCE : lane.profile.patience();
    long began = now();
    boolean wasSilent = lane.silentAt == order.size();
    if (!await(() -> lane.hasRequests() || lane.hasEnded, wasSilent ? Duration.ZERO : patience)) {
      lane.silentAt = order.size();
    } else if (isSerial() && !lane.hadError) {
      lane.profile.onPause(Duration.ofNanos(now() - began));
    }
    if (lane.arrived.isEmpty()) {
      return false;
    }
    awaitParallel(lane);
    isRevised |= lane.profile.onWave(lane.responses, lane.arrived.size());
    lane.openWave();
    return true;
  }

  private void awaitParallel(RaceLane lane) throws InterruptedException {
    int expected =
        plan.stream()
            .filter(turn -> turn.action() == lane.number)
            .findFirst()
            .map(Turn::size)
            .orElse(lane.profile.waveSize(lane.responses));
    await(() -> lane.arrived.size() >= expected || lane.hasEnded, lane.profile.patience());
    if (expected == 0 || mode != Mode.PLANNED) {
      for (boolean hasGrown = true; hasGrown && lane.arrived.size() < REQUESTS_MAX; ) {
        int size = lane.arrived.size();
        hasGrown =
            await(() -> lane.arrived.size() > size, mode == Mode.RETRIED ? LONG_QUIET : QUIET);
      }
    }
  }

  private void execute(RaceLane lane, int slot) throws InterruptedException {
    RaceLane.Held held = lane.wave.get(slot - 1);
    held.isStarted = true;
    held.call.holdResponse(respond ->
        update(() -> {
          if (isOver) {
            respond.run();
          } else {
            held.respond = respond;
          }
        }));
    held.proceed.accept(List.of());
    while (held.respond == null) {
      await(() -> held.respond != null, STUCK);
    }
    Turn turn = new Turn(lane.number, slot, lane.wave.size(), Trial.Target.of(held.call));
    RaceEvent event =
        new RaceEvent(turn, lane.wavesDone, held.call.footprint(), held.call.hasWritten());
    order.add(event);
    calls.add(held.call);
    lane.last = event;
    if (lane.nextSlot() == 0) {
      lane.closeWave();
      var _ = collect(lane);
    }
  }

  /// Returns whether the condition holds within the time.
  ///
  /// @throws CancellationException if the run is over
  private boolean await(BooleanSupplier condition, Duration time) throws InterruptedException {
    long left = time.toNanos();
    while (!isOver && left > 0 && !condition.getAsBoolean()) {
      left = changed.awaitNanos(left);
    }
    if (isOver) {
      throw new CancellationException();
    }
    return condition.getAsBoolean();
  }
}
