package dev.evenkeel.archive;

import dev.evenkeel.codec.BinaryItem;
import dev.evenkeel.codec.PartitionKeys;
import dev.evenkeel.codec.StoredKeys;
import dev.evenkeel.environment.ObjectStore;
import dev.evenkeel.storage.Cursor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Lists the regions in an archive and reads their archived catalogues.
public final class ArchivedRegions {
  private final ObjectStore objects;
  private final Scratch.Opener stores;

  /// A region found in the archive.
  public record Found(String id, Coverage coverage) {
    /// Returns the time up to which the region's catalogue is archived, in µs since the epoch.
    public long latestMicros() {
      return coverage.latest(ArchiveParts.SYSTEM);
    }
  }

  public ArchivedRegions(ObjectStore objects, Scratch.Opener stores) {
    this.objects = objects;
    this.stores = stores;
  }

  /// Returns all regions that have archived a catalogue.
  public List<Found> all() throws IOException {
    List<Found> all = new ArrayList<>();
    for (String id : Listing.folders(objects, RegionFolder.REGIONS)) {
      all.add(new Found(id, new Coverage(new RegionArchive(objects, id))));
    }
    return all.stream().filter(each -> each.latestMicros() > 0).toList();
  }

  /// Returns the items of a region's system table at the given time.
  ///
  /// @param micros µs since the epoch
  public List<BinaryItem> system(Found region, long micros) throws IOException {
    List<BinaryItem> items = new ArrayList<>();
    new Rebuild(region.coverage, ArchiveParts.SYSTEM, micros, stores)
        .all((store, partition) -> {
          StoredKeys.Range range = PartitionKeys.items(partition);
          try (Cursor cursor = store.scanOnce(range.from(), range.to())) {
            while (cursor.next()) {
              items.add(BinaryItem.parse(cursor.value()));
            }
          }
        });
    return items;
  }
}
