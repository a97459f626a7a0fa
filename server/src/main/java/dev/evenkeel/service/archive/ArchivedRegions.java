package dev.evenkeel.service.archive;

import dev.evenkeel.data.model.Backup;
import dev.evenkeel.engine.rpc.ClusterId;
import dev.evenkeel.platform.environment.ObjectStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// Lists the regions in an archive and opens them.
public final class ArchivedRegions {
  private final ObjectStore objects;
  private final ArchiveReaders readers;
  private final ScratchStore.Opener stores;

  /// A region found in the archive.
  public record Found(String id, Coverage coverage) {
    /// Returns the time up to which the region's catalogue is archived, in µs since the epoch.
    public long latestMicros() {
      return coverage.latest(ArchiveContext.SYSTEM);
    }
  }

  public ArchivedRegions(ObjectStore objects, ArchiveReaders readers, ScratchStore.Opener stores) {
    this.readers = readers;
    this.objects = objects;
    this.stores = stores;
  }

  /// Returns all regions that have archived a catalogue.
  public List<Found> all() throws IOException {
    List<Found> all = new ArrayList<>();
    for (String id : Listing.timelines(objects)) {
      all.add(new Found(id, readers.coverage(id)));
    }
    return all.stream().filter(each -> each.latestMicros() > 0).toList();
  }

  public Found find(String id) throws IOException {
    return new Found(id, readers.coverage(id));
  }

  /// Whether a backup had objects, and has none now.
  public boolean isGone(Backup backup) throws IOException {
    return backup.chunks() > 0 && objects.list(RegionArchive.backupDirectory(backup), "").isEmpty();
  }

  /// See [FencedArchive#givenUp].
  public Predicate<ClusterId> givenUp(String region) throws IOException {
    return FencedArchive.givenUp(objects, region);
  }

  public LostRegion open(Found region) throws IOException {
    return new LostRegion(readers.open(region.id), stores);
  }

  /// Returns the ID of the current timeline if the source is the cluster's own archive, and
  /// otherwise an empty string.
  public String ownTimelineIn(String source) {
    return readers.isOwn(source) ? readers.ownTimeline() : "";
  }

  /// Returns the timelines in one of the other archives, with IDs as in [Backup.Moment].
  public List<Found> inSource(String name) throws IOException {
    List<Found> all = new ArrayList<>();
    for (String id : Listing.timelines(readers.source(name))) {
      String timeline = id + Backup.Moment.SOURCE + name;
      all.add(new Found(timeline, readers.coverage(timeline)));
    }
    return all;
  }

  public ForeignRegion openForeign(Found region) throws IOException {
    return new ForeignRegion(readers.open(region.id), stores);
  }
}
