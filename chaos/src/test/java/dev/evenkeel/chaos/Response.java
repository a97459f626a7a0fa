package dev.evenkeel.chaos;

import dev.evenkeel.kit.Json;
import java.util.Map;

/// A complete HTTP response.
record Response(int status, String body) {
  boolean isSuccess() {
    return status == 200;
  }

  /// Whether the status is 5xx, in which case a write may or may not have been applied.
  boolean isServerError() {
    return status >= 500;
  }

  boolean isConditionFailed() {
    return status == 400 && body.contains("ConditionalCheckFailedException");
  }

  /// Whether this is a server error or throttling. A node throttles requests when its machine is
  /// overloaded, even if throughput limits are off.
  boolean isRetryable() {
    return isServerError()
        || isError("ThrottlingException")
        || isError("ProvisionedThroughputExceededException");
  }

  /// Fails the test unless an SDK would retry the request.
  void assertRetryable() {
    if (!isRetryable()) {
      throw new AssertionError("refused for no reason: " + this);
    }
  }

  /// Whether this is an error with the given name.
  boolean isError(String name) {
    return status >= 400 && body.contains("#" + name + "\"");
  }

  Map<?, ?> json() {
    return Json.strings(body);
  }
}
