package dev.evenkeel.simulation.allfeatures;

import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.simulation.ClientResponse;
import org.jspecify.annotations.Nullable;

/// Decides whether one backup, restore, export or import of a table may fail.
final class CopyJob {
  private final Cluster cluster;
  private final Deployment all;
  private final Exemption exemption;
  private final Object table;
  private final boolean isHealthy;
  private final @Nullable Long seconds;
  private final long begun;

  /// @param isHealthy whether the cluster has just reported that it is healthy
  /// @param seconds the time to copy, or null for the latest state
  CopyJob(
      Cluster cluster,
      Exemption exemption,
      Object table,
      boolean isHealthy,
      @Nullable Long seconds) {
    this.cluster = cluster;
    this.all = cluster.deployment;
    this.exemption = exemption;
    this.table = table;
    this.isHealthy = isHealthy;
    this.seconds = seconds;
    this.begun =
        seconds == null
            ? all.now()
            : cluster.clock.whenTrailing(seconds * 1_000_000, Copies.SOURCE_LAG, all.now()).from();
    all.count(exemption);
  }

  /// A time that was offered may be rejected only if the clocks have made it ambiguous.
  boolean isAccepted(ClientResponse response) {
    all.note("asked for " + seconds + " in " + cluster.name() + ": " + response.kind());
    boolean isDoubtful =
        isAmbiguous() || (seconds != null && cluster.clock.isJustBeforeError(seconds * 1_000_000));
    return response.isOk()
        || fail(isDoubtful && response.error().matches("Invalid\\w+TimeException"), response);
  }

  /// The ambiguity may also show only once the job reads the log.
  boolean hasSucceeded(boolean isSuccess, ClientResponse evidence) {
    return isSuccess
        || fail(
            isAmbiguous()
                && (evidence.body() + cluster.definite("DescribeArchive", "{}").body())
                    .contains("clock was set back"),
            evidence);
  }

  private boolean isAmbiguous() {
    return seconds != null && cluster.clock.isAmbiguous(seconds * 1_000_000);
  }

  /// Returns false if the job may fail. The archive takes a while to recover from trouble.
  private boolean fail(boolean isAmbiguous, ClientResponse evidence) {
    all.note("a copy failed: " + evidence);
    long from = begun - RegionRestore.LAG_MAX;
    if (!isAmbiguous) {
      Guarantee.HONEST.require(!isHealthy, cluster.name(), "is healthy, but:", evidence);
      Guarantee.HONEST.require(
          cluster.hadTroubleSince(from), exemption, "of", table, "without trouble:", evidence);
    }
    all.exempt(exemption, table, all.since(from));
    return false;
  }
}
