package dev.evenkeel.frontend.api;

import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.ResponseBuffer;
import java.util.Map;

/// The response to one request, ready to send.
///
/// @param status the HTTP status
/// @param content the body, as `application/x-amz-json-1.0`; the receiver takes ownership
/// @param error the error name without its prefix, as used in metrics; empty on success
/// @param audited what the audit log records about a change, beside the request's parameters
public record Response(
    int status, ResponseBuffer content, String error, Map<String, String> audited) {
  private static final byte[] EMPTY = {};

  public Response(int status, ResponseBuffer content, String error) {
    this(status, content, error, Map.of());
  }

  /// @param body the array that holds the body; no other code may modify it
  /// @param length the number of valid bytes in `body`
  public Response(int status, byte[] body, int length, String error) {
    this(status, ResponseBuffer.of(body, length), error);
  }

  /// Finishes the JSON object in `out` and returns it as a successful response.
  public static Response ok(JsonOut out) {
    return of(200, "", out);
  }

  static Response of(int status, String error, JsonOut out) {
    return new Response(status, out.finish().body(), error);
  }

  /// Returns a successful response with no body.
  public static Response empty() {
    return new Response(200, EMPTY, 0, "");
  }

  public Response withAudited(Map<String, String> parameters) {
    return new Response(status, content, error, parameters);
  }

  /// Returns a copy of the whole body.
  public byte[] body() {
    return content.copy();
  }

  public int length() {
    return content.length();
  }
}
