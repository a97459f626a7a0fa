package dev.evenkeel.tools.bench;

import io.netty.util.concurrent.EventExecutor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Drives the connections of one event loop: assigns each due operation to a free connection and
/// records the results. Everything except the constructor runs on that event loop.
@SuppressWarnings("FutureReturnValueIgnored") // the timers cannot fail
final class Driver {
  private static final Pattern TYPE =
      Pattern.compile("\"__type\"\\s*:\\s*\"(?:[^\"#]*#)?([^\"]*)\"");
  private static final long SWEEP_MILLIS = 250;

  /// The phases of a run, as times on the monotonic clock.
  ///
  /// @param measureFrom operations due before this time belong to the warm-up
  /// @param end operations due at or after this time are not started
  record Span(long start, long measureFrom, long end) {}

  private final EventExecutor loop;
  private final OperationSource source;
  private final RequestFactory requests;
  private final Measurements measurements;
  private final int pipeline;
  private final long timeoutNanos;
  private final CompletableFuture<Void> finished = new CompletableFuture<>();

  private final List<Connection> connections = new ArrayList<>();

  /// Connections that can accept a request. Each appears once per free pipeline slot.
  private final ArrayDeque<Connection> free = new ArrayDeque<>();

  private final ArrayDeque<Connection> dirty = new ArrayDeque<>();
  private final ArrayDeque<Call> callPool = new ArrayDeque<>();
  private Schedule schedule = Schedule.closed();
  private Span span = new Span(0, 0, 0);
  private boolean running;
  private boolean timerSet;
  private int outstanding;
  private int scansLeft;

  /// The last time a sweep found at least one connection.
  private long connectedAt;

  private volatile long lastResponseAt;
  private volatile long neverStarted;

  Driver(
      EventExecutor loop,
      OperationSource source,
      RequestFactory requests,
      Measurements measurements,
      BenchOptions options) {
    this.loop = loop;
    this.source = source;
    this.requests = requests;
    this.measurements = measurements;
    this.pipeline = options.workload() == Workload.SCAN ? 1 : options.pace().pipeline();
    this.timeoutNanos = options.target().timeout().toNanos();
  }

  /// Returns the event loop that this driver runs on.
  EventExecutor loop() {
    return loop;
  }

  /// Returns a future that completes when the driver has stopped and no requests are in flight.
  CompletableFuture<Void> finished() {
    return finished;
  }

  Measurements measurements() {
    return measurements;
  }

  /// Returns the time at which the latest measured operation completed.
  long lastResponseAt() {
    return lastResponseAt;
  }

  /// Returns the number of operations that were due before the end of the run but never started.
  long neverStarted() {
    return neverStarted;
  }

  /// Registers a new connection.
  void connected(Connection connection) {
    connections.add(connection);
    if (!running) {
      return;
    }
    release(connection, pipeline);
    pump();
  }

  /// Starts the run.
  void begin(Schedule due, Span phases) {
    schedule = due;
    span = phases;
    running = true;
    lastResponseAt = phases.measureFrom();
    connectedAt = System.nanoTime();
    scansLeft = connections.size();
    connections.forEach(connection -> release(connection, pipeline));
    sweep();
    pump();
  }

  /// Starts due operations for as long as there are free connections.
  void pump() {
    long now = System.nanoTime();
    while (running && hasFreeConnection()) {
      long due = schedule.due(now);
      if (due - span.end() >= 0) {
        stop();
      } else if (due - now > 0) {
        wakeAt(due, now);
        break;
      } else if (due - span.measureFrom() >= 0 && !source.takeFromBudget()) {
        stop();
      } else {
        start(due, now);
      }
    }
    for (Connection sent = dirty.poll(); sent != null; sent = dirty.poll()) {
      sent.flush();
    }
  }

  /// Handles the response to `call`.
  void completed(Connection connection, Call call, ResponseReader response) {
    long now = System.nanoTime();
    boolean ok = response.status() == 200;
    if (ok && call.operation == Operation.READ_MODIFY_WRITE && !call.second) {
      call.second = true;
      send(connection, call, now);
      return;
    }
    if (ok) {
      succeeded(connection, call, response, now);
    } else {
      countError(call, errorType(response));
      if (call.operation == Operation.SCAN_PAGE) {
        connection.cursor().abandon();
      }
    }
    finish(call);
    release(connection, 1);
  }

