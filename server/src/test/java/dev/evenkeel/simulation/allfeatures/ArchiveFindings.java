package dev.evenkeel.simulation.allfeatures;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.guarantees.Period;
import dev.evenkeel.guarantees.RegionClock;
import dev.evenkeel.tools.client.Responses;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Checks that the simulated trouble explains each problem that an audit of the archive reports.
record ArchiveFindings(Cluster cluster) {
  private static final Pattern TIMES = Pattern.compile("times from (\\d\\S+Z) to (\\d\\S+Z) ");
  private static final String DELETED = "known gap in the deleted ";

  void check() {
    Deployment all = cluster.deployment;
    List<String> gaps = new ArrayList<>();
    all.eventually(() -> {
      Map<String, AttributeValue> archive = cluster.calls.ok("DescribeArchive", "{}").json();
      gaps.clear();
      Stream.concat(
              Responses.elements(archive.get("findings")).stream(),
              Stream.ofNullable(archive.get("problem")))
          .map(Responses::text)
          .filter(problem -> !problem.isEmpty())
          .forEach(gaps::add);
      gaps.forEach(gap -> Guarantee.HONEST.require(!causes(gap).isEmpty(), cluster.name(), gap));
    });
    for (Exemption kind : List.of(Exemption.CLOCK_GAP, Exemption.FAULT_ELECTION_GAP)) {
      all.count(kind);
      gaps.stream()
          .filter(gap -> isClockGap(gap) == (kind == Exemption.CLOCK_GAP))
          .findFirst()
          .ifPresent(gap -> all.exempt(kind, gap, causes(gap).getFirst()));
    }
  }

  private static boolean isClockGap(String problem) {
    return problem.contains("clock was set back");
  }

  /// Returns when the trouble happened that can have caused a problem.
  private List<Period> causes(String problem) {
    Stream<Period> failures = cluster.powerFailures.stream().map(at -> new Period(at, at));
    if (problem.startsWith(DELETED)) {
      return failures.filter(failure -> wasInUse(problem, failure.from())).toList();
    }
    Matcher times = TIMES.matcher(problem);
    if (!times.find()) {
      return List.of();
    }
    long from = RegionClock.micros(times.group(1));
    long to = RegionClock.micros(times.group(2));
    if (isClockGap(problem)) {
      return cluster.clock.stepsBackOver(from, to);
    }
    return failures
        .filter(failure ->
            problem.startsWith("known gap")
                && cluster.clock.hasShownAround(failure.from(), from, to))
        .toList();
  }

  private boolean wasInUse(String problem, long time) {
    return Stream.concat(cluster.everUsed.stream(), cluster.abandoned.stream())
        .anyMatch(table ->
            problem.contains(table.name)
                && table.since <= time
                && table.until != Long.MAX_VALUE
                && time <= table.until + RegionRestore.LAG_MAX);
  }
}
