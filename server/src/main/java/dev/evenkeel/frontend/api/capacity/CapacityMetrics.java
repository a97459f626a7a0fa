package dev.evenkeel.frontend.api.capacity;

import dev.evenkeel.platform.telemetry.Counter;
import dev.evenkeel.platform.telemetry.Telemetry;
import java.util.EnumMap;
import java.util.Map;

/// Counts consumed capacity and throttling events across all tables, using CloudWatch's metric
/// names.
///
/// Source: [Metrics and
/// dimensions](https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/metrics-dimensions.html)
final class CapacityMetrics {
  private final Side reads;
  private final Side writes;
  private final Counter throttled;

  CapacityMetrics(Telemetry telemetry) {
    reads = new Side(telemetry, "Read");
    writes = new Side(telemetry, "Write");
    throttled = counter(telemetry, "ThrottledRequests");
  }

  /// The counters for either reads or writes.
  private static final class Side {
    final Counter consumed;
    final Counter events;
    final Map<Throttle, Counter> causes = new EnumMap<>(Throttle.class);

    Side(Telemetry telemetry, String name) {
      consumed =
          telemetry.counter(
              "capacity.consumed.half.units",
              "Capacity consumed on tables and indexes, in half units.",
              "metric",
              "Consumed" + name + "CapacityUnits");
      events = counter(telemetry, name + "ThrottleEvents");
      for (Throttle cause : Throttle.values()) {
        causes.put(cause, counter(telemetry, name + cause.metric() + "ThrottleEvents"));
      }
    }
  }

  private static Counter counter(Telemetry telemetry, String metric) {
    return telemetry.counter(
        "capacity.throttles", "Throttled requests, by CloudWatch metric name.", "metric", metric);
  }

  private Side side(boolean isWrite) {
    return isWrite ? writes : reads;
  }

  void consumed(boolean isWrite, long halves) {
    side(isWrite).consumed.add(halves);
  }

  void throttled(Throttle cause, boolean isWrite) {
    Side side = side(isWrite);
    side.events.increment();
    Counter ofCause = side.causes.get(cause);
    if (ofCause != null) {
      ofCause.increment();
    }
  }

  /// Counts one throttled request, regardless of how many of its items were throttled.
  void throttledRequest() {
    throttled.increment();
  }
}
