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

/// Asks a second replica where the first takes longer than nineteen of twenty do: whoever answers
/// first is heard. For reads that any replica may answer. So a node that hangs, or was lost a
/// moment ago, delays nobody for long, and all nodes together have a twentieth more to do.
final class Hedges {
  private static final double LEAST_NANOS = 1e6;
  private static final double MOST_NANOS = 50e6;

  /// With these a twentieth of all answers takes longer than what is waited for.
  private static final double SLOWER = 1.019;

  private static final double QUICKER = 0.999;

  private final Environment environment;

  /// How long the second waits. Changes that come together may be lost: it is an estimate.
  private volatile double nanos = 10 * LEAST_NANOS;

  Hedges(Environment environment) {
    this.environment = environment;
  }

  /// One read of one or two replicas.
  private final class Pair<O extends Outcome> implements Consumer<O> {
    private final Consumer<O> done;
    private final long begun = environment.clock().monotonicNanos();

    /// Answers that may still come; negative when one was passed on.
    private final AtomicInteger open = new AtomicInteger(1);

    private volatile Tasks.@Nullable Timer second;

    Pair(Consumer<O> done) {
      this.done = done;
    }

    /// A failure is passed on only when nothing else can come.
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

  /// @param ask has a replica asked: the likeliest where it is told false, else the next one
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

  /// Begins to ask.
  ///
  /// @param <O> the outcomes
  @FunctionalInterface
  interface Ask<O extends Outcome> {
    void start(boolean isSecond, Consumer<O> done);
  }
}
