package dev.evenkeel.frontend.http;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/// The media types that the endpoint reads and writes.
final class MediaTypes {
  static final byte[] AMZ_JSON = ascii("application/x-amz-json-1.0");
  static final byte[] AMZ_JSON_1_1 = ascii("application/x-amz-json-1.1");
  static final byte[] JSON = ascii("application/json");
  static final byte[] TEXT = ascii("text/plain; charset=utf-8");
  static final byte[] XML = ascii("application/xml");
  static final byte[] QUERY_XML = ascii("text/xml");
  static final byte[] PROMETHEUS = ascii("text/plain; version=0.0.4; charset=utf-8");

  private static final String AMZ_JSON_TEXT = "application/x-amz-json-1.0";
  private static final String AMZ_JSON_1_1_TEXT = "application/x-amz-json-1.1";
  private static final String JSON_TEXT = "application/json";
  private static final String FORM_TEXT = "application/x-www-form-urlencoded";

  private MediaTypes() {}

  /// Whether this `Content-Type` is valid for an operation's request body.
  static boolean isOperation(@Nullable String contentType) {
    if (AMZ_JSON_TEXT.equals(contentType)) {
      return true;
    }
    if (contentType == null) {
      return false;
    }
    int semicolon = contentType.indexOf(';');
    String type = (semicolon < 0 ? contentType : contentType.substring(0, semicolon)).strip();
    return type.equalsIgnoreCase(AMZ_JSON_TEXT)
        || type.equalsIgnoreCase(AMZ_JSON_1_1_TEXT)
        || type.equalsIgnoreCase(JSON_TEXT);
  }

  static boolean isForm(@Nullable String contentType) {
    return contentType != null
        && contentType.regionMatches(true, 0, FORM_TEXT, 0, FORM_TEXT.length());
  }

  /// Returns the response media type for a request with this `Content-Type`.
  static byte[] forResponse(@Nullable String contentType) {
    if (contentType != null && contentType.startsWith(JSON_TEXT)) {
      return JSON;
    }
    return AMZ_JSON_1_1_TEXT.equals(contentType) ? AMZ_JSON_1_1 : AMZ_JSON;
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
