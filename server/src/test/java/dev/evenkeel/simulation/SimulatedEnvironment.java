package dev.evenkeel.simulation;

import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.Disk;
import dev.evenkeel.platform.environment.Entropy;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.environment.Network;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.memory.Memory;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

/// The environment of one incarnation of a simulated node.
record SimulatedEnvironment(
    Clock clock,
    Tasks tasks,
    Disk disk,
    Entropy entropy,
    Network network,
    Memory memory,
    LongSupplier queueDelay,
    DoubleSupplier idleCpu,
    DoubleSupplier usedHeap)
    implements Environment {
  @Override
  public long queueDelayNanos() {
    return queueDelay.getAsLong();
  }

  @Override
  public double idleCpuShare() {
    return idleCpu.getAsDouble();
  }

  @Override
  public double usedHeapShare() {
    return usedHeap.getAsDouble();
  }
}
