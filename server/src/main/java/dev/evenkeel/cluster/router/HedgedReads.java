package dev.evenkeel.cluster.router;

import dev.evenkeel.cluster.message.Outcome;
import dev.evenkeel.cluster.message.ReadFailed;
import dev.evenkeel.cluster.message.ReadRejected;
import dev.evenkeel.cluster.message.SearchOutcome;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.environment.Tasks;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Hedges reads that any replica may serve. If the first replica takes longer than the 95th
/// percentile, the read is also sent to a second one, and the first response wins. This limits the
/// delay caused by a hung or recently failed node, at the cost of 5% more reads.
final class HedgedReads {
  private static final double DELAY_NANOS_MIN = 1e6;
  private static final double DELAY_NANOS_MAX = 50e6;

  /// With these factors, the hedging delay converges on the 95th percentile of read latency.
  private static final double INCREASE_FACTOR = 1.019;

  private static final double DECREASE_FACTOR = 0.999;

  private final Environment environment;
  private final double delayNanosMax;

  /// The delay before the second read. Concurrent updates may be lost, which is acceptable for an
  /// estimate.
  private volatile double delayNanos = 10 * DELAY_NANOS_MIN;

  HedgedReads(Environment environment, Duration zoneRoundTrip) {
    this.delayNanosMax = DELAY_NANOS_MAX + zoneRoundTrip.toNanos();
    this.environment = environment;
  }

  /// One read, sent to one or two replicas.
  private final class HedgedRead<O extends Outcome> implements Consumer<O> {
    private final Consumer<O> done;
    private final long startNanos = environment.clock().monotonicNanos();

    /// The number of outstanding responses; negative once an outcome has been delivered.
    private final AtomicInteger outstanding = new AtomicInteger(1);

    private volatile Tasks.@Nullable Timer second;

    HedgedRead(Consumer<O> done) {
      this.done = done;
    }

    /// Delivers a failure only if no other response is outstanding.
    @Override
    public void accept(O outcome) {
      boolean isLast = outstanding.getAndUpdate(count -> count <= 1 ? -1 : count - 1) == 1;
      boolean isFirst = isLast;
      boolean isFailure =
          outcome instanceof ReadFailed
              || outcome instanceof ReadRejected
              || outcome instanceof SearchOutcome.NotLoaded;
      if (!isLast && !isFailure) {
        isFirst = outstanding.getAndSet(-1) > 0;
      }
      if (isFirst) {
        Tasks.@Nullable Timer timer = second;
        if (timer != null) {
          timer.cancel();
        }
        recordLatency(environment.clock().monotonicNanos() - startNanos);
        done.accept(outcome);
      }
    }
  }

  private void recordLatency(long latencyNanos) {
    double next = delayNanos * (latencyNanos > delayNanos ? INCREASE_FACTOR : DECREASE_FACTOR);
    delayNanos = Math.clamp(next, DELAY_NANOS_MIN, delayNanosMax);
  }

  /// @param attempt starts a read on the preferred replica if passed false, otherwise on the next
  ///   one
  /// @param done called exactly once
  <O extends Outcome> void read(Attempt<O> attempt, Consumer<O> done) {
    HedgedRead<O> hedged = new HedgedRead<>(done);
    attempt.start(false, hedged);
    if (hedged.outstanding.get() > 0) {
      hedged.second =
          environment
              .tasks()
              .after(
                  Duration.ofNanos((long) delayNanos),
                  () -> {
                    if (hedged.outstanding.compareAndSet(1, 2)) {
                      attempt.start(true, hedged);
                    }
                  });
    }
  }

  /// Starts one attempt of a read.
  ///
  /// @param <O> the outcome type
  @FunctionalInterface
  interface Attempt<O extends Outcome> {
    void start(boolean isSecond, Consumer<O> done);
  }
}
