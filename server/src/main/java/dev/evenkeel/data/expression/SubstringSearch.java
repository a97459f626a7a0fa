package dev.evenkeel.data.expression;

import static java.nio.charset.StandardCharsets.UTF_8;

/// Substring search in strings and byte arrays. Uses the Knuth-Morris-Pratt algorithm, so the
/// running time is linear for any input.
final class SubstringSearch {
  /// Patterns up to this length use a naive search, which needs only a few comparisons per
  /// position.
  private static final int SHORT_CHARS_MAX = 8;

  private SubstringSearch() {}

  /// Searching the UTF-8 bytes is safe, because one character's encoding never starts inside
  /// another's.
  static boolean contains(String text, String pattern) {
    return pattern.length() <= SHORT_CHARS_MAX
        ? text.contains(pattern)
        : pattern.length() <= text.length()
            && contains(text.getBytes(UTF_8), pattern.getBytes(UTF_8));
  }

  static boolean contains(byte[] bytes, byte[] pattern) {
    if (pattern.length == 0 || pattern.length > bytes.length) {
      return pattern.length == 0;
    }
    int[] borders = borders(pattern);
    int matched = 0;
    for (byte next : bytes) {
      matched = extended(pattern, borders, matched, next);
      if (matched == pattern.length) {
        return true;
      }
    }
    return false;
  }

  /// Computes the failure function: for each prefix of the pattern, the length of its longest
  /// proper suffix that is also a prefix.
  private static int[] borders(byte[] pattern) {
    int[] borders = new int[pattern.length + 1];
    int border = 0;
    for (int length = 2; length <= pattern.length; length++) {
      border = extended(pattern, borders, border, pattern[length - 1]);
      borders[length] = border;
    }
    return borders;
  }

  /// Returns the length of the matched prefix after consuming `next`, given that `matched` bytes
  /// matched before.
  private static int extended(byte[] pattern, int[] borders, int matched, byte next) {
    int length = matched;
    while (length > 0 && pattern[length] != next) {
      length = borders[length];
    }
    return pattern[length] == next ? length + 1 : length;
  }
}
