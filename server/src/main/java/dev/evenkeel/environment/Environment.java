package dev.evenkeel.environment;

/// What one node sees of the outside world. One instance per node, passed in.
public interface Environment {
  Clock clock();

  Tasks tasks();

  Disk disk();

  Entropy entropy();

  Network network();

  /// The longest time that a task recently waited for an event loop, a virtual thread or the pool
  /// for reads. Each call starts the next measurement, so call it regularly while it matters.
  default long queueDelayNanos() {
    return 0;
  }
}
