package dev.evenkeel.chaos.soak;

import dev.evenkeel.guarantees.Period;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/// The measurements of a run, by the name of their series. Each line of their file has a time, a
/// name and a value, separated by tabs.
record Samples(Map<String, List<Sample>> series) {
  static final String FILE = "samples.tsv";

  /// Its first and last sample delimit the measured period.
  static final String PERIOD = "Measured period";

  static final String PEAK = "Peak resident memory, MB";
  static final String CPU = "CPU time per request in the west, µs";
  static final String HEAP = "Heap";

  /// Precedes a class and its node.
  static final String INSTANCES = "Instances of ";

  /// Precedes the path of an archived object.
  static final String AGE = "Age in seconds of ";

  /// @param time on the clients' clock, in µs
  record Sample(long time, double value) {}

  static String catalogue(String region) {
    return "Catalogue in the " + region + ", KB";
  }

  static void append(Path file, long time, Map<String, ? extends Number> values)
      throws IOException {
    List<String> lines = new ArrayList<>();
    values.forEach((name, value) -> lines.add(time + "\t" + name + "\t" + value));
    Files.write(file, lines, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  static Samples read(Path file) throws IOException {
    Map<String, List<Sample>> series = new TreeMap<>();
    for (String line : Files.readAllLines(file)) {
      String[] fields = line.split("\t", -1);
      series
          .computeIfAbsent(fields[1], _ -> new ArrayList<>())
          .add(new Sample(Long.parseLong(fields[0]), Double.parseDouble(fields[2])));
    }
    if (!series.containsKey(PERIOD)) {
      throw new IOException(file + " has no measured period; run 'make soak'");
    }
    return new Samples(series);
  }

  Period period() {
    return new Period(of(PERIOD).getFirst().time, of(PERIOD).getLast().time);
  }

  List<Sample> of(String name) {
    return series.getOrDefault(name, List.of());
  }

  /// Returns the names of the series that measure the use of a resource by a process or a region.
  List<String> totals() {
    return select(
        "", (name, _) -> Stream.of(PERIOD, PEAK, INSTANCES, AGE).noneMatch(name::startsWith));
  }

  /// Tests the series whose names have a prefix, and returns the matching names without it.
  List<String> select(String prefix, BiPredicate<String, List<Sample>> test) {
    return series.keySet().stream()
        .filter(name -> name.startsWith(prefix))
        .map(name -> name.substring(prefix.length()))
        .filter(name -> test.test(name, of(prefix + name)))
        .toList();
  }
}
