package dev.evenkeel.transfer;

import java.nio.charset.Charset;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What a person says of a file, where it does not say it itself.
///
/// @param encoding null: found by what the file holds
/// @param decimal how numbers of a CSV file are written; null: with a point, unless that can be
///   mistaken
/// @param kinds of columns, by name: `text`, `number`, `truth`, `json` or `binary`
/// @param format how JSON objects such as `{"N":"12"}` are read
public record ReadingOptions(
    @Nullable Charset encoding,
    @Nullable Decimal decimal,
    Map<String, String> kinds,
    Format format) {
  /// Whether objects with a type descriptor are typed values or maps.
  public enum Format {
    /// Typed values, wherever they appear.
    AUTO,
    /// Always maps.
    PLAIN,
    /// Typed values; an item with any other attribute is rejected.
    DYNAMODB
  }

  /// The sign between whole and part.
  public enum Decimal {
    POINT,
    COMMA
  }
}
