package dev.evenkeel.simulation;

import java.io.IOException;
import java.util.EnumMap;
import java.util.Map;
import java.util.random.RandomGenerator;

/// The faults injected into a [SimulatedDisk] while its node runs. There are none by default.
public final class DiskFaults {
  private static final long NEVER = Long.MAX_VALUE;

  private final RandomGenerator random;
  private final Map<Operation, Double> probabilities = new EnumMap<>(Operation.class);
  private final Map<Operation, Integer> next = new EnumMap<>(Operation.class);
  private final Map<Operation, Integer> failed = new EnumMap<>(Operation.class);
  private long capacityBytes = Long.MAX_VALUE;
  private long operations;
  private long powerLossAt = NEVER;
  private int outOfSpaceFailures;
  private boolean off;

  /// The kinds of operation that can fail.
  public enum Operation {
    READ,
    WRITE,
    SYNC,
    /// Opening, renaming and deleting.
    NAMES,
    SYNC_FOLDER
  }

  DiskFaults(RandomGenerator random) {
    this.random = random;
  }

  /// Makes the next operation of this kind fail with "Input/output error".
  public void failNext(Operation operation) {
    next.merge(operation, 1, Integer::sum);
  }

  /// Sets the probability that an operation of this kind fails.
  public void failureProbability(Operation operation, double probability) {
    probabilities.put(operation, probability);
  }

  /// Limits the total size of all files.
  public void capacityBytes(long bytes) {
    capacityBytes = bytes;
  }

  /// Schedules a power loss at the given operation, where 1 is the next one. That operation is not
  /// performed. It and all later ones throw [PowerLoss] until [SimulatedDisk#crash] is called.
  public void powerLossAtOperation(long number) {
    powerLossAt = operations + number;
  }

  /// Returns the number of operations of all kinds so far. The completion of a sync does not count
  /// as one.
  public long operations() {
    return operations;
  }

  /// Returns the number of failed operations of this kind.
  public int failed(Operation operation) {
    return failed.getOrDefault(operation, 0);
  }

  /// Returns the total number of failed operations, including those that ran out of space.
  int failures() {
    return failed.values().stream().mapToInt(Integer::intValue).sum() + outOfSpaceFailures;
  }

  /// Whether the files may grow by the given amount. Counts a failure if not.
  boolean hasSpace(long growth, long used) {
    if (growth <= capacityBytes - used) {
      return true;
    }
    outOfSpaceFailures++;
    return false;
  }

  long freeBytes(long used) {
    if (used > capacityBytes || capacityBytes < Long.MAX_VALUE) {
      outOfSpaceFailures++;
    }
    return Math.max(0, capacityBytes - used);
  }

  /// Cancels the failures scheduled with [#failNext].
  public void cancelScheduledFailures() {
    next.clear();
  }

  /// Stops injecting faults. The capacity limit stays in place.
  public void heal() {
    probabilities.clear();
    next.clear();
    powerLossAt = NEVER;
  }

  /// Whether power was lost and [SimulatedDisk#crash] has not been called yet.
  boolean isOff() {
    return off;
  }

  void poweredUp() {
    off = false;
    powerLossAt = NEVER;
  }

  /// Counts an operation that can fail only through a power loss.
  void count() {
    operations++;
    if (off || operations >= powerLossAt) {
      off = true;
      throw new PowerLoss();
    }
  }

  void before(Operation operation, String file) throws IOException {
    count();
    if (fails(operation)) {
      throw error(operation, file);
    }
  }

  /// Decides whether the current operation fails. Call once per operation.
  boolean fails(Operation operation) {
    int due = next.getOrDefault(operation, 0);
    if (due > 0) {
      next.put(operation, due - 1);
    } else if (random.nextDouble() >= probabilities.getOrDefault(operation, 0.0)) {
      return false;
    }
    failed.merge(operation, 1, Integer::sum);
    return true;
  }

  static IOException error(Operation operation, String file) {
    return new IOException(operation + " of " + file + ": Input/output error");
  }
}
