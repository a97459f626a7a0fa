package dev.evenkeel.frontend.http;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Shares an event loop, and the cluster behind it, between tables. Confined to that loop.
///
/// Each operation on each table has a queue, in which its excess requests wait unparsed. The queues
/// take turns on the loop by measured time, and each has an [InFlightWindow]. The first-in,
/// first-out queues further on, such as the log and the connections between nodes, therefore stay
/// short for other tables, heartbeats and the catalogue.
///
/// Source: the hashed queues and deficit round robin of [RFC
/// 8290](https://www.rfc-editor.org/rfc/rfc8290).
final class FairQueues {
  /// The loop's time that one queue may use before the loop reads its sockets again.
  static final Duration SLICE = Duration.ofMillis(1);

  /// The queueing delay that one table may cause behind the endpoint.
  static final Duration DELAY_TARGET = Duration.ofMillis(20);

  /// The same for a table that is alone. More requests in flight share more syncs and messages.
  static final Duration SOLE_DELAY_TARGET = Duration.ofMillis(200);

  static final Duration WAIT_MAX = Duration.ofSeconds(5);
  static final long WAITING_COST_MAX = 32L << 20;
  private static final int QUEUES = 4_096;

  private final LongSupplier clock;
  private final Executor nextIteration;
  private final @Nullable Queue[] queues = new @Nullable Queue[QUEUES];

  /// The queues that wait for a turn, in order.
  private final ArrayDeque<Queue> ready = new ArrayDeque<>();

  /// Contains every queue that has waiting requests.
  private final Set<Queue> backlogged = new LinkedHashSet<>();

  private boolean isTurnScheduled;
  private long commitNanos;
  private long delayNanos;

  /// A request, on which exactly one of [#start] and [#reject] is called.
  abstract static class Request {
    /// Set while the request counts in this queue's window.
    private @Nullable Queue queue;

    private int cost;
    private long period;

    /// When the request began to wait, and later when it started.
    private long sinceNanos;

    private boolean isStarting;

    abstract void start(long waitedNanos);

    abstract void reject(long waitedNanos);

    /// Returns the number of consecutive commits that the request may need.
    abstract int commits();

    /// Larger bodies have their own memory budget.
    private int waitingCost() {
      return Math.min(cost, BodyBuffer.SMALL_BYTES);
    }
  }

  private static final class Queue {
    private final ArrayDeque<Request> waiting = new ArrayDeque<>(0);
    private final InFlightWindow window;
    private long waitingCost;

    /// The loop's time that is left of this queue's slice. A debt carries over.
    private long creditNanos = SLICE.toNanos();

    private boolean isReady;

    Queue(long now) {
      window = new InFlightWindow(now);
    }

    Request take() {
      Request first = waiting.remove();
      waitingCost -= first.waitingCost();
      return first;
    }
  }

  /// @param clock the monotonic clock, in nanoseconds
  /// @param nextIteration runs a task after the loop has polled its sockets
  FairQueues(LongSupplier clock, Executor nextIteration) {
    this.clock = clock;
    this.nextIteration = nextIteration;
  }

  /// Starts a request now or later, or rejects it.
  ///
  /// @param hash selects the queue
  void submit(int hash, int bodyBytes, Request request) {
    long now = clock.getAsLong();
    Queue queue = queue(hash, now);
    request.cost = InFlightWindow.REQUEST_COST + bodyBytes;
    request.sinceNanos = now;
    if (queue.waiting.isEmpty() && mayStart(queue, request, now)) {
      start(queue, request, now);
    } else if (queue.waitingCost >= WAITING_COST_MAX) {
      request.reject(0);
    } else {
      queue.waiting.add(request);
      queue.waitingCost += request.waitingCost();
      backlogged.add(queue);
      requestTurn(queue);
    }
  }

  private Queue queue(int hash, long now) {
    int index = Math.floorMod(hash ^ (hash >>> 16), QUEUES);
    @Nullable Queue queue = queues[index];
    if (queue == null) {
      queue = new Queue(now);
      queues[index] = queue;
    }
    return queue;
  }

  private boolean mayStart(Queue queue, Request request, long now) {
    return queue.creditNanos > 0 && queue.window.isOpen(now, targetNanos(request));
  }

  /// The commit time counts twice, so that a window can still grow quickly on slow hardware.
  private long targetNanos(Request request) {
    return delayNanos + 2L * request.commits() * commitNanos;
  }

  /// Returns the time afterwards.
  private long start(Queue queue, Request request, long now) {
    long waitedNanos = now - request.sinceNanos;
    request.queue = queue;
    request.sinceNanos = now;
    request.period = queue.window.add(request.cost);
    request.isStarting = true;
    request.start(waitedNanos);
    request.isStarting = false;
    long end = clock.getAsLong();
    // A longer time is a pause of the thread, for which the table should not pay.
    queue.creditNanos -= Math.min(end - now, 2 * SLICE.toNanos());
    // Renewing the credit early lets a queue whose iterations are short continue without waiting.
    if (queue.creditNanos <= SLICE.toNanos() / 2) {
      requestTurn(queue);
    }
    return end;
  }

  /// Notes that a request has its response.
  ///
  /// @param isFailure whether it is a server error, whose duration says nothing about queues
  void finish(Request request, boolean isFailure) {
    @Nullable Queue queue = request.queue;
    if (queue == null) {
      return;
    }
    request.queue = null;
    queue.window.remove(request.cost, request.period);
    if (!request.isStarting && !isFailure) {
      queue.window.adapt(
          request.cost, clock.getAsLong() - request.sinceNanos, targetNanos(request));
    }
    if (!queue.waiting.isEmpty()) {
      requestTurn(queue);
    }
  }

  /// Rejects the requests that have waited too long, and wakes the queues whose requests are stuck.
  /// Call this regularly.
  ///
  /// @param currentCommitNanos see [NodeState#commitNanos]
  /// @param isShared see [NodeState#isShared]
  void tick(long now, long currentCommitNanos, boolean isShared) {
    delayNanos = (isShared ? DELAY_TARGET : SOLE_DELAY_TARGET).toNanos();
    commitNanos = currentCommitNanos;
    backlogged.removeIf(queue -> queue.waiting.isEmpty());
    for (Queue queue : List.copyOf(backlogged)) {
      while (!queue.waiting.isEmpty()
          && now - queue.waiting.getFirst().sinceNanos >= WAIT_MAX.toNanos()) {
        Request late = queue.take();
        late.reject(now - late.sinceNanos);
      }
      requestTurn(queue);
    }
  }

  private void requestTurn(Queue queue) {
    if (!queue.isReady) {
      queue.isReady = true;
      ready.add(queue);
    }
    scheduleTurns();
  }

  private void scheduleTurns() {
    if (!isTurnScheduled && !ready.isEmpty()) {
      isTurnScheduled = true;
      nextIteration.execute(this::giveTurns);
    }
  }

  private void giveTurns() {
    long now = clock.getAsLong();
    long end = now + SLICE.toNanos();
    try {
      while (!ready.isEmpty() && now - end < 0) {
        Queue queue = ready.remove();
        queue.isReady = false;
        queue.creditNanos = Math.min(0, queue.creditNanos) + SLICE.toNanos();
        while (!queue.waiting.isEmpty() && mayStart(queue, queue.waiting.getFirst(), now)) {
          now = start(queue, queue.take(), now);
        }
        if (queue.creditNanos <= 0) {
          requestTurn(queue);
        }
      }
    } finally {
      isTurnScheduled = false;
      scheduleTurns();
    }
  }
}
