package dev.evenkeel.engine.rpc;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/// Enforces the [RpcLimits] for the calls in one direction between two nodes, on all their lanes.
/// Thread-safe.
final class CallBudget {
  private final RpcLimits limits;
  private final AtomicInteger calls = new AtomicInteger();
  private final AtomicLong bytes = new AtomicLong();

  CallBudget(RpcLimits limits) {
    this.limits = limits;
  }

  /// Counts a call, unless that would exceed a limit.
  boolean tryAcquire(int size) {
    int allCalls = calls.incrementAndGet();
    long allBytes = bytes.addAndGet(size);
    if (allCalls > limits.callsMax() || allBytes > limits.callBytesMax()) {
      release(size);
      return false;
    }
    return true;
  }

  void release(int size) {
    calls.decrementAndGet();
    bytes.addAndGet(-size);
  }
}
