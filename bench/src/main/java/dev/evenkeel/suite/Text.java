package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.Workload;
import java.util.Arrays;
import java.util.Locale;

/// Formats numbers for the report, independent of the locale.
final class Text {
  private Text() {}

  @SuppressWarnings("AnnotateFormatMethod")
  static String of(String format, Object... values) {
    return String.format(Locale.ROOT, format, values);
  }

  /// Returns the name of a workload's only operation.
  static String operation(Workload workload) {
    return switch (workload) {
      case GET -> "GetItem";
      case WRITE_ONLY -> "PutItem";
      case QUERY -> "Query";
      default -> workload.description();
    };
  }

  /// Formats the minimum and maximum of the values.
  static String range(double[] values) {
    return of(
        "%.1f–%.1f",
        Arrays.stream(values).min().orElse(Double.NaN),
        Arrays.stream(values).max().orElse(Double.NaN));
  }
}
