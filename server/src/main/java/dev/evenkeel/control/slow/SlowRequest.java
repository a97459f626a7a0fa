package dev.evenkeel.control.slow;

import dev.evenkeel.cluster.message.SlowRequestMessage;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.platform.telemetry.RequestRecord;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// A request that was slow, failed or was throttled.
///
/// @param millis when it finished, since the epoch
/// @param endNanos the same on the monotonic clock
/// @param traceId empty if the client sent none
record SlowRequest(Kind kind, long millis, long endNanos, String traceId, RequestRecord request) {
  /// Each kind has its own memory and log budget, so that a flood of one does not hide the others.
  enum Kind {
    SLOW,
    FAILED,
    THROTTLED;

    String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  boolean matches(SlowRequestMessage.Find query, long now) {
    return now - endNanos <= TimeUnit.SECONDS.toNanos(query.seconds())
        && (query.table().isEmpty() || request.names(query.table()))
        && Stream.of(request.id(), traceId)
            .anyMatch(id -> id.regionMatches(true, 0, query.id(), 0, query.id().length()));
  }

  /// Returns the members that the log and the admin API share, without those that do not apply.
  SequencedMap<String, Object> members(int router, Cause cause) {
    RequestRecord.Call call = request.call();
    SequencedMap<String, Object> all = new LinkedHashMap<>();
    all.put("requestId", request.id());
    all.put("traceId", traceId);
    all.put("finished", Instant.ofEpochMilli(millis).toString());
    all.put("operation", request.operation());
    all.put("table", request.table());
    all.put("status", request.status());
    all.put("error", request.error());
    all.put("reason", call.failure());
    all.put("cause", cause.kind().label());
    all.put("node", cause.node());
    all.put("router", router);
    all.put("replica", call.replica());
    all.put("acceptor", call.acceptor());
    all.values().removeIf(value -> value.equals("") || value.equals(0));
    if (call.partition() >= 0) {
      all.put("partition", call.partition());
    }
    if (request.entries().scanned() + request.entries().skipped() > 0) {
      all.put("scanned", request.entries().scanned());
      all.put("skipped", request.entries().skipped());
      all.put("returned", request.entries().returned());
    }
    all.put("micros", TimeUnit.NANOSECONDS.toMicros(request.nanos()));
    return all;
  }

  String toJson(int router, Cause cause) {
    JsonOut out = JsonOut.start();
    members(router, cause)
        .forEach((name, value) -> {
          if (value instanceof Number number) {
            out.number(name, number.longValue());
          } else {
            out.string(name, value.toString());
          }
        });
    out.string("kind", kind.label()).string("message", cause.message()).array("stages");
    request
        .stages()
        .forEach((stage, nanos) ->
            out.object()
                .string("stage", stage.label())
                .number("micros", TimeUnit.NANOSECONDS.toMicros(nanos))
                .end());
    return out.endArray().toText();
  }
}
