package dev.evenkeel.chaos.soak;

import dev.evenkeel.chaos.soak.Samples.Sample;
import dev.evenkeel.guarantees.Period;
import dev.evenkeel.tools.gameday.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Evaluates the [Samples] of a run, and compares its last quarter with the second.
final class Growth {
  private static final double GROWTH_MAX = 1.1;

  /// An archive holds the writes of the last 6 to 25 minutes, depending on when each partition took
  /// its snapshots, so its size swings by a quarter. A leak shows in the age of its objects.
  ///
  /// The catalogue swings as much, because about half of it describes recent jobs, deleted tables
  /// and alarms. `BoundedGrowthTest` checks it under an even load.
  private static final double SWINGING_GROWTH_MAX = 1.3;

  private static final Duration OBJECT_AGE_MAX = Soak.RETENTION.multipliedBy(6);

  /// The directories whose objects last as long as a process or a cluster.
  private static final Set<String> LASTING = Set.of("archives", "writers", "keys", "encryption");

  /// A shorter run has not reached its steady state in the second quarter.
  private static final Duration LENGTH_MIN = Duration.ofHours(1);

  /// The capacities of the caches that take longer than a run to fill, by the class of their
  /// entries.
  private static final Map<String, Long> CAPACITIES =
      Map.of("engine.storage.EmptyRanges$Known", 4_096L);

  private Growth() {}

  static List<Result.Check> checks(Samples samples) {
    Period run = samples.period();
    List<Result.Check> checks = new ArrayList<>();
    // A fault can prevent a sample of the catalogue. A series without any must fail.
    Set<String> names =
        new TreeSet<>(List.of(Samples.catalogue("east"), Samples.catalogue("west")));
    names.addAll(samples.totals());
    names.forEach(name -> checks.add(check(name, samples.of(name), run)));
    double peak = max(samples.of(Samples.PEAK).stream());
    checks.add(
        new Result.Check(
            "Peak resident memory",
            verdict(peak > Region.MEMORY_MEGABYTES, run),
            "%.0f of %d MB".formatted(peak, Region.MEMORY_MEGABYTES)));
    List<String> growing =
        samples.select(
            Samples.INSTANCES, (name, counts) -> keepsGrowing(excess(name, counts), run));
    checks.add(
        new Result.Check(
            "Objects on the heap",
            verdict(!growing.isEmpty(), run),
            growing.size() + " classes have ever more instances\n" + String.join("\n", growing)));
    List<String> old = samples.select(Samples.AGE, Growth::isTooOld);
    checks.add(
        new Result.Check(
            "Age of archive objects",
            verdict(!old.isEmpty(), run),
            "%d were kept for over %d minutes\n%s"
                .formatted(old.size(), OBJECT_AGE_MAX.toMinutes(), String.join("\n", old))));
    return checks;
  }

  /// Returns the instances of a class beyond the capacity of its cache.
  ///
  /// @param name the class, followed by a space and its node
  private static List<Sample> excess(String name, List<Sample> counts) {
    long capacity = CAPACITIES.getOrDefault(name.substring(0, name.indexOf(' ')), 0L);
    return counts.stream()
        .map(each -> new Sample(each.time(), Math.max(0, each.value() - capacity)))
        .toList();
  }

  private static boolean isTooOld(String object, List<Sample> ages) {
    return max(ages.stream()) > OBJECT_AGE_MAX.toSeconds()
        && Stream.of(object.split("/")).noneMatch(LASTING::contains);
  }

  private static double max(Stream<Sample> samples) {
    return samples.mapToDouble(Sample::value).max().orElse(0);
  }

  /// Finds leaks that are too small to show in the size of the heap.
  private static boolean keepsGrowing(List<Sample> samples, Period run) {
    // A class has no samples until its first instance appears.
    if (in(2, samples, run).findAny().isEmpty()) {
      return false;
    }
    double before = max(in(1, samples, run));
    return in(3, samples, run).mapToDouble(Sample::value).min().orElse(0) > 1.25 * before + 50;
  }

  private static Result.Check check(String name, List<Sample> samples, Period run) {
    double[] levels =
        IntStream.range(0, 4).mapToDouble(i -> level(name, in(i, samples, run))).toArray();
    double ratio = levels[3] / levels[1];
    return new Result.Check(
        name,
        verdict(
            Double.isNaN(ratio)
                || ratio
                    > (name.matches("(Archive|Catalogue).*") ? SWINGING_GROWTH_MAX : GROWTH_MAX),
            run),
        String.format(
            Locale.ROOT,
            "the last quarter has %.2f times the level of the second (by quarter: %.0f, %.0f, %.0f, %.0f)",
            ratio,
            levels[0],
            levels[1],
            levels[2],
            levels[3]));
  }

  private static Result.Verdict verdict(boolean hasGrown, Period run) {
    return run.to() - run.from() < TimeUnit.MICROSECONDS.convert(LENGTH_MIN)
        ? Result.Verdict.INCOMPLETE
        : hasGrown ? Result.Verdict.FAILED : Result.Verdict.PASSED;
  }

  private static Stream<Sample> in(int quarter, List<Sample> samples, Period run) {
    long length = run.to() - run.from() + 1;
    return samples.stream().filter(each -> 4 * (each.time() - run.from()) / length == quarter);
  }

  /// A quarter may be shorter than a cycle of faults. Some faults change the cost of a request many
  /// times over, and a running job adds a quarter to the heap, so those series use the median.
  ///
  /// The disk usage can quadruple for a few minutes. A leak also raises its troughs, so that series
  /// uses the tenth percentile.
  private static double level(String name, Stream<Sample> samples) {
    double[] values = samples.mapToDouble(Sample::value).sorted().toArray();
    if (values.length == 0) {
      return Double.NaN;
    }
    if (name.startsWith("Disk")) {
      return values[values.length / 10];
    }
    return name.equals(Samples.CPU) || name.startsWith(Samples.HEAP)
        ? values[values.length / 2]
        : Arrays.stream(values).average().orElseThrow();
  }
}
