package dev.evenkeel.suite;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The latencies of consecutive requests in milliseconds. A failed request is infinitely slow.
final class Latencies {
  private final double[] millis;

  Latencies(double... millis) {
    this.millis = millis;
  }

  static Latencies of(List<Latencies> windows) {
    return new Latencies(
        windows.stream().flatMapToDouble(each -> Arrays.stream(each.millis)).toArray());
  }

  double percentile(int percent) {
    double[] sorted = millis.clone();
    Arrays.sort(sorted);
    return sorted[Math.ceilDiv(percent * sorted.length, 100) - 1];
  }

  /// Returns the p99 as it counts in ratios. Differences below 2 ms are scheduling noise.
  double flooredP99() {
    return Math.max(2, percentile(99));
  }

  double percentWithin(double limit) {
    return 100.0 * Arrays.stream(millis).filter(each -> each <= limit).count() / millis.length;
  }

  long failures() {
    return Arrays.stream(millis).filter(Double::isInfinite).count();
  }

  /// Returns every second request, starting with the given one.
  Latencies alternate(int first) {
    return new Latencies(
        IntStream.iterate(first, i -> i < millis.length, i -> i + 2)
            .mapToDouble(i -> millis[i])
            .toArray());
  }

  /// Returns the complete windows of the given number of requests.
  List<Latencies> windows(int size) {
    return IntStream.range(0, millis.length / size)
        .mapToObj(i -> new Latencies(Arrays.copyOfRange(millis, i * size, (i + 1) * size)))
        .toList();
  }

  /// Formats a percentile of each window, to show when the slow requests occurred.
  String timeline(int size, int percent) {
    return windows(size).stream()
        .map(each -> Text.of("%.1f", each.percentile(percent)))
        .collect(Collectors.joining(" ", "", " ms"));
  }
}
