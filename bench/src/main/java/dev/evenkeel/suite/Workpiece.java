package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.BenchFailure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One feature through one interface, for the [Survey].
///
/// @param name includes the size of the small input
/// @param floorName what `floor` does; empty without it
/// @param floor the least that the work could cost on the same server; null compares with Dynoxide
record Workpiece(String name, Setup work, String floorName, @Nullable Setup floor) {
  /// A server, and the checkout whose commands and plugins are used with it.
  record Subject(Plan plan, Server server) {
    String endpoint() {
      return "http://127.0.0.1:" + server.port();
    }
  }

  /// Creates the input, which is not timed.
  interface Setup {
    /// @param table an unused name
    /// @param scale 1 or 10
    Trial prepare(Subject subject, String table, int scale) throws IOException, BenchFailure;
  }

  /// Does the work once more.
  interface Trial {
    double millis() throws IOException, BenchFailure;
  }

  interface Step {
    void run() throws IOException, BenchFailure;
  }

  private static final long REPEAT_NANOS = 100_000_000;

  static Workpiece besidePeer(String name, Setup work) {
    return new Workpiece(name, work, "", null);
  }

  static double millis(Step step) throws IOException, BenchFailure {
    long start = System.nanoTime();
    step.run();
    return (System.nanoTime() - start) / 1e6;
  }

  /// Returns a trial that gives the median time of a short step, after a warm-up.
  static Trial repeated(Subject subject, Step step) throws IOException, BenchFailure {
    medianMillis(step, subject.plan.round().toNanos() / 5);
    return () -> medianMillis(step, REPEAT_NANOS);
  }

  private static double medianMillis(Step step, long nanos) throws IOException, BenchFailure {
    List<Double> times = new ArrayList<>();
    for (long start = System.nanoTime(); System.nanoTime() - start < nanos; ) {
      times.add(millis(step));
    }
    return Median.of(times, Double::doubleValue);
  }
}
