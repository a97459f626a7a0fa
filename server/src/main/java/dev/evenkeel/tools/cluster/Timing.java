package dev.evenkeel.tools.cluster;

import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.tools.client.ClientException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// The clock of a tool, and its way to wait.
public record Timing(Clock clock, Sleep sleeper, Duration pollInterval) {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  public Timing(Clock clock, Sleep sleeper) {
    this(clock, sleeper, POLL_INTERVAL);
  }

  /// Blocks the calling thread.
  @FunctionalInterface
  public interface Sleep {
    void sleep(Duration time) throws InterruptedException;
  }

  /// Something that a tool waits for.
  @FunctionalInterface
  public interface Obstacle<E extends Exception> {
    /// Returns what is still missing, or nothing once the awaited state is reached.
    Optional<String> find() throws E, InterruptedException;
  }

  /// A request for a result that may not exist yet.
  @FunctionalInterface
  public interface Poll<T, E extends Exception> {
    Optional<T> result() throws E, ClientException, InterruptedException;
  }

  public void sleep(Duration time) throws InterruptedException {
    sleeper.sleep(time);
  }

  /// Polls until there is a result or the poll throws.
  public <T, E extends Exception> T await(Poll<T, E> poll)
      throws E, ClientException, InterruptedException {
    while (true) {
      Optional<T> result = poll.result();
      if (result.isPresent()) {
        return result.get();
      }
      sleep(pollInterval);
    }
  }

  /// Polls until the obstacle is gone, and returns it if it remains after the timeout.
  public <E extends Exception> Optional<String> await(Duration timeout, Obstacle<E> obstacle)
      throws E, InterruptedException {
    BooleanSupplier isLate = timer(timeout);
    while (true) {
      Optional<String> found = obstacle.find();
      if (found.isEmpty() || isLate.getAsBoolean()) {
        return found.map(reason -> "after " + timeout.toSeconds() + " s, " + reason);
      }
      sleep(pollInterval);
    }
  }

  /// Returns a supplier of the time that has passed since this call.
  public Supplier<Duration> stopwatch() {
    long start = clock.monotonicNanos();
    return () -> Duration.ofNanos(clock.monotonicNanos() - start);
  }

  /// Returns a check for whether the given time has passed since this call.
  public BooleanSupplier timer(Duration time) {
    Supplier<Duration> elapsed = stopwatch();
    return () -> elapsed.get().compareTo(time) >= 0;
  }
}
