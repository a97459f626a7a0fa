package dev.evenkeel.config;

import java.util.Collection;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Suggests a correction for a mistyped name.
public final class Suggestions {
  private Suggestions() {}

  /// Returns the name with the smallest edit distance from `typed`, or null if none is close
  /// enough.
  public static @Nullable String closest(String typed, Collection<String> names) {
    int minDistance = 1 + Math.max(1, (typed.length() + 1) / 3);
    String nearest = null;
    for (String name : names) {
      int distance = editDistance(typed.toLowerCase(Locale.ROOT), name.toLowerCase(Locale.ROOT));
      if (distance < minDistance) {
        minDistance = distance;
        nearest = name;
      }
    }
    return nearest;
  }

  /// Returns the Levenshtein distance.
  private static int editDistance(String from, String to) {
    int[] previous = new int[to.length() + 1];
    for (int column = 0; column <= to.length(); column++) {
      previous[column] = column;
    }
    for (int row = 1; row <= from.length(); row++) {
      int[] current = new int[to.length() + 1];
      current[0] = row;
      for (int column = 1; column <= to.length(); column++) {
        int replaced = from.charAt(row - 1) == to.charAt(column - 1) ? 0 : 1;
        current[column] =
            Math.min(
                previous[column - 1] + replaced,
                1 + Math.min(previous[column], current[column - 1]));
      }
      previous = current;
    }
    return previous[to.length()];
  }
}
