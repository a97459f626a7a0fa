package dev.evenkeel.cli;

import java.util.Collection;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Suggests a correction for a mistyped name.
final class Nearest {
  private Nearest() {}

  /// Returns the name with the smallest edit distance from `typed`, or null if none is close
  /// enough.
  static @Nullable String to(String typed, Collection<String> names) {
    int fewest = 1 + Math.max(1, (typed.length() + 1) / 3);
    String nearest = null;
    for (String name : names) {
      int changes = changes(typed.toLowerCase(Locale.ROOT), name.toLowerCase(Locale.ROOT));
      if (changes < fewest) {
        fewest = changes;
        nearest = name;
      }
    }
    return nearest;
  }

  /// Returns the Levenshtein distance.
  private static int changes(String from, String to) {
    int[] above = new int[to.length() + 1];
    for (int column = 0; column <= to.length(); column++) {
      above[column] = column;
    }
    for (int row = 1; row <= from.length(); row++) {
      int[] current = new int[to.length() + 1];
      current[0] = row;
      for (int column = 1; column <= to.length(); column++) {
        int replaced = from.charAt(row - 1) == to.charAt(column - 1) ? 0 : 1;
        current[column] =
            Math.min(
                above[column - 1] + replaced, 1 + Math.min(above[column], current[column - 1]));
      }
      above = current;
    }
    return above[to.length()];
  }
}
