package dev.evenkeel.router;

import dev.evenkeel.environment.Environment;
import dev.evenkeel.environment.Tasks;
import dev.evenkeel.message.Outcome;
import dev.evenkeel.message.Refused;
import dev.evenkeel.message.Unreadable;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Hedges reads that any replica may serve. If the first replica takes longer than the 95th
/// percentile, the read is also sent to a second one, and the first response wins. This limits the
/// delay caused by a hung or recently failed node, at the cost of 5% more reads.
final class Hedges {
  private static final double LEAST_NANOS = 1e6;
  private static final double MOST_NANOS = 50e6;

  /// With these factors, the hedging delay converges on the 95th percentile of read latency.
  private static final double SLOWER = 1.019;

  private static final double QUICKER = 0.999;

  private final Environment environment;

  /// The delay before the second read. Concurrent updates may be lost, which is acceptable for an
  /// estimate.
  private volatile double nanos = 10 * LEAST_NANOS;

  Hedges(Environment environment) {
    this.environment = environment;
  }

  /// One read, sent to one or two replicas.
  private final class Pair<O extends Outcome> implements Consumer<O> {
    private final Consumer<O> done;
    private final long begun = environment.clock().monotonicNanos();

    /// The number of outstanding responses; negative once an outcome has been delivered.
    private final AtomicInteger open = new AtomicInteger(1);

    private volatile Tasks.@Nullable Timer second;

    Pair(Consumer<O> done) {
      this.done = done;
    }

    /// Delivers a failure only if no other response is outstanding.
    @Override
    public void accept(O outcome) {
      boolean isLast = open.getAndUpdate(count -> count <= 1 ? -1 : count - 1) == 1;
      boolean isFirst = isLast;
      if (!isLast && !(outcome instanceof Unreadable || outcome instanceof Refused)) {
        isFirst = open.getAndSet(-1) > 0;
      }
      if (isFirst) {
        Tasks.@Nullable Timer timer = second;
        if (timer != null) {
          timer.cancel();
        }
        heard(environment.clock().monotonicNanos() - begun);
        done.accept(outcome);
      }
    }
  }

  private void heard(long took) {
    double next = nanos * (took > nanos ? SLOWER : QUICKER);
    nanos = Math.clamp(next, LEAST_NANOS, MOST_NANOS);
  }

  /// @param ask starts a read on the preferred replica if passed false, otherwise on the next one
  /// @param done called exactly once
  <O extends Outcome> void read(Ask<O> ask, Consumer<O> done) {
    Pair<O> pair = new Pair<>(done);
    ask.start(false, pair);
    if (pair.open.get() > 0) {
      pair.second =
          environment
              .tasks()
              .after(
                  Duration.ofNanos((long) nanos),
                  () -> {
                    if (pair.open.compareAndSet(1, 2)) {
                      ask.start(true, pair);
                    }
                  });
    }
  }

  /// Starts one attempt of a read.
  ///
  /// @param <O> the outcome type
  @FunctionalInterface
  interface Ask<O extends Outcome> {
    void start(boolean isSecond, Consumer<O> done);
  }
}
