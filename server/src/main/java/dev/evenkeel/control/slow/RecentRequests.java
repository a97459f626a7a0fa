package dev.evenkeel.control.slow;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.stream.Stream;

/// The recent requests of one [SlowRequest.Kind] in this process. Thread-safe.
///
/// A request is diagnosed shortly after it has finished, when heartbeats have brought the other
/// nodes' measurements of that time.
final class RecentRequests {

  /// Further requests are only counted, which bounds the cost of a flood.
  static final int WAITING_MAX = 300;

  private static final long WAIT_NANOS = Duration.ofMillis(2_500).toNanos();

  private final Function<SlowRequest, Cause> diagnosis;
  private final int keptMax;

  /// Guards the two queues, which are ordered by time.
  private final ReentrantLock lock = new ReentrantLock();

  private final Deque<SlowRequest> waiting = new ArrayDeque<>();
  private final Deque<Diagnosed> kept = new ArrayDeque<>();

  /// The longest request in `waiting` while that is full, otherwise −1.
  private volatile long barNanos = -1;

  /// When the latest request that is no longer kept has finished, since the epoch; 0 for none.
  private volatile long evictedMillis;

  record Diagnosed(SlowRequest slow, Cause cause) {
    long nanos() {
      return slow.request().nanos();
    }
  }

  RecentRequests(Function<SlowRequest, Cause> diagnosis, int keptMax) {
    this.diagnosis = diagnosis;
    this.keptMax = keptMax;
  }

  /// Whether a request should be added. In a flood, it must be the longest.
  boolean accepts(long nanos) {
    return nanos > barNanos;
  }

  void add(SlowRequest request) {
    lock.lock();
    try {
      if (waiting.size() == WAITING_MAX) {
        waiting.removeLast();
      }
      waiting.add(request);
      if (waiting.size() == WAITING_MAX) {
        barNanos = waiting.stream().mapToLong(each -> each.request().nanos()).max().orElseThrow();
      }
    } finally {
      lock.unlock();
    }
  }

  /// Diagnoses the requests that have waited long enough, and returns them.
  List<Diagnosed> settle(long now, boolean isLast) {
    List<Diagnosed> settled =
        copy(waiting).stream()
            .takeWhile(each -> isLast || now - each.endNanos() >= WAIT_NANOS)
            .map(this::diagnose)
            .toList();
    lock.lock();
    try {
      for (Diagnosed each : settled) {
        waiting.remove(each.slow);
        barNanos = -1;
        kept.add(each);
        if (kept.size() > keptMax) {
          evictedMillis = kept.removeFirst().slow.millis();
        }
      }
    } finally {
      lock.unlock();
    }
    return settled;
  }

  long evictedMillis() {
    return evictedMillis;
  }

  /// Returns all requests. The newest have a preliminary diagnosis.
  Stream<Diagnosed> all() {
    lock.lock();
    try {
      return Stream.concat(copy(kept).stream(), copy(waiting).stream().map(this::diagnose));
    } finally {
      lock.unlock();
    }
  }

  private Diagnosed diagnose(SlowRequest request) {
    return new Diagnosed(request, diagnosis.apply(request));
  }

  private <T> List<T> copy(Deque<T> queue) {
    lock.lock();
    try {
      return List.copyOf(queue);
    } finally {
      lock.unlock();
    }
  }
}
