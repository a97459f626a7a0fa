package dev.evenkeel.frontend.http;

import dev.evenkeel.platform.telemetry.Counter;
import dev.evenkeel.platform.telemetry.LatencyHistogram;
import dev.evenkeel.platform.telemetry.Telemetry;
import java.util.concurrent.atomic.AtomicInteger;

/// The endpoint's metrics that are not specific to an operation.
final class HttpMetrics {
  final Counter accepted;
  final Counter rejected;
  final Counter receivedBytes;
  final Counter sentBytes;
  final Counter malformed;
  final Counter timeouts;
  final Counter queueRejections;
  final LatencyHistogram loopDelay;
  final AtomicInteger open = new AtomicInteger();

  HttpMetrics(Telemetry telemetry, MemoryBound bodies, MemoryBound responses) {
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
