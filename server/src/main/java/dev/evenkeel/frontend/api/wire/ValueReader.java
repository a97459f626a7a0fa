package dev.evenkeel.frontend.api.wire;

import tools.jackson.core.JsonParser;

/// A custom parser for a JSON value.
///
/// @param <T> the type of the parsed value
@FunctionalInterface
public interface ValueReader<T> {
  /// Reads the object or list that starts at the parser's current token and leaves the parser at
  /// its last token.
  ///
  /// A ValidationException is deferred until the value is accessed; see [Members]. When throwing
  /// one, the reader may leave the parser anywhere inside the value.
  ///
  /// @throws dev.evenkeel.data.model.ApiException a SerializationException for a wrong JSON type,
  ///   or a ValidationException for invalid content
  T read(JsonParser parser);
}
