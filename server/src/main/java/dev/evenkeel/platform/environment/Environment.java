package dev.evenkeel.platform.environment;

import dev.evenkeel.platform.memory.Memory;

/// A node's access to the outside world. Each node has its own injected instance.
public interface Environment {
  Clock clock();

  Tasks tasks();

  Disk disk();

  Entropy entropy();

  Network network();

  default Memory memory() {
    return Memory.UNLIMITED;
  }

  /// Returns the fraction of the process's maximum heap that is in use now, including garbage.
  default double usedHeapShare() {
    return 0;
  }

  /// Returns the longest time that a task recently waited for an event loop, a virtual thread or
  /// the read pool. Each call starts the next measurement, so call it regularly while it matters.
  default long queueDelayNanos() {
    return 0;
  }

  /// Returns the share of the machine's or container's CPU time that was idle since the last call,
  /// or 0 if it is unknown. May read files.
  default double idleCpuShare() {
    return 0;
  }
}
