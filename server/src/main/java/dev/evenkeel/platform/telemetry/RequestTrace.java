package dev.evenkeel.platform.telemetry;

import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Measures where one client request spends its time.
///
/// The code that serves a request runs in its trace's scope, where the router finds the trace and
/// times each call to a partition. Calls may run in parallel and end on any thread. Only the
/// *critical path* counts, so the stages add up to the request's duration.
public final class RequestTrace {
  /// Not a scoped value, which allocates and calls into the JVM for every binding.
  private static final ThreadLocal<@Nullable RequestTrace> CURRENT = new ThreadLocal<>();

  private static final long[] UNDIVIDED = {};
  private static final int TABLES_CHARS_MAX = 1_000;

  private final LongSupplier clock;
  private final Listener listener;
  private final String operation;

  /// The call that ended last.
  private final AtomicReference<@Nullable CallTimer> calls = new AtomicReference<>();

  private long[] nanos = UNDIVIDED;
  private String table = "";
  private int steps;
  private long queuedNanos;
  private @Nullable CallTimer slowest;

  /// Receives finished requests.
  @FunctionalInterface
  public interface Listener {
    /// Runs on the event loop. `request` is valid only during this call.
    void onFinished(
        RequestTrace trace, MeteredRequest request, long nanos, int status, String error);
  }

  /// @param clock the monotonic clock, in nanoseconds
  public RequestTrace(LongSupplier clock, Listener listener, String operation) {
    this.clock = clock;
    this.listener = listener;
    this.operation = operation;
  }

  /// Runs work in this trace's scope.
  public void run(Runnable work) {
    @Nullable RequestTrace outer = CURRENT.get();
    CURRENT.set(this);
    try {
      work.run();
    } finally {
      CURRENT.set(outer);
    }
  }

  /// Returns a task that continues the current request, if there is one, on another thread.
  public static Runnable continued(Runnable work) {
    @Nullable RequestTrace trace = CURRENT.get();
    if (trace == null) {
      return work;
    }
    CallTimer wait = trace.newTimer();
    return () -> {
      wait.lap(Stage.QUEUE);
      trace.add(wait);
      trace.run(work);
    };
  }

  /// Starts timing a call for the current request, if there is one.
  public static CallTimer startCall() {
    @Nullable RequestTrace trace = CURRENT.get();
    return trace == null ? CallTimer.NONE : trace.newTimer();
  }

  private CallTimer newTimer() {
    return new CallTimer(clock, this, clock.getAsLong());
  }

  void add(CallTimer call) {
    do {
      call.previous = calls.get();
    } while (!calls.compareAndSet(call.previous, call));
  }

  void nameTable(String name) {
    if (table.isEmpty()) {
      table = name;
    } else if (table.length() < TABLES_CHARS_MAX && !RequestRecord.lists(table, name)) {
      table += "," + name;
    }
  }

  public String operation() {
    return operation;
  }

  void finish(MeteredRequest request, long totalNanos, int status, String error) {
    queuedNanos = request.queuedNanos();
    listener.onFinished(this, request, totalNanos, status, error);
  }

  /// Divides a request that has just finished into stages, by following the critical path
  /// backwards. Only the first call has an effect.
  public void divide(long totalNanos) {
    if (nanos.length > 0) {
      return;
    }
    nanos = new long[Stage.ALL.size()];
    long cursor = clock.getAsLong();
    nanos[Stage.QUEUE.index()] = queuedNanos;
    long start = cursor - totalNanos + queuedNanos;
    long longest = -1;
    Stage gap = Stage.RESPONSE;
    for (CallTimer call = calls.get(); call != null; call = call.previous) {
      long idle = Math.clamp(cursor - call.lastNanos, 0, cursor - start);
      nanos[(call.isCall() ? gap : Stage.ADMISSION).index()] += idle;
      cursor -= idle;
      long part = Math.clamp(cursor - call.startNanos, 0, cursor - start);
      count(call, part);
      steps +=
          call.isCall() && 2 * part > call.lastNanos - call.startNanos
              ? Math.max(1, call.roundTrips)
              : 0;
      cursor -= part;
      if (call.isCall() && part > longest) {
        longest = part;
        slowest = call;
      }
      gap = call.isCall() ? Stage.ROUTING : Stage.ADMISSION;
    }
    nanos[Stage.ADMISSION.index()] += cursor - start;
  }

  /// Adds a call's stages, scaled to the part of it that no later call overlaps.
  private void count(CallTimer call, long part) {
    double share = (double) part / Math.max(1, call.lastNanos - call.startNanos);
    for (int stage = 0; stage < nanos.length; stage++) {
      nanos[stage] += (long) (share * call.nanos[stage]);
    }
  }

  /// Returns the time of a stage, after [#divide].
  public long nanos(Stage stage) {
    return nanos[stage.index()];
  }

  /// Describes a request that has just finished.
  public RequestRecord toRecord(String id, long totalNanos, int status, String error) {
    divide(totalNanos);
    Map<Stage, Long> stages = new EnumMap<>(Stage.class);
    Stage.ALL.stream()
        .filter(stage -> nanos(stage) > 0)
        .forEach(stage -> stages.put(stage, nanos(stage)));
    @Nullable CallTimer decisive = slowest;
    long scanned = 0;
    long returned = 0;
    long skipped = 0;
    for (CallTimer call = calls.get(); call != null; call = call.previous) {
      decisive = call.isUnsuccessful() && !error.isEmpty() ? call : decisive;
      scanned += call.scanned;
      returned += call.returned;
      skipped += call.skipped;
    }
    return new RequestRecord(
        id,
        operation,
        table,
        status,
        error,
        totalNanos,
        stages,
        steps,
        decisive == null ? RequestRecord.Call.NONE : decisive.summary(),
        new RequestRecord.Entries(scanned, returned, skipped));
  }
}
