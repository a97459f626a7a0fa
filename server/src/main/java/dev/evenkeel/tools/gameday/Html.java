package dev.evenkeel.tools.gameday;

import java.util.Locale;
import java.util.stream.Stream;

/// Builds HTML and SVG in which all values are escaped.
final class Html {
  private final StringBuilder out = new StringBuilder();

  /// Appends markup. Arguments other than numbers and other [Html] objects are escaped.
  @SuppressWarnings("AnnotateFormatMethod")
  Html add(String markup, Object... arguments) {
    Object[] safe =
        Stream.of(arguments)
            .map(each ->
                each instanceof Number || each instanceof Html ? each : escape(each.toString()))
            .toArray();
    out.append(String.format(Locale.ROOT, markup, safe));
    return this;
  }

  private static String escape(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;")
        .replace("'", "&#39;");
  }

  @Override
  public String toString() {
    return out.toString();
  }
}
