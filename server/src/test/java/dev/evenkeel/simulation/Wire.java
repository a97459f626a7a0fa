package dev.evenkeel.simulation;

import java.util.random.RandomGenerator;

/// A one-way link between two nodes, with configurable latency and faults. Settings can be changed
/// at any time and apply to frames sent afterwards.
public final class Wire {
  private static final long DELAY_NANOS_MIN = 50_000;
  private static final long DELAY_NANOS_MAX = 300_000;
  private static final int HICCUP_ONE_IN = 2_000;
  private static final long HICCUP_NANOS_MAX = 20_000_000;
  private static final long REORDER_NANOS_MAX = 5_000_000;
  private static final long RETRANSMIT_NANOS = 200_000_000;
  private static final int SMALL_FRAME_BYTES = 32 << 10;
  private static final long NANOS_PER_SECOND = 1_000_000_000;

  private final Simulator simulator;
  private final RandomGenerator random;
  private long delayMin = DELAY_NANOS_MIN;
  private long delayMax = DELAY_NANOS_MAX;
  private int hiccupOneIn = HICCUP_ONE_IN;
  private long hiccupMax = HICCUP_NANOS_MAX;
  private long bytesPerSecond = Long.MAX_VALUE;
  private boolean isFair;
  private boolean cut;
  private double packetLossProbability;
  private long retransmissions;
  private double lossProbability;
  private double duplicateProbability;
  private double reorderProbability;
  private double corruptProbability;
  private double breakProbability;

  /// The time until which earlier frames occupy the link's bandwidth.
  private long freeAtNanos;

  Wire(Simulator simulator, String name) {
    this.simulator = simulator;
    this.random = simulator.stream("wire/" + name);
  }

  /// Sets the range of the latency.
  public void delay(long minNanos, long maxNanos) {
    delayMin = minNanos;
    delayMax = maxNanos;
  }

  /// Delays one in `oneIn` frames by up to `nanosMax` extra. A `oneIn` of 0 turns this off.
  public void hiccups(int oneIn, long nanosMax) {
    hiccupOneIn = oneIn;
    hiccupMax = nanosMax;
  }

  /// Limits the link. Every frame waits for all earlier frames, as behind a very large buffer.
  public void bandwidth(long newBytesPerSecond) {
    bytesPerSecond = newBytesPerSecond;
    isFair = false;
  }

  /// Limits the bandwidth, which connections share as they do with TCP: a small frame gets half of
  /// it, and does not wait for the large frames of other connections.
  public void fairBandwidth(long newBytesPerSecond) {
    bytesPerSecond = newBytesPerSecond;
    isFair = true;
  }

  /// Cuts or restores the link. As in TCP, frames wait until it is restored or the connection times
  /// out.
  public void cut(boolean now) {
    cut = now;
  }

  /// Sets the independent probabilities that a frame is dropped, duplicated or reordered. Real
  /// connections do none of this, so it is for testing protocols that do not rely on them. A
  /// connection's first frame is exempt, so that it can be established.
  public void unreliable(double loss, double duplicates, double reordered) {
    lossProbability = loss;
    duplicateProbability = duplicates;
    reorderProbability = reordered;
  }

  /// Sets the packet loss probability, which must be below 1. As in TCP, the frame is retransmitted
  /// after a timeout that doubles each time, and later frames wait behind it.
  public void packetLoss(double probability) {
    packetLossProbability = probability;
  }

  /// Sets the probability that a bit in a frame is flipped.
  public void corruption(double probability) {
    corruptProbability = probability;
  }

  /// Sets the probability that sending a frame breaks the connection. Some earlier frames are then
  /// lost too.
  public void breaks(double probability) {
    breakProbability = probability;
  }

  /// Restores the default settings.
  public void heal() {
    delay(DELAY_NANOS_MIN, DELAY_NANOS_MAX);
    hiccups(HICCUP_ONE_IN, HICCUP_NANOS_MAX);
    bandwidth(Long.MAX_VALUE);
    cut = false;
    packetLossProbability = 0;
    unreliable(0, 0, 0);
    corruptProbability = 0;
    breakProbability = 0;
  }

  long retransmissions() {
    return retransmissions;
  }

  /// Whether frames are waiting for bandwidth.
  boolean isTransferring() {
    return freeAtNanos > simulator.nowNanos();
  }

  boolean isCut() {
    return cut;
  }

  /// Returns the time until the last byte of a frame arrives.
  long delay(int bytes) {
    long delay = delayMin + random.nextLong(delayMax - delayMin + 1);
    if (hiccupOneIn > 0 && random.nextInt(hiccupOneIn) == 0) {
      delay += random.nextLong(hiccupMax + 1);
    }
    for (long timeout = RETRANSMIT_NANOS; occurs(packetLossProbability); timeout *= 2) {
      delay += timeout;
      retransmissions++;
    }
    if (bytesPerSecond != Long.MAX_VALUE) {
      long now = simulator.nowNanos();
      freeAtNanos = Math.max(freeAtNanos, now) + bytes * NANOS_PER_SECOND / bytesPerSecond;
      delay +=
          isFair && bytes <= SMALL_FRAME_BYTES
              ? Math.min(freeAtNanos - now, 2L * bytes * NANOS_PER_SECOND / bytesPerSecond)
              : freeAtNanos - now;
    }
    return delay;
  }

  boolean loses() {
    return occurs(lossProbability);
  }

  boolean duplicates() {
    return occurs(duplicateProbability);
  }

  boolean reorders() {
    return occurs(reorderProbability);
  }

  boolean corrupts() {
    return occurs(corruptProbability);
  }

  boolean breaks() {
    return occurs(breakProbability);
  }

  long reorderNanos() {
    return random.nextLong(REORDER_NANOS_MAX);
  }

  int nextInt(int bound) {
    return random.nextInt(bound);
  }

  private boolean occurs(double probability) {
    return probability > 0 && random.nextDouble() < probability;
  }
}
