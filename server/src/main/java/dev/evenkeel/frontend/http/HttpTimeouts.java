package dev.evenkeel.frontend.http;

import java.time.Duration;

/// How long the endpoint waits for a client. Timeouts are accurate to about one
/// [EventLoopState#TICK].
///
/// @param idle between a response and the next request
/// @param head from a request's first byte to the end of its headers
/// @param body from the end of the headers to the end of the body
/// @param stalled for a client to read any of its pending response data
/// @param stalledUnderPressure replaces `stalled` while memory for large responses is scarce
/// @param linger for the client to close after the last response
/// @param drain for in-flight requests when the endpoint closes
public record HttpTimeouts(
    Duration idle,
    Duration head,
    Duration body,
    Duration stalled,
    Duration stalledUnderPressure,
    Duration linger,
    Duration drain) {
  /// Longer than the SDKs keep idle connections (at most 60 s), so that the client closes first.
  private static final Duration IDLE = Duration.ofMinutes(2);

  private static final Duration HEAD = Duration.ofSeconds(10);
  private static final Duration BODY = Duration.ofMinutes(1);
  private static final Duration STALLED = Duration.ofMinutes(1);
  private static final Duration STALLED_UNDER_PRESSURE = Duration.ofSeconds(5);
  private static final Duration LINGER = Duration.ofSeconds(2);
  private static final Duration DRAIN = Duration.ofSeconds(4);

  public static HttpTimeouts defaults() {
    return new HttpTimeouts(IDLE, HEAD, BODY, STALLED, STALLED_UNDER_PRESSURE, LINGER, DRAIN);
  }

  public HttpTimeouts withDrain(Duration changed) {
    return new HttpTimeouts(idle, head, body, stalled, stalledUnderPressure, linger, changed);
  }
}
