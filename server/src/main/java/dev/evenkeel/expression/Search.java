package dev.evenkeel.expression;

import static java.nio.charset.StandardCharsets.UTF_8;

/// Substring search in strings and byte arrays. Uses the Knuth-Morris-Pratt algorithm, so the
/// running time is linear for any input.
final class Search {
  /// Patterns up to this length use a naive search, which needs only a few comparisons per
  /// position.
  private static final int SHORT_CHARS_MAX = 8;

  private Search() {}

  /// Searching the UTF-8 bytes is safe, because one character's encoding never starts inside
  /// another's.
  static boolean contains(String text, String part) {
    return part.length() <= SHORT_CHARS_MAX
        ? text.contains(part)
        : part.length() <= text.length() && contains(text.getBytes(UTF_8), part.getBytes(UTF_8));
  }

  static boolean contains(byte[] bytes, byte[] part) {
    if (part.length == 0 || part.length > bytes.length) {
      return part.length == 0;
    }
    int[] borders = borders(part);
    int matched = 0;
    for (byte next : bytes) {
      matched = extended(part, borders, matched, next);
      if (matched == part.length) {
        return true;
      }
    }
    return false;
  }

  /// Computes the failure function: for each prefix of the pattern, the length of its longest
  /// proper suffix that is also a prefix.
  private static int[] borders(byte[] part) {
    int[] borders = new int[part.length + 1];
    int border = 0;
    for (int length = 2; length <= part.length; length++) {
      border = extended(part, borders, border, part[length - 1]);
      borders[length] = border;
    }
    return borders;
  }

  /// Returns the length of the matched prefix after consuming `next`, given that `matched` bytes
  /// matched before.
  private static int extended(byte[] part, int[] borders, int matched, byte next) {
    int length = matched;
    while (length > 0 && part[length] != next) {
      length = borders[length];
    }
    return part[length] == next ? length + 1 : length;
  }
}
