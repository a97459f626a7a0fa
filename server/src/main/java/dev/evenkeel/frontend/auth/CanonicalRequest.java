package dev.evenkeel.frontend.auth;

import java.util.List;

/// Builds the canonical request, the text from which a request's signature is computed.
///
/// Source: [Create a canonical
/// request](https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_sigv-create-signed-request.html#create-canonical-request)
final class CanonicalRequest {
  private static final int TEXT_CHARS = 1024;

  private CanonicalRequest() {}

  /// Returns the canonical request. Each character represents one byte.
  ///
  /// @param bodyHash the SHA-256 of the body in lowercase hexadecimal
  static String of(RequestHead head, List<String> signedHeaders, String bodyHash) {
    StringBuilder text = new StringBuilder(TEXT_CHARS);
    text.append(head.method()).append('\n');
    text.append(QueryParameters.encodePath(head.path())).append('\n');
    if (!head.query().isEmpty()) {
      text.append(QueryParameters.parse(head.query()).canonical());
    }
    text.append('\n');
    for (String name : signedHeaders) {
      text.append(name).append(':');
      appendValues(text, head.headers(name));
      text.append('\n');
    }
    text.append('\n');
    for (int header = 0; header < signedHeaders.size(); header++) {
      text.append(header == 0 ? "" : ";").append(signedHeaders.get(header));
    }
    return text.append('\n').append(bodyHash).toString();
  }

  private static void appendValues(StringBuilder text, List<String> values) {
    for (int at = 0; at < values.size(); at++) {
      if (at > 0) {
        text.append(',');
      }
      collapse(text, values.get(at));
    }
  }

  /// Appends the value, trimmed and with each run of spaces collapsed to a single space.
  private static void collapse(StringBuilder text, String value) {
    if (value.indexOf("  ") < 0) {
      text.append(value.strip());
      return;
    }
    boolean space = false;
    String stripped = value.strip();
    for (int at = 0; at < stripped.length(); at++) {
      char character = stripped.charAt(at);
      if (character != ' ' || !space) {
        text.append(character);
      }
      space = character == ' ';
    }
  }
}
