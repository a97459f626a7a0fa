package dev.evenkeel.frontend.http;

import dev.evenkeel.platform.telemetry.Counter;
import dev.evenkeel.platform.telemetry.LatencyHistogram;
import dev.evenkeel.platform.telemetry.Telemetry;
import java.util.concurrent.atomic.AtomicInteger;

/// The endpoint's metrics that are not specific to an operation.
final class HttpMetrics {
  volatile Counter accepted;
  volatile Counter rejected;
  volatile Counter receivedBytes;
  volatile Counter sentBytes;
  volatile Counter malformed;
  volatile Counter timeouts;
  volatile Counter queueRejections;
  volatile LatencyHistogram loopDelay;
  final AtomicInteger open = new AtomicInteger();

  private final MemoryBound bodies;
  private final MemoryBound responses;

  HttpMetrics(Telemetry telemetry, MemoryBound bodies, MemoryBound responses) {
    this.bodies = bodies;
    this.responses = responses;
    countIn(telemetry);
  }

  /// Registers the metrics. From now on, they are counted only there.
  void countIn(Telemetry telemetry) {
    accepted = telemetry.counter("http.connections.accepted", "Connections accepted.");
    rejected =
        telemetry.counter(
            "http.connections.refused", "Connections rejected because of the connection limit.");
    receivedBytes = telemetry.counter("http.received.bytes", "Request body bytes received.");
    sentBytes = telemetry.counter("http.sent.bytes", "Response bytes sent, including headers.");
    malformed = telemetry.counter("http.malformed", "Malformed HTTP requests.");
    timeouts =
        telemetry.counter("http.timeouts", "Connections closed because the client timed out.");
    queueRejections =
        telemetry.counter(
            "http.queue.rejections",
            "Requests rejected because too many were waiting for their table.");
    loopDelay = telemetry.loopDelay("http");
    telemetry.gauge("http.connections", "Open connections.", open::get);
    telemetry.gauge(
        "http.body.memory.bytes", "Memory held by large request bodies.", bodies::bytes);
    telemetry.gauge(
        "http.answer.memory.bytes", "Memory held by large responses.", responses::bytes);
  }
}
