package dev.evenkeel.tools.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.text.SyntaxException;
import java.nio.charset.Charset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The user's options for reading a file, each of which settles one kind of doubt.
///
/// @param decimal the decimal separator in a CSV file; null if the cells must show it
/// @param kinds the column types by name: `string`, `number`, `boolean`, `binary` or `json`
/// @param format how JSON objects such as `{"N":"12"}` are read
/// @param noValue the CSV cells that count as empty, such as `N/A`
/// @param skipsUnnamed whether CSV columns without a name may be left out
/// @param allowsPartialScan whether the last page of a saved scan may be missing
public record ReadingOptions(
    Charset encoding,
    @Nullable Decimal decimal,
    Map<String, String> kinds,
    Format format,
    List<String> noValue,
    boolean skipsUnnamed,
    boolean allowsPartialScan) {
  static final ReadingOptions DEFAULT =
      new ReadingOptions(UTF_8, null, Map.of(), Format.AUTO, List.of(), false, false);

  /// Whether objects with a type descriptor are typed values or maps.
  public enum Format {
    /// Decides for each item, as [PlainJson] describes.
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

  public static Charset encoding(String name) throws SyntaxException {
    Charset found = Charset.forName(name, null);
    if (found == null) {
      throw new SyntaxException("--encoding: unknown encoding '" + name + "'");
    }
    return found;
  }

  /// Parses the values of `--types`. A column's name may itself contain commas and equals signs.
  public static Map<String, String> kinds(List<String> arguments) throws SyntaxException {
    Map<String, String> kinds = new LinkedHashMap<>();
    for (String argument : arguments) {
      for (String pair : argument.split("(?<==\\w{1,9}),", -1)) {
        int equals = pair.lastIndexOf('=');
        if (equals < 0) {
          throw new SyntaxException("--types: '" + pair + "' is not NAME=TYPE, such as zip=string");
        }
        kinds.put(pair.substring(0, equals), pair.substring(equals + 1));
      }
    }
    return kinds;
  }

  /// Formats an option for a message, so that it can be pasted into a shell.
  static String flag(String name, String value) {
    boolean isSafe = value.matches("[\\w=/.-]+");
    return "--"
        + name
        + (value.startsWith("--") ? "=" : " ")
        + (isSafe ? value : "'" + value + "'");
  }
}
