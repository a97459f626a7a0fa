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
    all.count(Exemption.CLOCK_GAP);
    gaps.stream()
        .findFirst()
        .ifPresent(gap -> all.exempt(Exemption.CLOCK_GAP, gap, causes(gap).getFirst()));
  }

  /// Returns when the clocks were set back over the times that a problem names.
  private List<Period> causes(String problem) {
    Matcher times = TIMES.matcher(problem);
    return problem.contains("clock was set back") && times.find()
        ? cluster.clock.stepsBackOver(
            RegionClock.micros(times.group(1)), RegionClock.micros(times.group(2)))
        : List.of();
  }
}
