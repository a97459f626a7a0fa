package dev.evenkeel.frontend.http;

import dev.evenkeel.platform.telemetry.OperationMeter;
import io.netty.util.concurrent.EventExecutor;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// The state shared by the connections of one event loop. Confined to that loop, except for
/// [#push].
final class EventLoopState {
  /// The interval between deadline checks.
  static final Duration TICK = Duration.ofMillis(250);

  /// How long each loop iteration may spend sending large responses.
  private static final Duration SEND_TIME_SLICE = Duration.ofMillis(1);

  private static final System.Logger LOG = System.getLogger(EventLoopState.class.getName());

  private final EventExecutor executor;
  private final EndpointContext service;
  private final ResponseWriter writer;
  private final Routes routes;
  private final FairQueues queues = new FairQueues(this::nanos, this::inNextIteration);
  private final Set<Connection> connections = new HashSet<>();
  private final Map<String, OperationMeter> meters = new HashMap<>();

  /// A stack of exchanges completed by other threads, newest first, linked through [Exchange#next].
  private final AtomicReference<@Nullable Exchange> completed = new AtomicReference<>();

  /// Connections written to during the current drain that still need a flush.
  private final List<Connection> unflushed = new ArrayList<>();

  /// Connections with a lot of unsent data, oldest first.
  private final ArrayDeque<Connection> backedUp = new ArrayDeque<>();

  private final Runnable drainCompleted = this::drainCompleted;

  /// The monotonic time of the last tick, which is precise enough for deadlines.
  private long tickNanos;

  private long timerDueNanos;

  EventLoopState(EventExecutor executor, EndpointContext service, SplittableRandom random) {
    this.executor = executor;
    this.service = service;
    this.writer = new ResponseWriter(new RequestIds(random), service.metrics());
    this.routes = new Routes(this);
    tick();
  }

  /// Registers the event loop and starts the deadline timer. Runs on the loop's thread.
  void start() {
    service.backend().eventLoopRegistrar().accept(executor);
    timerDueNanos = nanos() + TICK.toNanos();
    executor
        .scheduleWithFixedDelay(this::onTimer, TICK.toNanos(), TICK.toNanos(), TimeUnit.NANOSECONDS)
        .addListener(ended -> {
          if (!ended.isCancelled()) {
            LOG.log(
                System.Logger.Level.ERROR,
                "deadline timer failed; HTTP timeouts are no longer enforced",
                ended.cause());
          }
        });
  }

  EndpointContext service() {
    return service;
  }

  Routes routes() {
    return routes;
  }

  FairQueues queues() {
    return queues;
  }

  ResponseWriter writer() {
    return writer;
  }

  long tickNanos() {
    return tickNanos;
  }

  long nanos() {
    return service.backend().clock().monotonicNanos();
  }

  boolean isCurrent() {
    return executor.inEventLoop();
  }

  void execute(Runnable task) {
    executor.execute(task);
  }

  OperationMeter meter(String operation) {
    OperationMeter meter = meters.get(operation);
    if (meter == null) {
      meter = service.backend().telemetry().operation(operation);
      meters.put(operation, meter);
    }
    return meter;
  }

  /// Call after the backend's telemetry has changed.
  void forgetMeters() {
    meters.clear();
  }

  void add(Connection connection) {
    connections.add(connection);
  }

  void remove(Connection connection) {
    connections.remove(connection);
  }

  /// Returns a snapshot of this loop's connections.
  List<Connection> connections() {
    return new ArrayList<>(connections);
  }

  /// Hands a completed exchange back to the event loop. Thread-safe.
  void push(Exchange exchange) {
    Exchange top;
    do {
      top = completed.get();
      exchange.setNext(top);
    } while (!completed.compareAndSet(top, exchange));
    if (top == null && !executor.isShutdown()) {
      executor.execute(drainCompleted);
    }
  }

  private void drainCompleted() {
    Exchange exchange = completed.getAndSet(null);
    while (exchange != null) {
      Exchange next = exchange.next();
      exchange.setNext(null);
      Connection connection = exchange.connection();
      if (connection.onResponseReady(exchange) && !connection.isFlushPending()) {
        connection.setFlushPending(true);
        unflushed.add(connection);
      }
      exchange = next;
    }
    unflushed.forEach(this::flush);
    unflushed.clear();
  }

  /// Flushes a connection immediately if it has little to send. Otherwise defers the flush to the
  /// next iteration, so that other connections are served first.
  private void flush(Connection connection) {
    if (!connection.isBackedUp()) {
      connection.flush();
    } else {
      backedUp.add(connection);
      if (backedUp.size() == 1) {
        inNextIteration(this::flushBackedUp);
      }
    }
  }

  private void flushBackedUp() {
    long endNanos = nanos() + SEND_TIME_SLICE.toNanos();
    do {
      backedUp.remove().flush();
    } while (!backedUp.isEmpty() && nanos() - endNanos < 0);
    if (!backedUp.isEmpty()) {
      inNextIteration(this::flushBackedUp);
    }
  }

  /// Runs a task in the next loop iteration. Unlike a task passed to `execute`, an expired timer
  /// runs only after the loop has polled its sockets.
  ///
  /// The future is ignored because Netty confines a connection's errors to that connection.
  @SuppressWarnings("FutureReturnValueIgnored")
  void inNextIteration(Runnable task) {
    executor.schedule(task, 0, TimeUnit.NANOSECONDS);
  }

  private void onTimer() {
    service.metrics().loopDelay.record(Math.max(0, nanos() - timerDueNanos));
    tick();
    timerDueNanos = nanos() + TICK.toNanos();
  }

  /// Checks the deadlines of all connections and queues, and updates the `Date` header.
  void tick() {
    tickNanos = nanos();
    Instant now = Instant.ofEpochMilli(service.backend().clock().wallMillis());
    writer.setDate(date(now));
    NodeState node = service.backend().state();
    queues.tick(tickNanos, node.commitNanos(), node.isShared());
    for (Connection connection : connections()) {
      connection.checkDeadlines(tickNanos);
    }
  }

  /// Java's RFC 1123 formatter writes single-digit days, which RFC 9110 does not allow. A pattern
  /// would load the locale data, which slows the start.
  private static String date(Instant now) {
    return DateTimeFormatter.RFC_1123_DATE_TIME
        .format(now.atOffset(ZoneOffset.UTC))
        .replaceFirst(", (\\d) ", ", 0$1 ");
  }
}
