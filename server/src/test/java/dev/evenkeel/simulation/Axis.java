package dev.evenkeel.simulation;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// The horizontal axis of a [Chart] panel.
///
/// @param step the distance between two values
/// @param length the total length, starting from 0
/// @param labels the tick labels by position
public record Axis(double step, double length, SortedMap<Double, String> labels) {
  /// Creates a time axis.
  ///
  /// @param step the time between two values
  /// @param every the time between two labels
  public static Axis time(double step, int values, double every, String unit) {
    SortedMap<Double, String> labels = new TreeMap<>();
    for (int i = 0; i * every <= step * values; i++) {
      labels.put(i * every, Math.round(i * every) + " " + unit);
    }
    return new Axis(step, step * values, labels);
  }

  /// Creates a categorical axis with one value per name.
  public static Axis of(List<String> names) {
    SortedMap<Double, String> labels = new TreeMap<>();
    for (int i = 0; i < names.size(); i++) {
      labels.put(i + 0.5, names.get(i));
    }
    return new Axis(1, names.size(), labels);
  }
}
