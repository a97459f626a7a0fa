package dev.evenkeel.tools.transfer;

import java.nio.charset.Charset;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The user's options for reading a file, which override automatic detection.
///
/// @param encoding the character encoding, or null to detect it
/// @param decimal the decimal separator in a CSV file; null means a point, unless that is ambiguous
/// @param kinds the column types by name: `string`, `number`, `boolean`, `binary` or `json`
/// @param format how JSON objects such as `{"N":"12"}` are read
public record ReadingOptions(
    @Nullable Charset encoding,
    @Nullable Decimal decimal,
    Map<String, String> kinds,
    Format format) {
  /// Whether objects with a type descriptor are typed values or maps.
  public enum Format {
    /// Reads such objects as typed values, wherever they appear.
    AUTO,
    /// Always reads such objects as maps.
    PLAIN,
    /// Requires typed values, and rejects an item that has any other attribute.
    DYNAMODB
  }

  /// The decimal separator.
  public enum Decimal {
    POINT,
    COMMA
  }
}
