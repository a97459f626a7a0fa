package dev.evenkeel.frontend.http;

import dev.evenkeel.data.model.Limits;

/// Limits on the resources that clients can consume, individually and together.
///
/// @param connectionsMax the number of open connections; further ones get a 503 and are closed
/// @param pipelinedMax the number of in-flight requests per connection
/// @param lineBytesMax the size of the request line, and separately of all headers together
/// @param bodyBytesMax the size of one request body, both before and after decompression
/// @param bodyMemoryBytesMax the total size of large request bodies being received or processed
/// @param responseMemoryBytesMax the total size of large responses being built or sent
public record HttpLimits(
    int connectionsMax,
    int pipelinedMax,
    int lineBytesMax,
    int bodyBytesMax,
    long bodyMemoryBytesMax,
    long responseMemoryBytesMax) {
  private static final int CONNECTIONS = 10_000;
  private static final int PIPELINED = 32;
  private static final int LINE_BYTES = 16 * 1024;
  private static final int HEAP_SHARE = 4;

  /// Returns the default limits: a quarter of the heap for large responses, and another quarter for
  /// large request bodies, but always enough for two of maximum size.
  public static HttpLimits defaults() {
    long share = Runtime.getRuntime().maxMemory() / HEAP_SHARE;
    long bodies = Math.max(share, 2L * Limits.BODY_BYTES_MAX);
    return new HttpLimits(CONNECTIONS, PIPELINED, LINE_BYTES, Limits.BODY_BYTES_MAX, bodies, share);
  }

  public HttpLimits withConnectionsMax(int changed) {
    return new HttpLimits(
        changed,
        pipelinedMax,
        lineBytesMax,
        bodyBytesMax,
        bodyMemoryBytesMax,
        responseMemoryBytesMax);
  }
}
