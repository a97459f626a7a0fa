package dev.evenkeel.suite;

import java.util.Arrays;
import java.util.Collection;
import java.util.function.ToDoubleFunction;

/// Computes medians.
final class Median {
  private Median() {}

  /// Returns the median of `value` over a non-empty collection.
  static <T> double of(Collection<T> elements, ToDoubleFunction<T> value) {
    return of(elements.stream().mapToDouble(value).toArray());
  }

  static double of(double[] values) {
    double[] sorted = Arrays.stream(values).sorted().toArray();
    int middle = sorted.length / 2;
    return sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
  }

  /// Returns the median of the pairwise ratios `above[i] / below[i]`.
  static double ofRatios(double[] above, double[] below) {
    return of(ratios(above, below));
  }

  /// Formats the interquartile and full range of the pairwise ratios for the report.
  static String spread(double[] above, double[] below) {
    double[] ratios = ratios(above, below);
    Arrays.sort(ratios);
    int last = ratios.length - 1;
    return Text.of(
        "%d pairs, interquartile range %.2f–%.2f, range %.2f–%.2f",
        ratios.length,
        ratios[ratios.length / 4],
        ratios[last - ratios.length / 4],
        ratios[0],
        ratios[last]);
  }

  private static double[] ratios(double[] above, double[] below) {
    double[] ratios = new double[above.length];
    Arrays.setAll(ratios, i -> above[i] / below[i]);
    return ratios;
  }
}
