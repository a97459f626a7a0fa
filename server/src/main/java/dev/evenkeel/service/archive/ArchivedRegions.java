package dev.evenkeel.service.archive;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.platform.environment.ObjectStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Lists the regions in an archive and reads their archived catalogues.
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
    for (String id : Listing.directories(objects, ArchiveLayout.REGIONS)) {
      all.add(new Found(id, readers.coverage(id)));
    }
    return all.stream().filter(each -> each.latestMicros() > 0).toList();
  }

  /// Returns the items of a region's system table at the given time.
  ///
  /// @param micros µs since the epoch
  public List<BinaryItem> systemItems(Found region, long micros) throws IOException {
    List<BinaryItem> items = new ArrayList<>();
    try (ArchiveReader reader = readers.open(region.id)) {
      new PartitionRebuilder(reader, ArchiveContext.SYSTEM, micros, stores)
          .rebuildAll((store, partition) -> {
            StoredKeys.Range range = PartitionKeys.items(partition);
            try (Cursor cursor = store.scanOnce(range.from(), range.to())) {
              while (cursor.next()) {
                items.add(BinaryItem.parse(cursor.value()));
              }
            }
          });
    }
    return items;
  }
}
