package dev.evenkeel.simulation;

import dev.evenkeel.environment.Clock;
import dev.evenkeel.environment.Disk;
import dev.evenkeel.environment.Entropy;
import dev.evenkeel.environment.Environment;
import dev.evenkeel.environment.Network;
import dev.evenkeel.environment.Tasks;
import java.util.function.LongSupplier;

/// The environment of one incarnation of a simulated node.
record SimulatedEnvironment(
    Clock clock, Tasks tasks, Disk disk, Entropy entropy, Network network, LongSupplier queueDelay)
    implements Environment {
  @Override
  public long queueDelayNanos() {
    return queueDelay.getAsLong();
  }
}
