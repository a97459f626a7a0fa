package dev.evenkeel.control.testing;

import java.util.HexFormat;

/// Keeps users' data from acting as commands in a terminal.
final class PlainText {
  private PlainText() {}

  /// Replaces line breaks by spaces, and other control characters by their JSON escapes.
  static String line(String text) {
    StringBuilder plain = new StringBuilder(text.length());
    for (int i = 0; i < text.length(); i++) {
      char each = text.charAt(i);
      if (each == '\n' || each == '\r' || each == '\t') {
        plain.append(' ');
      } else if (Character.isISOControl(each) || Character.getType(each) == Character.FORMAT) {
        plain.append("\\u").append(HexFormat.of().toHexDigits(each));
      } else {
        plain.append(each);
      }
    }
    return plain.toString();
  }

  static String cut(String text, int charsMax) {
    if (text.length() <= charsMax) {
      return text;
    }
    boolean splitsPair = Character.isLowSurrogate(text.charAt(charsMax));
    return text.substring(0, splitsPair ? charsMax - 1 : charsMax) + "…";
  }
}
