package dev.evenkeel.control.testing;

import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.FunctionTransport;
import dev.evenkeel.tools.gameday.Result;
import java.time.Duration;
import java.util.SortedSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Watches the calls of one database's triggers, and delivers a batch twice on request.
/// Thread-safe.
final class ObservedFunctions implements FunctionTransport {
  private static final Duration DELIVERY_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(2);

  /// A trigger that has failed this often will hardly succeed while a test waits.
  private static final int FAILURES_MAX = 4;

  private final FunctionTransport functions;
  private final TestSession session;
  private final AtomicInteger active = new AtomicInteger();
  private final AtomicLong calls = new AtomicLong();
  private final AtomicLong failures = new AtomicLong();
  private volatile boolean isUnreachable;

  ObservedFunctions(FunctionTransport functions, TestSession session) {
    this.functions = functions;
    this.session = session;
  }

  @Override
  public SortedSet<String> names() {
    return functions.names();
  }

  @Override
  public Result invoke(String name, byte[] event) throws InterruptedException {
    active.incrementAndGet();
    try {
      Result result = functions.invoke(name, event);
      if (failure(result) == null && session.redelivers(this, name)) {
        result = functions.invoke(name, event);
      }
      @Nullable String failure = failure(result);
      failures.addAndGet(failure == null ? 0 : 1);
      isUnreachable = result instanceof Unavailable;
      session.onInvoked(this, name, failure);
      return result;
    } finally {
      calls.incrementAndGet();
      active.decrementAndGet();
    }
  }

  /// Returns why a call has failed, or null.
  private static @Nullable String failure(Result result) {
    return switch (result) {
      case Returned(var body) ->
          body.contains("\"itemIdentifier\"") ? "the function reported a record as failed" : null;
      case Failed(_, var reason) -> reason;
      case Unavailable(var reason) -> reason;
    };
  }

  boolean isCalling() {
    return active.get() > 0;
  }

  /// Waits until the functions have received all writes, including their own. Returns early if a
  /// function is unreachable or keeps failing, which the test's check can then show.
  void awaitDelivery(ControlledDatabase database) throws InterruptedException {
    if (names().isEmpty()) {
      return;
    }
    Clock clock = database.environment().clock();
    long deadline = clock.monotonicNanos() + DELIVERY_TIMEOUT.toNanos();
    long failuresMax = failures.get() + FAILURES_MAX;
    long callsBefore;
    do {
      callsBefore = calls.get();
      BooleanSupplier isDelivered = database.deliveries().get();
      while (!isDelivered.getAsBoolean()) {
        if (isUnreachable || failures.get() >= failuresMax || clock.monotonicNanos() > deadline) {
          return;
        }
        database.environment().tasks().pause(POLL_INTERVAL);
      }
    } while (calls.get() != callsBefore && clock.monotonicNanos() < deadline);
  }
}