  /// Records a failure for a call that will never get a response.
  void failed(Call call, String reason) {
    countError(call, reason);
    finish(call);
  }

  /// Removes a closed connection. The [Connector] replaces it if the run is still in progress.
  void lost(Connection connection) {
    connections.remove(connection);
    free.removeIf(connection::equals);
  }

  /// Whether the run is in progress, so that lost connections should be replaced.
  boolean isRunning() {
    return running;
  }

  /// Stops starting operations and lets in-flight requests finish.
  void stop() {
    if (running) {
      running = false;
      neverStarted = schedule.backlog(Math.min(span.end(), System.nanoTime()));
      finishIfIdle();
    }
  }

  private boolean hasFreeConnection() {
    while (!free.isEmpty() && !free.element().isOpen()) {
      free.remove();
    }
    return !free.isEmpty();
  }

  private void start(long due, long now) {
    Call call = callPool.isEmpty() ? new Call() : callPool.remove();
    source.next(call);
    call.dueAt = due;
    schedule.advance();
    outstanding++;
    send(free.remove(), call, now);
  }

  private void send(Connection connection, Call call, long now) {
    call.sentAt = now;
    connection.write(call, request(connection, call));
    dirty.add(connection);
  }

  private byte[] request(Connection connection, Call call) {
    return switch (call.operation) {
      case READ -> requests.read(call.key);
      case UPDATE -> requests.update(call.key);
      case INSERT, WRITE -> requests.put(call.key);
      case SHORT_SCAN -> requests.shortScan(call.key);
      case READ_MODIFY_WRITE -> call.second ? requests.update(call.key) : requests.read(call.key);
      case QUERY -> requests.query(call.key);
      case BATCH_WRITE -> requests.batch(call.key);
      case TRANSACT_WRITE -> requests.transaction(call.key);
      case SPREAD_WRITE -> requests.spread(call.key);
      case SCAN_PAGE -> connection.cursor().request(requests);
    };
  }

  private void succeeded(Connection connection, Call call, ResponseReader response, long now) {
    boolean measured = isMeasured(call);
    if (measured) {
      measurements.success(call.operation, now - call.dueAt);
      lastResponseAt = now;
      if (call.operation == Operation.READ && response.bodyLength() <= 2) {
        measurements.notFound();
      }
    }
    if (call.operation == Operation.SCAN_PAGE) {
      measurements.scanned(connection.cursor().advance(response.body()));
    }
  }

  private void countError(Call call, String error) {
    if (isMeasured(call)) {
      measurements.error(error);
      lastResponseAt = System.nanoTime();
    }
  }

  private boolean isMeasured(Call call) {
    return call.dueAt - span.measureFrom() >= 0;
  }

  private void finish(Call call) {
    measurements.completed();
    source.onCompleted(call);
    callPool.add(call);
    outstanding--;
    finishIfIdle();
  }

  private void release(Connection connection, int slots) {
    if (connection.cursor().isDone()) {
      scansLeft--;
      if (scansLeft == 0) {
        stop();
      }
      return;
    }
    for (int slot = 0; slot < slots && running; slot++) {
      free.add(connection);
    }
  }

  private void finishIfIdle() {
    if (!running && outstanding == 0) {
      finished.complete(null);
    }
  }

  private void wakeAt(long due, long now) {
    if (!timerSet) {
      timerSet = true;
      loop.schedule(this::wake, due - now, TimeUnit.NANOSECONDS);
    }
  }

  private void wake() {
    timerSet = false;
    pump();
  }

  /// Checks for timeouts, and for the end of the run in case every connection is busy or lost.
  private void sweep() {
    if (finished.isDone()) {
      return;
    }
    long now = System.nanoTime();
    List.copyOf(connections)
        .forEach(connection -> connection.closeIfWaitingSince(now - timeoutNanos));
    if (!connections.isEmpty()) {
      connectedAt = now;
    }
    if (now - connectedAt > timeoutNanos) {
      measurements.error("EndpointLost");
      stop();
    }
    if (now - span.end() >= 0) {
      stop();
    }
    loop.schedule(this::sweep, SWEEP_MILLIS, TimeUnit.MILLISECONDS);
  }

  private static String errorType(ResponseReader response) {
    Matcher type = TYPE.matcher(response.body());
    return type.find() ? type.group(1) : "HTTP " + response.status();
  }
}
