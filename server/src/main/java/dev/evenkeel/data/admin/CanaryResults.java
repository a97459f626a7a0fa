package dev.evenkeel.data.admin;

import java.math.BigDecimal;
import java.util.List;

/// The recent results of canaries and applications. `DescribeCanaries` adds these members to the
/// [CanaryPlan], unless the request is only for the plan.

public record CanaryResults(List<Canary> canaries, List<Path> paths) {
  /// @param reported the time of its latest report
  public record Canary(String name, String zone, String reported) {}

  /// The requests of one sender to one endpoint.
  ///
  /// @param canary empty if the sender is an application
  public record Path(
      String canary,
      String zone,
      String endpoint,
      long requests,
      long failures,
      String cause,
      BigDecimal meanMillis) {}
}
