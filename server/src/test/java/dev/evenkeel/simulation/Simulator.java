package dev.evenkeel.simulation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A discrete-event simulator with virtual time. All events run in the thread that calls [#step],
/// and the seed determines the whole run.
public final class Simulator {
  private static final int TAIL_EVENTS = 40;

  private final long seed;
  private final PriorityQueue<Event> events =
      new PriorityQueue<>(
          (a, b) -> a.at != b.at ? Long.compare(a.at, b.at) : Long.compare(a.sequence, b.sequence));
  private final List<Runnable> afterEachStep = new ArrayList<>();
  private final Deque<Traced> tail = new ArrayDeque<>(TAIL_EVENTS);
  private final Map<String, Integer> names = new HashMap<>();
  private String actor = "world";
  private long nowNanos;
  private long waitNanos = 60_000_000_000L;
  private long heapBytes = 1L << 30;
  private long sequence;
  private long steps;
  private long hash = 0xcbf29ce484222325L;
  private @Nullable Throwable failure;

  /// A scheduled event.
  public static final class Event {
    private long at;
    private long sequence;
    private final @Nullable Incarnation incarnation;
    private final String kind;
    private @Nullable Runnable task;

    private Event(
        long at, long sequence, @Nullable Incarnation incarnation, String kind, Runnable task) {
      this.at = at;
      this.sequence = sequence;
      this.incarnation = incarnation;
      this.kind = kind;
      this.task = task;
    }

    void cancel() {
      task = null;
    }
  }

  /// A trace entry, printed if the run fails.
  private record Traced(long nanos, String actor, String what, long detail) {
    @Override
    public String toString() {
      return nanos / 1_000 + " µs " + actor + " " + what + " " + detail;
    }
  }

  /// @param seed added to [TestSeed], so that `make test-reseeded` varies every scenario
  public Simulator(long seed) {
    this.seed = TestSeed.VALUE + seed;
  }

  public long seed() {
    return seed;
  }

  /// Returns the virtual nanoseconds since the simulation began.
  public long nowNanos() {
    return nowNanos;
  }

  public long steps() {
    return steps;
  }

  /// Returns an order-sensitive hash of the whole trace.
  public long traceHash() {
    return hash;
  }

  /// Returns a random stream that depends only on the seed and the name.
  public RandomGenerator stream(String name) {
    return new SplittableRandom(mix(mix(0x9e3779b97f4a7c15L, seed), text(name)));
  }

  /// Returns the name at its first use, and a variant of it afterwards. Machines need distinct
  /// names, or they would draw the same random numbers.
  String distinct(String name) {
    int uses = names.merge(name, 1, Integer::sum);
    return uses == 1 ? name : name + "#" + uses;
  }

  /// Schedules a task after a delay. It is dropped if its incarnation ends first.
  ///
  /// @param incarnation the incarnation that owns the task, or null for a task outside any node
  Event after(long delayNanos, @Nullable Incarnation incarnation, String kind, Runnable task) {
    Event event = new Event(nowNanos + delayNanos, sequence++, incarnation, kind, task);
    events.add(event);
    return event;
  }

  /// Schedules a task that belongs to no node.
  public void after(long delayNanos, String kind, Runnable task) {
    after(delayNanos, null, kind, task);
  }

  /// Cancels the events of an incarnation, so that its distant timers do not keep it in memory.
  void cancelAll(Incarnation incarnation) {
    events.stream().filter(event -> event.incarnation == incarnation).forEach(Event::cancel);
  }

  /// Adds a check that runs after each event.
  public void afterEachStep(Runnable check) {
    afterEachStep.add(check);
  }

  /// Returns the incarnation that the current event belongs to, such as `node-1/7`, or `world`.
  public String actor() {
    return actor;
  }

  /// Adds an entry to the trace.
  public void trace(String actor, String what, long detail) {
    hash = mix(mix(mix(mix(hash, nowNanos), actor.hashCode()), what.hashCode()), detail);
    if (tail.size() == TAIL_EVENTS) {
      tail.removeFirst();
    }
    tail.add(new Traced(nowNanos, actor, what, detail));
  }

  /// Returns the most recent trace entries.
  public String tail() {
    return tail.stream().map(Traced::toString).collect(Collectors.joining("\n"));
  }

  /// Fails the run with the given cause.
  public void fail(Throwable cause) {
    if (failure == null) {
      failure = cause;
    }
  }

  /// Sets how long [#await] waits, in virtual time.
  public Simulator limitWaits(long nanos) {
    waitNanos = nanos;
    return this;
  }

  /// Runs events until the condition holds.
  ///
  /// @throws AssertionError if an event fails or the condition does not hold within the time limit
  public void await(String what, BooleanSupplier condition, long limitNanos) {
    long deadline = nowNanos + limitNanos;
    while (!condition.getAsBoolean()) {
      if (nowNanos > deadline || !step()) {
        throw new AssertionError(
            "timed out waiting until "
                + what
                + ": condition not met within "
                + limitNanos / 1_000_000
                + " ms");
      }
    }
  }

  public void await(String what, BooleanSupplier condition) {
    await(what, condition, waitNanos);
  }

  public void await(BooleanSupplier condition, long limitNanos) {
    await("the test can continue", condition, limitNanos);
  }

  public void await(BooleanSupplier condition) {
    await(condition, waitNanos);
  }

  /// Runs the events of a period.
  public void sleep(long nanos) {
    boolean[] isOver = new boolean[1];
    after(nanos, "sleep", () -> isOver[0] = true);
    await(() -> isOver[0], nanos);
  }

  /// Runs the next event. Returns false if there is none.
  public boolean step() {
    Event event = events.poll();
    if (event == null) {
      return false;
    }
    nowNanos = event.at;
    Runnable task = event.task;
    if (task == null || (event.incarnation != null && event.incarnation.isOver())) {
      return true;
    }
    if (event.incarnation != null && event.incarnation.pausedUntilNanos() > nowNanos) {
      // Defer the event until the pause ends, after the incarnation's earlier events.
      event.at = event.incarnation.pausedUntilNanos();
      event.sequence = sequence++;
      events.add(event);
      return true;
    }
    steps++;
    actor = event.incarnation == null ? "world" : event.incarnation.name();
    trace(actor, event.kind, event.sequence);
    run(task);
    if (event.incarnation != null) {
      event.incarnation.afterEvent();
    }
    afterEachStep.forEach(this::run);
    if (failure != null) {
      throw new AssertionError(failure.getMessage(), failure);
    }
    return true;
  }

  private void run(Runnable task) {
    try {
      task.run();
    } catch (PowerLoss _) {
      // The machine lost power, so its incarnation ends with this event.
    } catch (Throwable bug) {
      fail(bug);
    }
  }

  private static long text(String name) {
    long value = 0xcbf29ce484222325L;
    for (int i = 0; i < name.length(); i++) {
      value = (value ^ name.charAt(i)) * 0x100000001b3L;
    }
    return value;
  }

  private static long mix(long hash, long value) {
    long mixed = (hash ^ value) * 0xff51afd7ed558ccdL;
    return mixed ^ (mixed >>> 32);
  }

  /// Sets the heap size of the processes that start from now on.
  public void heapBytes(long bytes) {
    heapBytes = bytes;
  }

  public long heapBytes() {
    return heapBytes;
  }
}
