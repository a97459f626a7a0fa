package dev.evenkeel.engine.paxos.world;

/// A simulated monotonic clock that runs slightly fast or slow.
final class NodeClock {
  private long origin;
  private long since;
  private double rate = 1;

  NodeClock(long origin) {
    this.origin = origin;
  }

  long read(long real) {
    return origin + (long) ((real - since) * rate);
  }

  /// Changes the clock's rate from now on.
  void rate(double next, long real) {
    origin = read(real);
    since = real;
    rate = next;
  }

  /// Resets the clock after the machine reboots.
  void reboot(long reading, long real) {
    origin = reading;
    since = real;
  }
}
