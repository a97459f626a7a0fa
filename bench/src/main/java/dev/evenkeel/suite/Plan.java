package dev.evenkeel.suite;

import java.nio.file.Path;
import java.time.Duration;

/// The durations and table sizes of a benchmark run.
///
/// @param root the repository root
/// @param work the directory for data, logs and the report; must be on the disk to be measured
/// @param starts the number of server starts in the startup benchmark
/// @param warmup the warm-up time for each process and operation
/// @param rounds the number of rounds per comparison
/// @param round the duration of a round
/// @param halfLoad the duration of the runs at half load
/// @param fewItems the number of items in the small table
/// @param manyItems the number of items in the large table
/// @param smallItems the number of items in the scanned table
record Plan(
    Path root,
    Path work,
    int starts,
    Duration warmup,
    int rounds,
    Duration round,
    Duration halfLoad,
    long fewItems,
    long manyItems,
    long smallItems) {

  /// The number of rounds for a comparison with high variance.
  static final int PAIRS = 15;

  /// Returns the most accurate plan.
  static Plan full(Path root, Path work) {
    return new Plan(
        root,
        work,
        9,
        Duration.ofSeconds(25),
        7,
        Duration.ofSeconds(5),
        Duration.ofSeconds(20),
        10_000,
        1_000_000,
        500_000);
  }

  /// Returns a plan with fewer and shorter rounds, which is less accurate.
  static Plan quick(Path root, Path work) {
    return new Plan(
        root,
        work,
        3,
        Duration.ofSeconds(6),
        3,
        Duration.ofSeconds(2),
        Duration.ofSeconds(5),
        10_000,
        100_000,
        100_000);
  }

  /// Returns the number of rounds for a slow comparison with high variance.
  int longPairs() {
    return 2 * rounds + 1;
  }

  /// Returns a copy that runs the executable of another checkout.
  Plan in(Path checkout) {
    return new Plan(
        checkout, work, starts, warmup, rounds, round, halfLoad, fewItems, manyItems, smallItems);
  }

  /// Returns a copy with the given number of rounds per comparison.
  Plan withRounds(int count) {
    return withRounds(count, round);
  }

  Plan withWarmup(Duration length) {
    return new Plan(
        root, work, starts, length, rounds, round, halfLoad, fewItems, manyItems, smallItems);
  }

  Plan withRounds(int count, Duration length) {
    return new Plan(
        root, work, starts, warmup, count, length, halfLoad, fewItems, manyItems, smallItems);
  }
}
