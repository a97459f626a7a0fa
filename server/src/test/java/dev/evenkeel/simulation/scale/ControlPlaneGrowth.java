package dev.evenkeel.simulation.scale;

import java.time.Duration;
import java.util.Locale;
import java.util.logging.LogManager;

/// `ControlPlaneGrowth NODES...` measures a [ClusterAtScale] of each size and prints a Markdown
/// table.
final class ControlPlaneGrowth {
  private ControlPlaneGrowth() {}

  private static Duration cpuTime() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
  }

  static void main(String[] arguments) {
    LogManager.getLogManager().reset();
    System.out.println(
        "| Nodes | Partitions | Idle, per second | Per split | Loss of a zone | Waiting for it, per second | Rebuild | CPU time of the run |");
    System.out.println("|---|---|---|---|---|---|---|---|");
    for (String nodes : arguments) {
      Duration before = cpuTime();
      ClusterAtScale.Result result = new ClusterAtScale(Integer.parseInt(nodes)).measure();
      System.out.println(
          String.format(
              Locale.ROOT,
              "| %d | %,d | %.1f ms (%.1f) | %.2f ms (%.2f) | %.1f s (%.1f) | %.1f ms (%.1f) | %.1f s (%.1f) | %.1f min |",
              result.nodes(),
              result.partitions(),
              result.idle().busiest(),
              result.idle().median(),
              result.split().busiest(),
              result.split().median(),
              result.zoneLoss().busiest() / 1e3,
              result.zoneLoss().median() / 1e3,
              result.waiting().busiest(),
              result.waiting().median(),
              result.rebuild().busiest() / 1e3,
              result.rebuild().median() / 1e3,
              cpuTime().minus(before).toSeconds() / 60.0));
    }
  }
}
