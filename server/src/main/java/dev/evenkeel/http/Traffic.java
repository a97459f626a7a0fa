package dev.evenkeel.http;

import dev.evenkeel.telemetry.Counter;
import dev.evenkeel.telemetry.Telemetry;
import java.util.concurrent.atomic.AtomicInteger;

/// The endpoint's metrics that are not specific to an operation.
final class Traffic {
  final Counter accepted;
  final Counter refused;
  final Counter receivedBytes;
  final Counter sentBytes;
  final Counter malformed;
  final Counter timeouts;
  final AtomicInteger open = new AtomicInteger();

  Traffic(Telemetry telemetry, MemoryBound bodies, MemoryBound answers) {
    accepted = telemetry.counter("http.connections.accepted", "Connections accepted.");
    refused = telemetry.counter("http.connections.refused", "Connections rejected because of the connection limit.");
    receivedBytes = telemetry.counter("http.received.bytes", "Request body bytes received.");
    sentBytes = telemetry.counter("http.sent.bytes", "Response bytes sent, including headers.");
    malformed = telemetry.counter("http.malformed", "Malformed HTTP requests.");
    timeouts = telemetry.counter("http.timeouts", "Connections closed because the client timed out.");
    telemetry.gauge("http.connections", "Open connections.", open::get);
    telemetry.gauge("http.body.memory.bytes", "Memory held by large request bodies.", bodies::bytes);
    telemetry.gauge("http.answer.memory.bytes", "Memory held by large responses.", answers::bytes);
  }
}
