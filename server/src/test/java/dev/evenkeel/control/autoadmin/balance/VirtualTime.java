package dev.evenkeel.control.autoadmin.balance;

import dev.evenkeel.platform.environment.Tasks;
import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.Executor;

/// A virtual clock and scheduler. Time starts at 0 nanoseconds and advances only when no task is
/// due.
final class VirtualTime implements Tasks {
  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::at).thenComparingLong(Event::sequence));
  private long now;
  private long sequence;

  private record Event(long at, long sequence, Runnable task) {}

  long now() {
    return now;
  }

  void after(long nanos, Runnable task) {
    events.add(new Event(now + nanos, sequence++, task));
  }

  /// Runs all events scheduled before the given time.
  void run(Duration deadline) {
    while (!events.isEmpty() && events.peek().at < deadline.toNanos()) {
      Event next = events.remove();
      now = next.at;
      next.task.run();
    }
  }

  @Override
  public Executor serial(String name) {
    return Runnable::run;
  }

  @Override
  public Executor dedicated(String name) {
    return Runnable::run;
  }

  @Override
  public Executor reads() {
    return Runnable::run;
  }

  @Override
  public void fork(String name, Runnable body) {
    after(0, body);
  }

  @Override
  public void pause(Duration time) {
    throw new IllegalStateException("nothing blocks here");
  }

  @Override
  public Timer after(Duration delay, Runnable task) {
    after(delay.toNanos(), task);
    return () -> {};
  }
}
