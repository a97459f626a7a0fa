package dev.evenkeel.frontend.auth;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The request line and headers. Each character represents one byte (ISO 8859-1), so the signed
/// bytes can be reconstructed exactly.
public interface RequestHead {
  String method();

  /// Returns the path as sent, still encoded and without the query string.
  String path();

  /// Returns the query string as sent, or an empty string if there is none.
  String query();

  /// Returns the first value of a header, or null if it is absent. Names are case-insensitive.
  @Nullable String header(String name);

  /// Returns all values of a header in the order sent, or an empty list if it is absent.
  List<String> headers(String name);

  /// Returns the names of all headers. Their case is not normalized.
  Set<String> names();

  /// Whether the path belongs to one of the versions of Lambda's REST API that Evenkeel serves.
  default boolean isForLambda() {
    return path().startsWith("/2015-03-31/") || path().startsWith("/2017-03-31/");
  }
}
