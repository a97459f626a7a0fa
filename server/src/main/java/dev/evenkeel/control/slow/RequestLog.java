package dev.evenkeel.control.slow;

import dev.evenkeel.platform.telemetry.Field;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Logs the requests of one [SlowRequest.Kind] at a bounded rate, the longest first. Not
/// thread-safe.
final class RequestLog {
  static final int BURST = 10;

  /// After a burst, one line is written per interval.
  static final Duration INTERVAL = Duration.ofSeconds(10);

  private static final System.Logger LOGGER = System.getLogger(RequestLog.class.getName());

  /// Each line moves this forward by one interval, up to the current time.
  private long spentUntil;

  private long omitted;

  RequestLog(long now) {
    spentUntil = now - BURST * INTERVAL.toNanos();
  }

  /// @param dropped the number of further requests, which were not kept
  void write(List<RecentRequests.Diagnosed> requests, long dropped, int router, long now) {
    long credit = Math.min(now - spentUntil, BURST * INTERVAL.toNanos());
    long lines = Math.min(requests.size(), credit / INTERVAL.toNanos());
    spentUntil = now - credit + lines * INTERVAL.toNanos();
    omitted += dropped + requests.size() - lines;
    requests.stream()
        .sorted(Comparator.comparingLong(RecentRequests.Diagnosed::nanos).reversed())
        .limit(lines)
        .forEach(each -> write(each.slow(), each.cause(), router));
  }

  private void write(SlowRequest slow, Cause cause, int router) {
    List<Field> fields = new ArrayList<>();
    slow.members(router, cause).forEach((name, value) -> fields.add(Field.of(name, value)));
    slow.request()
        .stages()
        .forEach((stage, nanos) ->
            fields.add(Field.of(stage.label() + "Micros", TimeUnit.NANOSECONDS.toMicros(nanos))));
    if (omitted > 0) {
      fields.add(Field.of("omitted", omitted));
      omitted = 0;
    }
    LOGGER.log(
        System.Logger.Level.INFO,
        slow.kind().label() + " request: " + cause.message(),
        fields.toArray());
  }
}
