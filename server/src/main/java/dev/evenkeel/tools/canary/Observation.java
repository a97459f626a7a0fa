package dev.evenkeel.tools.canary;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.JsonText;

/// The outcome of a request or probe. See `docs/reference/client-reports.md`.
///
/// @param kind `call`, `attempt` or `probe`
/// @param leader the node that led the probed partition, or 0 if unknown
/// @param error the cause, or empty on success
/// @param status the HTTP status, or 0 if there was no valid response
record Observation(
    String kind,
    String operation,
    String endpoint,
    int leader,
    String error,
    int status,
    long micros) {
  static final String TIMEOUT = "Timeout";
  static final String CONNECTION_ERROR = "ConnectionError";

  AttributeValue toJson(long ageSeconds, long count) {
    return JsonText.object(
        "Kind",
        kind,
        "Operation",
        operation,
        "Endpoint",
        endpoint,
        "Leader",
        leader,
        "Error",
        error,
        "Status",
        status,
        "Micros",
        micros,
        "AgeSeconds",
        ageSeconds,
        "Count",
        count);
  }
}
