package dev.evenkeel.engine.rpc;

import dev.evenkeel.engine.rpc.CallOutcome.Failed;
import dev.evenkeel.engine.rpc.CallOutcome.Reason;
import dev.evenkeel.engine.rpc.CallOutcome.Responded;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.environment.Tasks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The calls on one connection that are waiting for a response. The thread that removes a call
/// delivers its outcome, so each call has exactly one.
///
/// All deadlines share one timer, set for the earliest of them. When it fires, it fails the expired
/// calls and is rescheduled for the next deadline.
///
/// @param <M> the message type
final class PendingCalls<M> {
  /// Error values that [#add] returns instead of an ID.
  static final long OVERLOADED = -1;

  static final long CLOSED = -2;

  /// Minimum interval between sweeps for expired calls.
  private static final long SWEEP_NANOS_MIN = 2_000_000;

  private final Environment environment;
  private final CallBudget budget;
  private final RpcMetrics metrics;
  private final ReentrantLock lock = new ReentrantLock();

  /// Keyed by call ID. This and all following fields are guarded by `lock`.
  private final Map<Long, Pending<M>> calls = new LinkedHashMap<>();

  private long lastId;
  private boolean closed;
  private Tasks.@Nullable Timer sweep;
  private long sweepAtNanos;

  private record Pending<M>(
      Consumer<CallOutcome<M>> done, int bytes, long sinceNanos, long deadlineNanos) {}

  PendingCalls(Environment environment, CallBudget budget, RpcMetrics metrics) {
    this.environment = environment;
    this.budget = budget;
    this.metrics = metrics;
  }

  /// Registers a call.
  ///
  /// @param size the request's size in bytes, or 0 if unknown
  /// @return a positive call ID, or [#OVERLOADED] or [#CLOSED], in which case `done` is never
  ///   called
  long add(Duration deadline, int size, Consumer<CallOutcome<M>> done) {
    long now = environment.clock().monotonicNanos();
    lock.lock();
    try {
      if (closed) {
        return CLOSED;
      }
      if (!budget.tryAcquire(size)) {
        return OVERLOADED;
      }
      Pending<M> call = new Pending<>(done, size, now, now + Math.max(0, deadline.toNanos()));
      calls.put(++lastId, call);
      metrics.called();
      sweepAt(call.deadlineNanos, now);
      return lastId;
    } finally {
      lock.unlock();
    }
  }

  /// Completes a call with its response.
  void complete(long id, M response) {
    @Nullable Pending<M> call = take(id);
    if (call == null) {
      metrics.hit(RpcMetrics.LATE_RESPONSE);
      return;
    }
    metrics.responded(environment.clock().monotonicNanos() - call.sinceNanos);
    call.done.accept(new Responded<>(response));
  }

  /// Fails a call if it is still pending.
  void fail(long id, Reason reason) {
    @Nullable Pending<M> call = take(id);
    if (call != null) {
      fail(call, reason);
    }
  }

  /// Fails all pending calls as lost.
  void abandonAll() {
    takeAll(false).forEach(call -> fail(call, Reason.LOST));
  }

  /// Fails all pending calls and rejects new ones.
  void close(Reason reason) {
    takeAll(true).forEach(call -> fail(call, reason));
  }

  private List<Pending<M>> takeAll(boolean permanently) {
    lock.lock();
    try {
      closed |= permanently;
      if (sweep != null) {
        sweep.cancel();
        sweep = null;
      }
      List<Pending<M>> all = new ArrayList<>(calls.values());
      calls.clear();
      all.forEach(call -> budget.release(call.bytes));
      return all;
    } finally {
      lock.unlock();
    }
  }

  private @Nullable Pending<M> take(long id) {
    lock.lock();
    try {
      @Nullable Pending<M> call = calls.remove(id);
      if (call != null) {
        budget.release(call.bytes);
      }
      return call;
    } finally {
      lock.unlock();
    }
  }

  private void fail(Pending<M> call, Reason reason) {
    metrics.failed(reason);
    call.done.accept(new Failed<>(reason));
  }

  /// Schedules a sweep for the deadline unless one is already due by then. The lock must be held.
  private void sweepAt(long deadlineNanos, long now) {
    if (sweep != null) {
      if (deadlineNanos - sweepAtNanos >= -SWEEP_NANOS_MIN) {
        return;
      }
      sweep.cancel();
    }
    long delay = Math.max(SWEEP_NANOS_MIN, deadlineNanos - now);
    sweepAtNanos = now + delay;
    sweep = environment.tasks().after(Duration.ofNanos(delay), this::sweep);
  }

  private void sweep() {
    List<Pending<M>> due = new ArrayList<>();
    long now = environment.clock().monotonicNanos();
    lock.lock();
    try {
      sweep = null;
      if (!closed) {
        takeDue(now, due);
      }
    } finally {
      lock.unlock();
    }
    due.forEach(call -> fail(call, Reason.TIMED_OUT));
  }

  private void takeDue(long now, List<Pending<M>> due) {
    long next = Long.MAX_VALUE;
    for (Iterator<Pending<M>> all = calls.values().iterator(); all.hasNext(); ) {
      Pending<M> call = all.next();
      if (call.deadlineNanos - now <= 0) {
        all.remove();
        budget.release(call.bytes);
        due.add(call);
      } else {
        next = Math.min(next, call.deadlineNanos - now);
      }
    }
    if (next != Long.MAX_VALUE) {
      sweepAt(now + next, now);
    }
  }
}
