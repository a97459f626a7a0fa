package dev.evenkeel.service.archive;

import dev.evenkeel.cluster.catalogue.Timeline;
import dev.evenkeel.data.model.Feature;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.platform.task.BackgroundTask;
import java.io.IOException;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Keeps this process's [ArchiveRecords] current, and checks that it shares the archive with the
/// other nodes, by looking for one node's [WriterClaim] at a time. Before cluster version 6, there
/// is no [ArchiveGuard], and this check is the only one.
public final class ArchiveWatch {
  private final ArchiveContext context;
  private final BackgroundTask task;

  /// The claim that could not be found at the previous checks, and since when.
  private @Nullable WriterClaim missing;

  private long missingSince;
  private int checks;
  private volatile String problem = "";

  public ArchiveWatch(ArchiveContext context) {
    this.context = context;
    this.task =
        BackgroundTask.every(
            "archive-watch", context.options().timing().pollInterval(), this::runOnce);
  }

  public BackgroundTask task() {
    return task;
  }

  /// Returns what the operator must attend to, or an empty string. Does not block.
  public String problem() {
    return problem.isEmpty() ? context.records().alarmMessage() : problem;
  }

  private void runOnce() throws IOException {
    if (!context.version().allows(Feature.ARCHIVE_JOURNAL)) {
      return;
    }
    List<WriterClaim> others = othersClaims(context.records().refresh().timeline());
    @Nullable WriterClaim claim =
        others.isEmpty()
            ? null
            : missing != null && others.contains(missing)
                ? missing
                : others.get(Math.floorMod(checks++, others.size()));
    long now = context.time().monotonicNanos();
    if (claim == null || claim.exists()) {
      if (!problem.isEmpty()) {
        // The other replicas have dropped the log that the node archived elsewhere.
        context.records().requestAudit();
      }
      missing = null;
      problem = "";
    } else if (!claim.equals(missing)) {
      missing = claim;
      missingSince = now;
    } else if (now - missingSince > 2 * context.options().timing().takeoverDelay().toNanos()) {
      problem =
          "the objects of node "
              + claim.node()
              + " are not in this node's archive: check that it can write there, and give all nodes the same bucket or shared directory";
    }
  }

  /// Returns the latest claim of each other node that is archiving.
  private List<WriterClaim> othersClaims(Timeline timeline) {
    SortedMap<Integer, WriterClaim> byNode = new TreeMap<>();
    for (String name : timeline.writers()) {
      WriterClaim claim =
          new WriterClaim(new RegionArchive(context.objects(), timeline.id()), name);
      byNode.put(claim.node(), claim);
    }
    byNode
        .keySet()
        .retainAll(
            context.localNodes().peers().archiveReports().keySet().stream()
                .map(NodeIdentity::node)
                .toList());
    return List.copyOf(byNode.values());
  }
}
