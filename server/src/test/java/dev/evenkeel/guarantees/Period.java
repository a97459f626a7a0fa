package dev.evenkeel.guarantees;

/// A span of time on the clients' clock, including both ends.
public record Period(long from, long to) {

  static final long SECOND = 1_000_000;

  /// Later than any real time, and safe to add to.
  static final long NEVER = Long.MAX_VALUE / 2;

  @Override
  public String toString() {
    return "[" + from / 1_000 + " ms, " + (to == NEVER ? "never" : to / 1_000 + " ms") + "]";
  }
}
