package dev.evenkeel.data.expression;

import dev.evenkeel.data.model.AttributeValue;

/// Defines the ordering of strings, numbers and binaries.
public final class Ordering {
  private Ordering() {}

  static boolean isOrdered(AttributeValue.Type type) {
    return type == AttributeValue.Type.S
        || type == AttributeValue.Type.N
        || type == AttributeValue.Type.B;
  }

  /// Whether the two values can be ordered relative to each other.
  static boolean areComparable(AttributeValue left, AttributeValue right) {
    return left.type() == right.type() && isOrdered(left.type());
  }

  /// @throws IllegalArgumentException if the values are not comparable
  public static int compare(AttributeValue left, AttributeValue right) {
    return switch (left) {
      case AttributeValue.S(String a) when right instanceof AttributeValue.S(String b) ->
          compare(a, b);
      case AttributeValue.N a when right instanceof AttributeValue.N b ->
          a.value().compareTo(b.value());
      case AttributeValue.B a when right instanceof AttributeValue.B b ->
          a.value().compareTo(b.value());
      default -> throw new IllegalArgumentException(left.type() + " against " + right.type());
    };
  }

  /// Compares in UTF-8 byte order, which equals code point order. UTF-16 order differs above
  /// U+D7FF.
  private static int compare(String a, String b) {
    int length = Math.min(a.length(), b.length());
    for (int i = 0; i < length; i++) {
      char x = a.charAt(i);
      char y = b.charAt(i);
      if (x != y) {
        boolean surrogates = Character.isSurrogate(x) != Character.isSurrogate(y);
        return surrogates ? (Character.isSurrogate(x) ? 1 : -1) : Character.compare(x, y);
      }
    }
    return Integer.compare(a.length(), b.length());
  }
}
