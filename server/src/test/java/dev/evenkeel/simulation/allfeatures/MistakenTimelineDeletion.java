package dev.evenkeel.simulation.allfeatures;

import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.control.Calls;
import java.util.List;

/// Starts a new cluster on a running cluster's archive, and asks it to delete that cluster's
/// timeline. The request must be rejected, whatever the clocks of both clusters show.
final class MistakenTimelineDeletion {
  private static final long HOUR_MICROS = 3_600_000_000L;

  private MistakenTimelineDeletion() {}

  static void run(Cluster running) {
    Deployment all = running.deployment;
    ZonedRegion region = ZonedRegion.growing(running.name(), all.simulator, 1, all.logOptions);
    Cluster other = new Cluster(all, region, running.bucket, false);
    other.setClock(all.advancedMicros() + all.any(List.of(0L, HOUR_MICROS, -HOUR_MICROS)));
    other.calls.startRegion();

    String request = "{'Timeline':'%s'".formatted(timeline(running));
    ClientResponse preview = other.calls.once("DeleteTimeline", request + "}");
    if (preview.isOk()) {
      String code = Calls.member(preview, "code");
      ClientResponse deletion =
          other.calls.once("DeleteTimeline", request + ",'Code':'" + code + "'}");
      Guarantee.KEPT.require(!deletion.isOk(), "a running cluster's history is gone:", deletion);
    }

    // Other procedures expect that no other cluster has used the bucket.
    String own = timeline(other);
    region.nodes().forEach(ZonedNode::stop);
    List<String> names = running.bucket.store().names("");
    running.bucket.store().objects.delete(names.stream().filter(it -> it.contains(own)).toList());
  }

  private static String timeline(Cluster cluster) {
    return Calls.member(cluster.calls.ok("DescribeArchive", "{}"), "timeline");
  }
}
