package dev.evenkeel.service.archive;

import dev.evenkeel.cluster.catalogue.RegionHistory;
import dev.evenkeel.cluster.catalogue.Timeline;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// The empty object with which a process marks a [Timeline] before it writes to it. Methods block.
///
/// A claim makes the archive a witness of the process's run; see [RegionHistory]. The cluster
/// records each claim before the object is written. A process lists the claims after it has written
/// its own, so of two histories that start together, at least one notices the other.
///
/// @param name the node's number and the ID of its run
record WriterClaim(RegionArchive archive, String name) {
  /// A delayed request may write a deleted claim again, so this many stay recorded per node.
  private static final int DELETED_RECORDED = 2;

  /// Reacts to another history in a timeline.
  interface Conflict {
    /// Returns only if the cluster has left the timeline.
    void resolve(String timeline) throws IOException;
  }

  /// Claims the current timeline.
  static WriterClaim acquire(ArchiveContext context, Conflict conflict) throws IOException {
    RegionHistory history = context.records().history();
    while (true) {
      RegionArchive archive =
          new RegionArchive(context.objects(), context.records().timeline().id());
      WriterClaim claim =
          new WriterClaim(archive, ArchiveLayout.joined(context.node(), history.run().id()));
      List<String> listed = list(archive);
      if (!hasForeignClaim(archive, listed, context.records()) && claim.write(context, listed)) {
        return claim;
      }
      conflict.resolve(archive.region());
    }
  }

  /// Whether another history has claimed the timeline, or it is no longer the current one.
  static boolean hasForeignClaim(RegionArchive archive, ArchiveRecords records) throws IOException {
    return hasForeignClaim(archive, list(archive), records);
  }

  /// @param listed must have been listed before this call reads the record
  private static boolean hasForeignClaim(
      RegionArchive archive, List<String> listed, ArchiveRecords records) {
    Timeline timeline = records.timeline();
    return !timeline.id().equals(archive.region()) || !timeline.writers().containsAll(listed);
  }

  private static List<String> list(RegionArchive archive) throws IOException {
    return TimelineWriters.in(archive.objects(), archive.region());
  }

  /// Returns false, and withdraws the claim, if there is a foreign one.
  ///
  /// @param listed the claims in the archive before this one
  private boolean write(ArchiveContext context, List<String> listed) throws IOException {
    List<String> own = listed.stream().filter(this::isOfSameNode).toList();
    if (own.isEmpty()
        && context.records().timeline().writers().stream().anyMatch(this::isOfSameNode)) {
      // The archive may have lost the node's previous claim, and much more.
      context.records().requestAudit();
    }
    context
        .records()
        .history()
        .changeTimeline(
            it -> it.id().equals(archive.region()) ? it.withWriters(plus(it.writers(), own)) : it);
    archive.objects().put(path(name), new byte[0]);
    if (hasForeignClaim(archive, context.records())) {
      archive.objects().delete(List.of(path(name)));
      return false;
    }
    archive
        .objects()
        .delete(own.stream().filter(each -> !each.equals(name)).map(this::path).toList());
    return true;
  }

  /// @param existing the node's claims that are still in the archive, and so must stay recorded
  private List<String> plus(List<String> writers, List<String> existing) {
    List<String> deleted =
        writers.stream().filter(each -> isOfSameNode(each) && !existing.contains(each)).toList();
    List<String> next = new ArrayList<>(writers);
    next.removeAll(deleted.subList(0, Math.max(0, deleted.size() - DELETED_RECORDED)));
    next.remove(name);
    next.add(name);
    return next;
  }

  boolean exists() throws IOException {
    return archive.objects().get(path(name)) != null;
  }

  int node() {
    return (int) ArchiveLayout.numbers("", name)[0];
  }

  private boolean isOfSameNode(String other) {
    return new WriterClaim(archive, other).node() == node();
  }

  private String path(String claim) {
    return archive.layout().writers() + claim;
  }
}
