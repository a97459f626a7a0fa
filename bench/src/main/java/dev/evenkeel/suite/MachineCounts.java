package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.BenchFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Counts what the whole machine does for each operation of a load, including its generator. These
/// counts compare servers that are written in different languages. Linux only.
final class MachineCounts implements Rounds.Side {
  private static final int FLUSHES_FIELD = 18;
  private static final int SENT_SEGMENTS_FIELD = 11;

  private final Rounds.Side load;
  private final List<Counts> rounds = new ArrayList<>();

  private record Counts(double flushes, double segments, double switches) {
    static Counts read() throws IOException {
      return new Counts(
          sum("/proc/diskstats", "\\d+ +\\d+ ([sv]d[a-z]+|nvme\\d+n\\d+) .*", FLUSHES_FIELD),
          sum("/proc/net/snmp", "Tcp: \\d.*", SENT_SEGMENTS_FIELD),
          sum("/proc/stat", "ctxt .*", 1));
    }

    private static double sum(String file, String lines, int field) throws IOException {
      return Files.readAllLines(Path.of(file)).stream()
          .map(String::strip)
          .filter(line -> line.matches(lines))
          .mapToDouble(line -> Double.parseDouble(line.split(" +", -1)[field]))
          .sum();
    }
  }

  MachineCounts(Rounds.Side load) {
    this.load = load;
  }

  @Override
  public Rounds.Cost measure(Duration length) throws IOException, BenchFailure {
    Counts before = Counts.read();
    Rounds.Cost cost = load.measure(length);
    Counts after = Counts.read();
    double operations = cost.throughput() * length.toMillis() / 1e3;
    rounds.add(
        new Counts(
            (after.flushes - before.flushes) / operations,
            (after.segments - before.segments) / operations,
            (after.switches - before.switches) / operations));
    return cost;
  }

  /// Describes the medians of all rounds.
  String detail(String name) {
    return Text.of(
        "%s has %.2f disk flushes, %.1f TCP segments and %.1f thread switches per operation",
        name,
        Median.of(rounds, Counts::flushes),
        Median.of(rounds, Counts::segments),
        Median.of(rounds, Counts::switches));
  }
}
